import CivilTime

/// Wakes a world at the next moment at which it has something to do. Lives inside the world's actor.
struct Alarm {
    /// A sleep never lasts longer: the wall clock may be set, and the machine may sleep meanwhile.
    private static let longestSleep = Span.seconds(60)
    /// The shortest sleep once an alarm has rung: a world that is due again at once cannot keep a core busy.
    static let shortestRepeat = Span(milliseconds: 1)

    private(set) var due: Instant?
    private var task: Task<Void, any Error>?

    /// `ring` runs in a task that is cancelled if the alarm is set again. It may come early, after a long sleep.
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
