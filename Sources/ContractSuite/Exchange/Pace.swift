import ContractReport

/// Keeps to the server's pace, and knows when to give up. It only decides; whoever asks does the waiting.
struct Pace: Sendable {
    /// What to do about a response.
    enum Step: Sendable, Equatable {
        /// It counts.
        case take
        /// Nothing was done: the same request again, after a pause.
        case again(after: Duration)
        /// It counts, and the next request waits.
        case rest(Duration)
        /// Nothing more will come of it: why.
        case stop(String)
    }

    /// After so many requests in a row without a response the server is taken to be gone.
    private static let unansweredLimit = 5
    /// How long a server may go on refusing everything without `Retry-After`.
    private static let timeout = Duration.seconds(8)
    /// The longest to wait for one request, however often the server sends `Retry-After`.
    private let maximumWait: Duration

    /// From the beginning of one request to that of the next, at least.
    private(set) var interval: Duration
    private var next: ContinuousClock.Instant?
    private var refusals = 0
    private var refusedSince: ContinuousClock.Instant?
    private var unanswered = 0

    /// - Parameter rate: Requests a second, at most; nil for no limit.
    init(rate: Double?, maximumWait: Duration) {
        interval = rate.map { .seconds(1 / $0) } ?? .zero
        self.maximumWait = maximumWait
    }

    /// How long the next request waits for its turn.
    mutating func turn(at now: ContinuousClock.Instant) -> Duration {
        let start = max(next ?? now, now)
        next = start + interval
        return start - now
    }

    /// - Parameters:
    ///   - retryAfter: What the response asks to wait.
    ///   - isRead: Whether the request may be sent twice.
    mutating func step(
        after fault: GatewayFault?, retryAfter: Duration? = nil, isRead: Bool, at now: ContinuousClock.Instant
    ) -> Step {
        switch fault {
        case .noAnswer:
            unanswered += 1
            return unanswered < Self.unansweredLimit ? .take : .stop("the server stopped responding")
        case .rateLimit(let status): return refused(status, retryAfter, isUndone: true, now)
        // By 503 nothing was passed on; behind the others the server may have done it.
        case .lostServer(let status): return refused(status, retryAfter, isUndone: isRead || status == 503, now)
        case .ownPage, .sizeLimit, .redirect, .cached, nil:
            (unanswered, refusals, refusedSince) = (0, 0, nil)
            return .take
        }
    }

    private mutating func refused(
        _ status: Int, _ retryAfter: Duration?, isUndone: Bool, _ now: ContinuousClock.Instant
    ) -> Step {
        unanswered = 0
        let since = refusedSince ?? now
        refusedSince = since
        if let retryAfter, now - since + retryAfter > maximumWait {
            return .stop(
                "the server returns \(status) with Retry-After: \(retryAfter.components.seconds), and the total wait "
                    + "would exceed \(maximumWait.components.seconds) s (lower --rate or raise --max-wait)")
        }
        if retryAfter == nil, now - since > min(Self.timeout, maximumWait) {
            return .stop("the gateway keeps returning \(status)")
        }
        refusals += 1
        // Whoever does not say how long to wait is asked less often.
        if retryAfter == nil, isUndone, status == 429 || status == 503 {
            interval = min(max(interval * 2, .milliseconds(2)), .seconds(1))
        }
        let backoff: Duration = min(.milliseconds(50) * (1 << min(refusals, 5)), .milliseconds(1_500))
        let pause = retryAfter.map { max($0, .milliseconds(50)) } ?? backoff
        return isUndone ? .again(after: pause) : .rest(pause)
    }
}
