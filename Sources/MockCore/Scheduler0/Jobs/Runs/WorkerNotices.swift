import CivilTime

/// Records the runs that a worker missed or did not report in time, and its failed or skipped rows,
/// for the report of a failed test.
struct WorkerNotices {
    /// For each executor, the interval covered by advances without `waitForWorkers` in which its runs fell due while it
    /// held no lease.
    private var missedRuns: [Int64: (from: Instant, to: Instant)] = [:]
    /// For each executor, the message about its first timeout.
    private var timeouts: [Int64: String] = [:]
    /// The executors that an advance stopped waiting for, because they timed out or it was cut short.
    var abandoned: Set<Int64> = []

    /// For each executor, the job of the last failure that it has reported.
    private var failures: [Int64: Int64] = [:]
    private var hasSkippedRows: Set<Int64> = []

    mutating func note(_ rows: [LocalExecutionReport], from executor: Int64) {
        if !rows.allSatisfy(\.isComplete) { hasSkippedRows.insert(executor) }
        if let row = rows.last(where: { $0.isComplete && $0.state == Outcome.failure.rawValue }) {
            failures[executor] = row.jobID
        }
    }

    mutating func noteMissedRun(of executor: Int64, during advance: Advance?) {
        guard let advance, !advance.waitsForWorkers else { return }
        missedRuns[executor] = (missedRuns[executor]?.from ?? advance.from, advance.target)
    }

    /// Records a timeout and returns its message. Returns nil if the executor has timed out before.
    mutating func noteTimeout(of run: AwaitedRun, at now: Instant, under faults: [ActiveFault]) -> String? {
        guard timeouts[run.executor] == nil else { return nil }
        var advice =
            "its worker must keep running, read the world's clock, and send that executor a row with the jobId, "
            + "a new uniqueId and the state 1 or 2"
        if let fault = faults.first(where: { $0.rule.lasts != nil && $0.applied > 0 && $0.isInEffect(at: now) }) {
            advice += "; the fault \(fault.name) cannot end while the clock waits, so limit it with `times`"
        }
        timeouts[run.executor] =
            "local executor \(run.executor) did not report the run of job \(run.job) at \(now) within the webhook "
            + "timeout; \(advice)"
        return timeouts[run.executor]
    }

    func sentences(_ db: Database) throws -> [String] {
        let outrun = try missedRuns.filter { executor, advance in
            // An advance is often shorter than the pause between two pulls. A worker therefore counts as running even
            // if it pulled only at the advance's last instant, or more than once at its first.
            try db.count(
                """
                SELECT COUNT(*) > 1 OR TOTAL(date_created > ?) > 0 FROM pulls
                WHERE executor_id = ? AND date_created BETWEEN ? AND ?
                """, [advance.from, executor, advance.from, advance.to]) == 1
        }
        let advice = outrun.keys.sorted().map {
            "local executor \($0) was pulling, but the advance passed its runs between two pulls; advance with "
                + "waitForWorkers (wait_for_workers=True in Python, AdvanceWithWorkers in Go)"
        }
        let cutShort = abandoned.subtracting(timeouts.keys).sorted().map {
            "an advance was cut short while it waited for a report of local executor \($0)"
        }
        let skipped = hasSkippedRows.sorted().map {
            "local executor \($0) reported a row without a jobId or a uniqueId, which was skipped"
        }
        let failed = failures.sorted(by: <).map {
            "local executor \($0) reported a failure, most recently of job \($1)"
        }
        return advice + cutShort + timeouts.sorted { $0.key < $1.key }.map(\.value) + skipped + failed
    }
}
