import CivilTime

/// Makes a manual run the previous run of its job's next webhook, so that the two have different keys.
///
/// The schedule knows only scheduled runs, because the next one is computed from them. A manual run is stored under
/// the scheduled run that began before it, whose retries therefore keep their key.
struct ManualRuns {
    struct Previous {
        let at: Instant?
        /// This is nil while the run is under way.
        let outcome: Outcome?
    }

    let api: Scheduler0
    let db: Database

    /// The run that a webhook of this one names as the previous.
    func previous(of run: Run<JobRuns.Job>) throws -> Previous {
        let finished = Previous(at: run.lastRun, outcome: run.lastOutcome)
        let scheduled = run.isManual ? try lastScheduledRun(of: run.jobID) : finished
        return try manualRun(of: run.jobID, after: scheduled.at) ?? scheduled
    }

    func begin(_ run: Run<JobRuns.Job>) throws {
        let scheduled = try lastScheduledRun(of: run.jobID).at
        // Its time is the next run's key, so it must differ from that of the run before.
        let latest = try manualRun(of: run.jobID, after: scheduled)?.at ?? scheduled
        let time = max(run.runAt, latest.map { $0 + .milliseconds(1) } ?? run.runAt)
        // Only a scheduled run that is under way still needs the row before it.
        try db.run(
            "DELETE FROM manual_runs WHERE job_id = ? AND (after_run IS ? OR after_run IS NOT ?)",
            [run.jobID, scheduled, run.lastRun])
        try db.run(
            "INSERT INTO manual_runs (job_id, after_run, run_at, shares_instant) VALUES (?, ?, ?, 0)",
            [run.jobID, scheduled, time])
    }

    func end(_ run: Run<JobRuns.Job>, _ outcome: Outcome) throws {
        try db.run(
            "UPDATE manual_runs SET state = ? WHERE job_id = ? AND state IS NULL", [outcome.rawValue, run.jobID])
    }

    func forget(job: Int64) throws { try db.run("DELETE FROM manual_runs WHERE job_id = ?", [job]) }

    private func lastScheduledRun(of job: Int64) throws -> Previous {
        let entry = try Schedules(engine: api.engine, db: db, source: JobRuns.number).find(job: job)
        guard let entry, entry.hasBegun else { return Previous(at: entry?.lastRun, outcome: entry?.lastOutcome) }
        return Previous(at: entry.runAt, outcome: entry.failedAttempts > 0 ? .failure : nil)
    }

    private func manualRun(of job: Int64, after scheduled: Instant?) throws -> Previous? {
        try db.first(
            "SELECT run_at, state FROM manual_runs WHERE job_id = ? AND after_run IS ?",
            [job, scheduled]
        ) {
            Previous(at: $0[0], outcome: ($0[1] as Int64?).flatMap(Outcome.init(rawValue:)))
        }
    }
}
