import CivilTime
import SweepPlanner

/// A 503 that the application's retries get too.
struct Outage {
    /// Either limit ends it, so that a patient application neither fails nor makes the sweep slow.
    private static let mostRetries = 7
    private static let longest = Span(milliseconds: 4_500)

    private let operation: String
    private let began: Instant
    private var retries = 0

    init(of operation: String, at wall: Instant) {
        self.operation = operation
        began = wall
    }

    mutating func fails(_ call: Trace.Request, at wall: Instant) -> Bool {
        guard call.isFromApplication, call.operation == operation else { return false }
        retries += 1
        return retries <= Self.mostRetries && wall - began < Self.longest
    }
}
