/// The result of resolving a local time in a time zone.
public enum LocalTime: Hashable, Sendable {
    /// The local time occurs exactly once.
    case unique(Instant)
    /// The local time is skipped, because the clocks go forward at the instant `before`.
    case gap(before: Instant)
    /// The local time occurs twice, because the clocks go back.
    case overlap(first: Instant, second: Instant)
}
