package import CivilTime
package import WireJSON

/// Attempts of one job that failed without a webhook, so that the delivery log does not show them.
package struct FailedRun: Sendable {
    package let job: JSON
    package let reason: String
    /// The time of the first attempt.
    package let at: Instant
    package fileprivate(set) var count: Int64 = 1
}

/// Collects failed runs until the server reports them. An advance may have millions, so equal ones are only counted.
struct FailedRuns {
    private struct Key: Hashable {
        let job: JSON
        let reason: String
    }

    private(set) var all: [FailedRun] = []
    private var places: [Key: Int] = [:]

    mutating func add(job: JSON, because reason: String, at instant: Instant) {
        let key = Key(job: job, reason: reason)
        if let place = places[key] {
            all[place].count += 1
        } else {
            places[key] = all.count
            all.append(FailedRun(job: job, reason: reason, at: instant))
        }
    }
}
