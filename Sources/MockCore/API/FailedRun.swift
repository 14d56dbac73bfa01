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
    package fileprivate(set) var at: Instant
    package fileprivate(set) var lastAt: Instant
    package fileprivate(set) var count: Int64 = 1
}

/// A failed run whose worker has reported its result since.
package struct ReplacedFailure: Sendable {
    let job: JSON
    let reason: String
    let at: Instant
    /// The times of the job's nearest failures that still stand.
    let previous: Instant?
    let next: Instant?
}

/// Collects failed runs. An advance may have millions, so equal ones are only counted.
package struct FailedRuns: Sendable {
    private struct Key: Hashable {
        let job: JSON
        let reason: String
    }

    /// The runs, in the order of their first occurrence.
    package var all: [FailedRun] { rows.filter { $0.count > 0 } }
    /// This includes the rows whose failures have all been replaced.
    package var rowCount: Int { rows.count }
    private var rows: [FailedRun] = []
    private var places: [Key: Int] = [:]

    package init(_ runs: [FailedRun] = []) { for run in runs { add(run) } }

    mutating func add(job: JSON, because reason: String, at instant: Instant, isSkipped: Bool = false) {
        add(FailedRun(job: job, reason: reason, isSkipped: isSkipped, at: instant, lastAt: instant))
    }

    package mutating func add(_ run: FailedRun) {
        let key = Key(job: run.job, reason: run.reason)
        if let place = places[key], rows[place].count > 0 {
            rows[place].count += run.count
            rows[place].lastAt = run.lastAt
        } else {
            places[key] = rows.count
            rows.append(run)
        }
    }

    package mutating func remove(_ failure: ReplacedFailure) {
        // A failure from before a restart was never counted.
        guard let place = places[Key(job: failure.job, reason: failure.reason)], failure.at >= rows[place].at else {
            return
        }
        rows[place].count -= 1
        if rows[place].at == failure.at, let next = failure.next { rows[place].at = next }
        if rows[place].lastAt == failure.at, let previous = failure.previous { rows[place].lastAt = previous }
    }
}
