import ContractReport

/// Decides when to throttle requests, retry them or give up. The caller does the waiting.
struct Pace: Sendable {
    /// What to do about a response.
    enum Step: Sendable, Equatable {
        /// Use the response.
        case take
        /// The request had no effect, so send it again after a pause.
        case again(after: Duration)
        /// Use the response, and pause before the next request.
        case rest(Duration)
        /// End the run for this reason.
        case stop(String)
    }

    /// The run ends after this many consecutive requests without a response.
    private static let unansweredLimit = 5
    static let silence = "the server stopped responding"
    /// The run ends if requests keep being rejected for this long without `Retry-After`.
    private static let timeout = Duration.seconds(8)
    /// The longest to wait for one request, however often the server sends `Retry-After`.
    private let maximumWait: Duration

    /// The minimum time between the starts of two requests.
    private(set) var interval: Duration
    private var next: ContinuousClock.Instant?
    private var refusals = 0
    private var refusedSince: ContinuousClock.Instant?
    private var unanswered = 0

    /// - Parameter rate: The maximum number of requests per second, or nil for no limit.
    init(rate: Double?, maximumWait: Duration) {
        interval = rate.map { .seconds(1 / $0) } ?? .zero
        self.maximumWait = maximumWait
    }

    /// Reserves a start time for the next request, and returns how long to wait for it.
    mutating func turn(at now: ContinuousClock.Instant) -> Duration {
        let start = max(next ?? now, now)
        next = start + interval
        return start - now
    }

    /// Decides how to continue after a response. `retryAfter` is the delay that the response asks for, and `isRead`
    /// says whether the request is safe to repeat.
    mutating func step(
        after fault: GatewayFault?, retryAfter: Duration? = nil, isRead: Bool, at now: ContinuousClock.Instant
    ) -> Step {
        switch fault {
        case .noAnswer:
            unanswered += 1
            return unanswered < Self.unansweredLimit ? .take : .stop(Self.silence)
        case .rateLimit(let status): return refused(status, retryAfter, isUndone: true, now)
        // A 503 means that the gateway did not forward the request. After a 502 or 504, a write may have taken effect.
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
        // Without Retry-After the server's limit is unknown, so the request rate is halved.
        if retryAfter == nil, isUndone, status == 429 || status == 503 {
            interval = min(max(interval * 2, .milliseconds(2)), .seconds(1))
        }
        let backoff: Duration = min(.milliseconds(50) * (1 << min(refusals, 5)), .milliseconds(1_500))
        let pause = retryAfter.map { max($0, .milliseconds(50)) } ?? backoff
        return isUndone ? .again(after: pause) : .rest(pause)
    }
}
