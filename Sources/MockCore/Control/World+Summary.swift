import CivilTime
public import WireJSON

/// What those who listen to a world want to know of it.
extension World {
    /// What the clock and the plans of a world were at one moment.
    public struct Summary: Hashable, Sendable {
        fileprivate let clock: String
        fileprivate let plans: Int64

        /// Somebody has set the clock, or moved it.
        public func showsOtherTime(than other: Summary) -> Bool { clock != other.clock }
        /// A job was planned anew: it was made or changed, or has run.
        public func plansOtherwise(than other: Summary) -> Bool { plans != other.plans }
    }

    public var summary: Summary { Summary(clock: "\(engine.clock.mode)", plans: engine.agenda.lastSequence) }

    /// As `GET clock` answers it.
    public var clockOverview: JSON { (try? ClockControl.overview(engine)) ?? .null }

    /// How far the advance under way has come; nil when there is none.
    public var advanceProgress: JSON? {
        guard let advance = engine.advance else { return nil }
        return [
            "now": .string(engine.clock.latest.rfc3339()), "to": .string(advance.target.rfc3339()),
            "fired": .int(Int64(engine.progress.fired)),
        ]
    }
}
