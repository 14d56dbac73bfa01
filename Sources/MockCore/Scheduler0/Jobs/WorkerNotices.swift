import CivilTime

/// Remembers where the clock and a worker have missed each other, for the report of a failed test.
struct WorkerNotices {
    /// For each executor, the interval of the plain advances that failed its runs.
    private var leaseFailures: [Int64: (from: Instant, to: Instant)] = [:]
    /// For each executor, the sentence about its first timeout.
    private var timeouts: [Int64: String] = [:]

    mutating func noteLeaseFailure(of executor: Int64, during advance: Advance?) {
        guard let advance, !advance.waitsForWorkers else { return }
        leaseFailures[executor] = (leaseFailures[executor]?.from ?? advance.from, advance.target)
    }

    /// Returns the notice, unless the executor has one already.
    mutating func noteTimeout(of run: AwaitedRun, at now: Instant) -> String? {
        guard timeouts[run.executor] == nil else { return nil }
        timeouts[run.executor] =
            "local executor \(run.executor) did not report the run of job \(run.job) at \(now) within the webhook "
            + "timeout; its worker must keep running during the advance, and read the world's clock"
        return timeouts[run.executor]
    }

    func sentences(_ db: Database) throws -> [String] {
        let outrun = try leaseFailures.filter { executor, advance in
            // An advance is often shorter than the pause between two pulls. So a pull at its last instant also shows
            // a running worker, and so do repeated pulls at its first.
            try db.count(
                """
                SELECT COUNT(*) > 1 OR TOTAL(date_created > ?) > 0 FROM pulls
                WHERE executor_id = ? AND date_created BETWEEN ? AND ?
                """, [advance.from, executor, advance.from, advance.to]) == 1
        }
        let advice = outrun.keys.sorted().map {
            "local executor \($0) was pulling, but the advance outran its lease and failed its runs; advance with "
                + "waitForWorkers (wait_for_workers=True in Python, AdvanceWithWorkers in Go)"
        }
        return advice + timeouts.sorted { $0.key < $1.key }.map(\.value)
    }
}
