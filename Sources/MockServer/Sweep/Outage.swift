import CivilTime

/// Decides for how long an injected 503 also fails the application's retries.
struct Outage {
    /// The outage ends at either limit, so that an application that keeps retrying neither fails nor slows the sweep.
    private static let maximumRetries = 7
    private static let longest = Span(milliseconds: 4_500)

    private let began: Instant
    private var retries = 0

    init(began: Instant) { self.began = began }

    mutating func failsRetry(at wall: Instant) -> Bool {
        retries += 1
        return retries <= Self.maximumRetries && wall - began < Self.longest
    }
}
