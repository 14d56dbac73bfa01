import CivilTime
import WireJSON

/// The jobs of each account's newest request, which its next list lacks because the real server's task has not created
/// them yet.
///
/// The mock has created them, so their runs are not delayed. Observed: observed 14 (U11).
struct UnlistedJobs {
    private struct Batch {
        let task: Int64
        let jobs: [Int64]
        /// The wall clock's time of the request. A recording has that of each step, so a replay lists the same jobs.
        let wall: Instant
    }

    private var batches: [Int64: Batch] = [:]

    mutating func add(_ jobs: [Int64], task: Int64, account: Int64, wall: Instant) {
        batches[account] = Batch(task: task, jobs: jobs, wall: wall)
    }

    /// Returns the jobs that a list lacks. The list after it has them, and so does any list a second later.
    mutating func take(account: Int64, wall: Instant) -> [Int64] {
        guard let batch = batches.removeValue(forKey: account), wall < batch.wall + .seconds(1) else { return [] }
        return batch.jobs
    }

    /// A client that has seen the task succeed finds its jobs.
    mutating func reveal(task: Int64, account: Int64) { if batches[account]?.task == task { batches[account] = nil } }

    /// A client that has found a job by its ID, or is handling its webhook, finds it in a list too.
    mutating func reveal(job: Int64) {
        if let account = batches.first(where: { $0.value.jobs.contains(job) })?.key { batches[account] = nil }
    }
}

extension UnlistedJobs {
    /// Reads the form in which a recording's checkpoint has them.
    init(json: JSON, wall: Instant) {
        for row in json.arrayValue ?? [] {
            guard let account = row["account"]?.intValue, let task = row["task"]?.intValue else { continue }
            let jobs = row["jobs"]?.arrayValue?.compactMap(\.intValue) ?? []
            add(
                jobs, task: task, account: account,
                wall: row["wall"]?.stringValue.flatMap(Instant.init(rfc3339:)) ?? wall)
        }
    }

    var json: JSON {
        .array(
            batches.sorted { $0.key < $1.key }.map { account, batch in
                [
                    "account": .int(account), "task": .int(batch.task), "jobs": .array(batch.jobs.map(JSON.int)),
                    "wall": .string(batch.wall.rfc3339()),
                ]
            })
    }
}
