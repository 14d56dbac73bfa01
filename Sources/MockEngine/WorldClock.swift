package import CivilTime

/// The only clock of a world. Whoever calls a world says what the wall clock shows; nothing below reads it.
package struct WorldClock {
    package enum Mode: Equatable {
        case real
        case frozen(Instant)
        /// It showed `from` when the wall clock showed `since`, and runs `rate` times as fast.
        case ticking(from: Instant, since: Instant, rate: Int64)
    }

    package private(set) var mode: Mode
    package private(set) var wall: Instant

    package init(mode: Mode, wall: Instant) {
        self.mode = mode
        self.wall = wall
    }

    /// While something due is carried out: the instant it was due.
    private var standingAt: Instant?

    /// The latest a clock may show: RFC 3339 writes no later year than 9999.
    package static let end = Instant(seconds: 253_402_300_799)

    package var now: Instant { standingAt ?? latest }

    /// What the clock shows, also while something overdue is carried out.
    package var latest: Instant {
        switch mode {
        case .real: wall
        case .frozen(let instant): instant
        case .ticking(let from, let since, let rate): min(Self.end, from + (wall - since) * rate)
        }
    }

    /// What the wall clock shows when this one comes to `instant`; nil when it stands.
    package func wall(at instant: Instant) -> Instant? {
        switch mode {
        case .real: instant
        case .frozen: nil
        case .ticking(let from, let since, let rate):
            since + Span(milliseconds: ((instant - from).milliseconds + rate - 1) / rate)
        }
    }

    package var isFrozen: Bool { if case .frozen = mode { true } else { false } }

    /// Takes note of the wall clock; it never runs backwards for the world.
    package mutating func observe(_ instant: Instant) { wall = max(wall, instant) }

    package mutating func set(_ mode: Mode) { self.mode = mode }

    /// Lets `now` be the instant of what is carried out; nil ends that.
    package mutating func stand(at instant: Instant?) { standingAt = instant }
}
