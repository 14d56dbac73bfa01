import CivilTime

/// An in-memory index of each job's finished runs, for the timeline and the job list.
///
/// It reads the execution log on first use, and only new rows after that. A million runs can then be scanned in
/// milliseconds, and a world that never shows them has no cost.
struct PastRuns {
    private enum Column: Int, SelectedColumn {
        case id, jobID, state, lastExecution, dateCreated, uniqueID
    }

    /// The runs by job ID, each list in order of time.
    private(set) var jobs: [Int64: [PastRun]] = [:]
    private var count = 0
    private var lastID: Int64 = 0
    /// The limit on runs in memory, which take 16 bytes each.
    private static let maximumCount = 2_000_000

    mutating func readNews(_ db: Database, _ options: WorldOptions) throws {
        if try db.count("SELECT MAX(id) FROM executions") < lastID { self = PastRuns() }
        _ = try db.all(
            "SELECT \(Column.list) FROM executions WHERE id > ? AND state > 0 ORDER BY id", [lastID]
        ) { row in
            let row = row.named(Column.self)
            lastID = row[.id]
            // A result that has no run time is placed at the time when it was reported.
            let time: Instant? = row[.lastExecution]
            let job: Int64 = row[.jobID]
            let logged: Instant = row[.dateCreated]
            let succeeded = row[.state] as Int64 == Outcome.success.rawValue
            let entry = PastRun(at: time ?? logged, succeeded: succeeded, attempts: 1)
            let isReported = (row[.uniqueID] as String?) != nil
            let isNew = try Self.add(entry, to: &jobs[job, default: []]) {
                // A first attempt, even of a manual run, is logged at the instant of its run.
                try isReported || logged != entry.at || Self.retriesAtOnce(job, db, options)
            }
            if isNew { count += 1 }
        }
        if count > Self.maximumCount { forgetOldest() }
    }

    /// Whether a retry of this job has no pause before it: see `Retries`.
    private static func retriesAtOnce(_ job: Int64, _ db: Database, _ options: WorldOptions) throws -> Bool {
        guard options.chosenQuirks.contains(.retriesOfRetries) else { return false }
        return try db.count(
            """
            SELECT COUNT(*) FROM jobs LEFT JOIN executors ON executors.id = executor_id
            WHERE jobs.id = ? AND retry_max > 0 AND (executors.type <> 'webhook_url' OR executors.date_deleted NOTNULL)
            """, [job]) > 0
    }

    /// Returns false if the entry is merged into a failed run of the same time, as its retry.
    private static func add(_ entry: PastRun, to runs: inout [PastRun], mayBeRetry: () throws -> Bool) rethrows -> Bool
    {
        guard let last = runs.last, last.at >= entry.at else {
            runs.append(entry)
            return true
        }
        // The entry may be out of order, as after the clock was set back.
        let sameTime =
            firstIndex(in: runs, from: entry.at)..<firstIndex(in: runs, from: entry.at + Span(milliseconds: 1))
        if let failed = runs[sameTime].firstIndex(where: { !$0.succeeded }), try mayBeRetry() {
            runs[failed].addAttempt(succeeded: entry.succeeded)
            return false
        }
        runs.insert(entry, at: sameTime.upperBound)
        return true
    }

    private mutating func forgetOldest() {
        for (job, runs) in jobs { jobs[job] = Array(runs.suffix((runs.count + 1) / 2)) }
        count = jobs.values.reduce(0) { $0 + $1.count }
    }

    /// The runs of a job from one instant to another, both included.
    func runs(of job: Int64, from: Instant, to: Instant) -> ArraySlice<PastRun> {
        guard let runs = jobs[job] else { return [] }
        let start = Self.firstIndex(in: runs, from: from)
        return runs[start...].prefix(Self.firstIndex(in: runs, from: to + Span(milliseconds: 1)) - start)
    }

    private static func firstIndex(in runs: [PastRun], from instant: Instant) -> Int {
        var (low, high) = (0, runs.count)
        while low < high {
            let middle = (low + high) / 2
            if runs[middle].at < instant { low = middle + 1 } else { high = middle }
        }
        return low
    }
}

extension PastRun {
    fileprivate mutating func addAttempt(succeeded: Bool) {
        self.succeeded = succeeded
        attempts = min(attempts, 254) + 1
    }
}
