import CivilTime
package import WireJSON

/// Converts the clock to and from JSON, such as `{"mode": "frozen", "now": "2026-01-01T00:00:00Z"}`.
package enum ClockState {
    /// Reads a clock setting. Without `now`, a frozen or ticking clock starts at the world's current time.
    static func mode(_ setting: ControlValues, of clock: WorldClock) -> WorldClock.Mode {
        let now = setting.instant("now") ?? clock.latest
        return switch setting.text("mode") {
        case "frozen": .frozen(now)
        case "ticking": .ticking(from: now, since: clock.wall, rate: setting.number("rate") ?? 1)
        default: .real
        }
    }

    /// The clock in a state document. A real clock has no `now`.
    package static func json(_ clock: WorldClock) -> JSON {
        switch clock.mode {
        case .real: ["mode": "real"]
        case .frozen(let instant): ["mode": "frozen", "now": .string(instant.rfc3339())]
        case .ticking(_, _, let rate):
            ["mode": "ticking", "now": .string(clock.latest.rfc3339()), "rate": .int(rate)]
        }
    }
}
