import CivilTime
import WireJSON

/// Applies a success or failure that a job's own local executor has reported. Documented: product decisions, Leases.
struct ReportedResult {
    let report: LocalExecutionReport
    let outcome: Outcome
    let job: StoredJob
    let request: Request

    private var api: Scheduler0 { request.api }
    private var db: Database { request.db }
    private var planner: Planner { Planner(api: api, db: db) }
    private var schedules: Schedules { Schedules(engine: api.engine, db: db, source: JobRuns.number) }
    private var time: Instant { report.lastExecution ?? request.now }

    /// Call this after the report's row has been logged.
    func apply() throws {
        try giveToItsRun()
        // A report without a time is dated now. It is not recorded while a run of the job is awaited, because a
        // repeated report would be mistaken for that run's result.
        if report.lastExecution == nil, api.engine.awaitedRuns.contains(where: { $0.job == job.id }) { return }
        try schedules.recordRun(job: job.id, at: time, state: outcome.rawValue)
        guard job.spec.isEmpty else { return }
        if !api.meets(.reportedJobsStayActive) {
            try JobEnds(api: api, db: db).end(job: job.id, recursUntil: nil)
        }
        try planner.unplan(job: job.id)
    }

    private func giveToItsRun() throws {
        try ListIndex.executionsOfRun.make(request)
        if try isRepeated() { return }
        if let failure = try leaseFailure() {
            try db.run("DELETE FROM executions WHERE id = ?", [failure.id])
            try noteReplacement(of: failure)
            api.pastRuns = PastRuns()
        } else if try !api.engine.awaitedRuns.isEmpty && !isOfEarlierRun() {
            try api.engine.endAwaitedRun(of: job.id, outcome, JobRuns(api: api, db: db), db)
        }
    }

    private func noteReplacement(of failure: StoredExecution) throws {
        func nearest(_ comparison: String, _ order: String) throws -> Instant? {
            try db.first(
                """
                SELECT date_created FROM executions
                WHERE account_id = ? AND job_id = ? AND unique_id IS NULL AND last_execution \(comparison) ? AND state = 2
                ORDER BY last_execution \(order) LIMIT 1
                """, [job.accountID, job.id, failure.lastExecution]
            ) { $0[0] as Instant }
        }
        try api.shared.replacedFailures.append(
            ReplacedFailure(
                job: .int(job.id), reason: Leases.failureReason(executor: job.executorID ?? 0), at: failure.dateCreated,
                previous: nearest("<", "DESC"), next: nearest(">", "ASC")))
    }

    /// Whether this report was logged before. A worker sends a report again if it got no response.
    private func isRepeated() throws -> Bool {
        try db.count(
            """
            SELECT COUNT(*) FROM executions
            WHERE account_id = ? AND job_id = ? AND unique_id = ? AND last_execution IS ? AND state IN (1, 2)
            """, [job.accountID, job.id, report.uniqueID, report.lastExecution]) > 1
    }

    /// The failure that the mock itself has logged for the reported run.
    private func leaseFailure() throws -> StoredExecution? {
        let row = try db.first(
            """
            SELECT \(StoredExecution.columns) FROM executions
            WHERE account_id = ? AND job_id = ? AND unique_id IS NULL AND last_execution <= ? AND state <> 0
            ORDER BY last_execution DESC LIMIT 1
            """, [job.accountID, job.id, time], StoredExecution.init)
        guard let row, row.state == Outcome.failure.rawValue else { return nil }
        var nextRuns = [row.nextExecution]
        // If the job was changed after that failure, its next run may have moved to an earlier time.
        if let changed = job.dateModified, changed >= row.dateCreated {
            let timetable = planner.timetable(of: job)
            nextRuns.append(timetable.first(from: changed, created: job.dateCreated, lastRun: row.lastExecution))
        }
        return nextRuns.compactMap(\.self).allSatisfy { time < $0 } ? row : nil
    }

    /// Whether the report is for an earlier run that has no result yet. A report whose time fits no such run, for
    /// example because it comes from the real clock, is taken to be for the current run.
    private func isOfEarlierRun() throws -> Bool {
        guard let plan = try schedules.find(job: job.id), plan.version > 1, let run = plan.runAt, time < run else {
            return false
        }
        guard let last = plan.lastRun else { return time >= job.dateCreated }
        let unreported = planner.timetable(of: job).first(from: last, created: job.dateCreated, lastRun: last)
        return unreported.map { $0 <= time } ?? false
    }
}
