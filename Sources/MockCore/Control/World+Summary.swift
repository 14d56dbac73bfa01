import CivilTime
package import WireJSON

/// The state that the server's event stream reports.
extension World {
    /// A cheap fingerprint of a world's clock and planned runs, for detecting changes.
    package struct Summary: Hashable, Sendable {
        fileprivate let clock: String
        fileprivate let plans: Int64

        /// Whether the clock was set or advanced between the two summaries.
        package func showsOtherTime(than other: Summary) -> Bool { clock != other.clock }
        /// Whether anything was planned between the two summaries, as when a job is created, changed or run.
        package func plansOtherwise(than other: Summary) -> Bool { plans != other.plans }
    }

    package var summary: Summary { Summary(clock: "\(engine.clock.mode)", plans: engine.agenda.lastSequence) }

    /// The body that `GET /__admin/clock` returns. If the database fails, it is null and `failures` has the error.
    package var clockOverview: JSON {
        do { return try readClockOverview() } catch {
            failures.append("cannot read the clock: \(error)")
            return .null
        }
    }

    package func readClockOverview() throws -> JSON { try ClockControl.overview(engine) }

    /// The progress of the current advance, or nil if there is none.
    package var advanceProgress: JSON? {
        guard let advance = engine.advance else { return nil }
        return [
            "now": .string(engine.clock.latest.rfc3339()), "to": .string(advance.target.rfc3339()),
            "fired": .int(Int64(engine.progress.fired)),
        ]
    }
}
