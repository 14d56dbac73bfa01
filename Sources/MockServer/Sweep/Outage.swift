import CivilTime

/// A 503 that the application's retries get too.
struct Outage {
    /// Either limit ends it, so that a patient application neither fails nor makes the sweep slow.
    private static let mostRetries = 7
    private static let longest = Span(milliseconds: 4_500)

    private let began: Instant
    private var retries = 0

    init(began: Instant) { self.began = began }

    mutating func failsRetry(at wall: Instant) -> Bool {
        retries += 1
        return retries <= Self.mostRetries && wall - began < Self.longest
    }
}
