package import CivilTime

/// The fault `webhook-late`: delays a run that is due in the half hour before midnight.
package struct MidnightFault: FaultEffect {
    package static let conditions: [FaultCondition] = [.job, .executor]

    /// The time from midnight to the run's arrival.
    let offset: Span
    /// Whether to delay only forwarded webhooks, and only if they still arrive during the current advance.
    let staysInAdvance: Bool

    package init(offset: Span, staysInAdvance: Bool) {
        self.offset = offset
        self.staysInAdvance = staysInAdvance
    }

    /// The next midnight in a time zone, if it is at most half an hour away.
    package static func midnight(after instant: Instant, in timezone: String) -> Instant? {
        let time = (Zone(identifier: timezone) ?? .utc).civil(at: instant)
        guard time.hour == 23, time.minute >= 30 else { return nil }
        return instant + Span.seconds(Int64((60 - time.minute) * 60 - time.second))
    }
}
