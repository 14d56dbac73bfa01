import CivilTime

/// Wakes a world when its next work is due. It lives inside the world's actor.
struct Alarm {
    /// Longer waits are split, because the wall clock may be changed or the machine suspended meanwhile.
    private static let longestSleep = Span.seconds(60)
    /// The shortest sleep after an alarm, so that a world that is always due cannot keep a CPU core busy.
    static let shortestRepeat = Span(milliseconds: 1)

    private(set) var due: Instant?
    private var task: Task<Void, any Error>?

    /// `ring` runs in a task that is cancelled if the alarm is set again. It runs early if `due` is further away than
    /// `longestSleep`.
    mutating func set(
        to due: Instant?, now: Instant, atLeast shortest: Span, ring: @escaping @Sendable () async -> Void
    ) {
        cancel()
        guard let due else { return }
        let sleep = max(shortest, min(due - now, Self.longestSleep))
        self.due = due
        task = Task {
            if sleep.milliseconds > 0 { try await Task.sleep(for: sleep.duration) }
            await ring()
        }
    }

    mutating func cancel() {
        task?.cancel()
        task = nil
        due = nil
    }
}
