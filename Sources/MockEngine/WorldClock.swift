package import CivilTime

/// The only clock of a world. Callers pass in the wall-clock time, so the engine never reads the system clock.
package struct WorldClock {
    package enum Mode: Equatable, Sendable {
        case real
        case frozen(Instant)
        /// The clock showed `from` when the wall clock showed `since`, and runs `rate` times as fast.
        case ticking(from: Instant, since: Instant, rate: Int64)
    }

    package private(set) var mode: Mode
    package private(set) var wall: Instant

    package init(mode: Mode, wall: Instant) {
        self.mode = mode
        self.wall = wall
    }

    /// The due time of the event that is running, which `now` returns instead of the current time.
    private var standingAt: Instant?

    /// The latest time that a clock may show, because RFC 3339 has no year after 9999.
    package static let end = Instant(seconds: 253_402_300_799)

    package var now: Instant { standingAt ?? latest }

    /// The current time. Unlike `now`, it does not go back while an overdue event runs.
    package var latest: Instant {
        switch mode {
        case .real: wall
        case .frozen(let instant): instant
        case .ticking(let from, let since, let rate): min(Self.end, from + (wall - since) * rate)
        }
    }

    /// The wall-clock time at which this clock reaches `instant`, or nil if it is frozen.
    package func wall(at instant: Instant) -> Instant? {
        switch mode {
        case .real: instant
        case .frozen: nil
        case .ticking(let from, let since, let rate):
            since + Span(milliseconds: ((instant - from).milliseconds + rate - 1) / rate)
        }
    }

    package var isFrozen: Bool { if case .frozen = mode { true } else { false } }

    /// Updates the wall-clock time. An earlier time is ignored, so that the world's time never runs backwards.
    package mutating func observe(_ instant: Instant) { wall = max(wall, instant) }

    package mutating func set(_ mode: Mode) { self.mode = mode }

    /// Pins `now` to the due time of the event that is running. Pass nil to release it.
    package mutating func stand(at instant: Instant?) { standingAt = instant }
}
