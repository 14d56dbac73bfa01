/// Another reading of a prompt, for when the usual one leaves no run. They are tried in this order.
enum SecondGuess: CaseIterable {
    /// Times are read as in speech, even in UTC, and "00:00" ends its day.
    case spokenClock
    /// At midnight, "every 8 hours until 5" ends at 17:00.
    case otherEnd
    /// On a Friday evening, "hourly from 8am until Friday" has begun.
    case begunStart

    static func canResolve(_ refusal: Refusal) -> Bool {
        [Refusal.past.reason, Refusal.emptySchedule.reason, "never_runs", "end_before_start", "empty_window"].contains(
            refusal.reason)
    }
}
