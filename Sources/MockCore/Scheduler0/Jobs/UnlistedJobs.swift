import CivilTime
import WireJSON

/// The new jobs that an account's next list lacks, because the real server's task has not created them yet.
///
/// The mock has created them, so their runs are not delayed. Observed: observed 14 (U11).
struct UnlistedJobs {
    private struct Batch {
        let task: Int64
        let jobs: [Int64]
        let createdAt: Instant

        func isDone(_ clock: WorldClock) -> Bool {
            clock.isFrozen ? clock.now != createdAt : clock.now >= createdAt + .seconds(1)
        }
    }

    /// The batches of each account, oldest first.
    private var batches: [Int64: [Batch]] = [:]

    mutating func add(_ jobs: [Int64], task: Int64, account: Int64, _ clock: WorldClock) {
        if batches[account]?.first?.isDone(clock) == true { batches[account]?.removeAll { $0.isDone(clock) } }
        batches[account, default: []].append(Batch(task: task, jobs: jobs, createdAt: clock.now))
    }

    /// Returns the jobs that a list lacks. The list after it has them.
    mutating func take(account: Int64, _ clock: WorldClock) -> [Int64] {
        (batches.removeValue(forKey: account) ?? []).filter { !$0.isDone(clock) }.flatMap(\.jobs)
    }

    /// Tasks run in order, so a client that has seen this one succeed finds the jobs of earlier ones too.
    mutating func reveal(upToTask task: Int64, account: Int64) { batches[account]?.removeAll { $0.task <= task } }

    /// A client that has found this job by its ID finds it in a list too.
    mutating func reveal(upToJob job: Int64, account: Int64) {
        batches[account]?.removeAll { $0.jobs.first.map { $0 <= job } ?? true }
    }
}

extension UnlistedJobs {
    /// Reads the form in which a recording's checkpoint has them.
    init(json: JSON) {
        for row in json.arrayValue ?? [] {
            guard let account = row["account"]?.intValue, let task = row["task"]?.intValue,
                let date = row["at"]?.stringValue.flatMap(Instant.init(rfc3339:))
            else { continue }
            let jobs = row["jobs"]?.arrayValue?.compactMap(\.intValue) ?? []
            batches[account, default: []].append(Batch(task: task, jobs: jobs, createdAt: date))
        }
    }

    var json: JSON {
        .array(
            batches.sorted { $0.key < $1.key }.flatMap { account, batches in
                batches.map { batch -> JSON in
                    [
                        "account": .int(account), "task": .int(batch.task), "jobs": .array(batch.jobs.map(JSON.int)),
                        "at": .string(batch.createdAt.rfc3339()),
                    ]
                }
            })
    }
}
