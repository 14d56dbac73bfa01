/// Decides whether and when a request is retried after a transient failure.
///
/// A read is retried if the server was unreachable, did not respond in time, or returned 502, 503 or 504. A write is
/// retried only after a 503, which means that a Scheduler0 server has done nothing.
public struct RetryPolicy: Hashable, Sendable {
    /// Never retries a request.
    public static let none = RetryPolicy(attempts: 1, firstDelay: .zero)

    /// The maximum number of attempts, including the first. A value of 1 means no retries.
    public var attempts: Int
    /// The delay before the second attempt. It doubles for each later attempt.
    public var firstDelay: Duration
    /// The maximum delay, which applies even if the server asks for a longer one with `Retry-After`.
    public var longestDelay: Duration

    public init(attempts: Int, firstDelay: Duration = .milliseconds(200), longestDelay: Duration = .seconds(10)) {
        self.attempts = attempts
        self.firstDelay = firstDelay
        self.longestDelay = longestDelay
    }

    /// Attempts are counted from 1.
    func allowsRetry(after error: Scheduler0Error, attempt: Int, isWrite: Bool) -> Bool {
        attempt < attempts && isTransient(error, isWrite: isWrite)
    }

    func pause(afterAttempt attempt: Int, retryAfter: Duration?) -> Duration {
        var pause = firstDelay
        for _ in 1..<max(attempt, 1) where pause < longestDelay { pause = pause * 2 }
        return min(max(pause, retryAfter ?? .zero), longestDelay)
    }

    private func isTransient(_ error: Scheduler0Error, isWrite: Bool) -> Bool {
        switch error {
        case .refused(let refusal): refusal.status == 503 || (!isWrite && [502, 504].contains(refusal.status))
        case .unreachable, .timedOut: !isWrite
        case .invalidBaseURL, .redirected, .undecodable, .taskFailed, .cancelled: false
        }
    }
}
