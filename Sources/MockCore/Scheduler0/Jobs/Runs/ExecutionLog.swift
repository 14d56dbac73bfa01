import CivilTime

/// Writes the rows of the execution log. Documented: product decisions, Rows.
struct ExecutionLog {
    let engine: Engine
    let db: Database

    /// Logs a planned run in state 0, with its due time in `next_execution`.
    ///
    /// - Parameter writtenAs: The job, if the row is to show its times as the real server writes them.
    func scheduled(
        job: Int64, project: Int64, account: Int64, due: Instant, previous: Instant?, version: Int64, at now: Instant,
        writtenAs stored: StoredJob?
    ) throws {
        let id = try db.insert(
            """
            INSERT INTO executions (id, account_id, job_id, project_id, state, version, queue_version, last_execution,
                next_execution, previous_run, date_created) VALUES (?, ?, ?, ?, 0, ?, 1, ?, ?, ?, ?)
            """, [engine.newID(in: "executions", db), account, job, project, version, previous, due, previous, now])
        guard let stored else { return }
        try db.run(
            "UPDATE executions SET last_text = ?, next_text = ?, job_timezone = ? WHERE id = ?",
            [previous.map(stored.text(ofRun:)), stored.text(ofRun: due), stored.timezone, id])
    }

    /// Logs an attempt in state 1 or 2. `last_execution` is its run's scheduled time, and `next` is the following run.
    func attempted(_ run: Run<JobRuns.Job>, _ outcome: Outcome, next: Instant?, at date: Instant) throws {
        try db.run(
            """
            INSERT INTO executions (id, account_id, job_id, project_id, state, version, queue_version, last_execution,
                next_execution, previous_run, date_created, job_start) VALUES (?, ?, ?, ?, ?, ?, 1, ?, ?, ?, ?, ?)
            """,
            [
                engine.newID(in: "executions", db), run.job.accountID, run.jobID, run.job.projectID, outcome.rawValue,
                run.version, run.runAt, next,
                run.lastRun, date, run.job.shownStart,
            ])
    }
}
