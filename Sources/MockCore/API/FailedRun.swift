package import CivilTime
package import WireJSON

/// Runs of one job that failed or were skipped without a webhook, so that the delivery log does not show them.
package struct FailedRun: Sendable {
    package let job: JSON
    /// The cause, with its secrets masked.
    package let reason: String
    /// Whether the runs never began.
    package let isSkipped: Bool
    /// The time of the first attempt.
    package let at: Instant
    package fileprivate(set) var lastAt: Instant
    package fileprivate(set) var count: Int64 = 1
}

/// Collects failed runs. An advance may have millions, so equal ones are only counted.
package struct FailedRuns: Sendable {
    private struct Key: Hashable {
        let job: JSON
        let reason: String
    }

    /// The runs, in the order of their first occurrence.
    package private(set) var all: [FailedRun] = []
    private var places: [Key: Int] = [:]

    package init(_ runs: [FailedRun] = []) { for run in runs { add(run) } }

    mutating func add(job: JSON, because reason: String, at instant: Instant, isSkipped: Bool = false) {
        add(FailedRun(job: job, reason: reason, isSkipped: isSkipped, at: instant, lastAt: instant))
    }

    package mutating func add(_ run: FailedRun) {
        let key = Key(job: run.job, reason: run.reason)
        if let place = places[key] {
            all[place].count += run.count
            all[place].lastAt = run.lastAt
        } else {
            places[key] = all.count
            all.append(run)
        }
    }
}
