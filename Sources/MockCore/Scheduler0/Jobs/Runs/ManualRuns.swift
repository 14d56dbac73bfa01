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
        /// Whether it had the instant of the run before it, so that the next run repeats its key.
        var sharesInstant = false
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
        let sharesInstant = try latestRun(of: run.jobID, since: scheduled) == run.runAt
        // Only a scheduled run that is under way still needs the row before it.
        try db.run(
            "DELETE FROM manual_runs WHERE job_id = ? AND (after_run IS ? OR after_run IS NOT ?)",
            [run.jobID, scheduled, run.lastRun])
        try db.run(
            "INSERT INTO manual_runs (job_id, after_run, run_at, shares_instant) VALUES (?, ?, ?, ?)",
            [run.jobID, scheduled, run.runAt, sharesInstant])
    }

    func end(_ run: Run<JobRuns.Job>, _ outcome: Outcome) throws {
        try db.run(
            "UPDATE manual_runs SET state = ? WHERE job_id = ? AND state IS NULL", [outcome.rawValue, run.jobID])
    }

    func forget(job: Int64) throws { try db.run("DELETE FROM manual_runs WHERE job_id = ?", [job]) }

    /// Says so if a manual run of the job would now have the instant of another run.
    func hint(job: Int64) throws -> String? {
        let scheduled = try lastScheduledRun(of: job).at
        guard try latestRun(of: job, since: scheduled) == api.engine.clock.now else { return nil }
        return "job \(job) has already run at this instant, so this run and the next one have the same "
            + "lastExecutionDateTime. A handler that discards repeats takes only the first webhook with that key. "
            + "Next time, advance the clock by a second before a manual run"
    }

    private func lastScheduledRun(of job: Int64) throws -> Previous {
        let entry = try Schedules(engine: api.engine, db: db, source: JobRuns.number).find(job: job)
        guard let entry, entry.hasBegun else { return Previous(at: entry?.lastRun, outcome: entry?.lastOutcome) }
        return Previous(at: entry.runAt, outcome: entry.failedAttempts > 0 ? .failure : nil)
    }

    private func latestRun(of job: Int64, since scheduled: Instant?) throws -> Instant? {
        try manualRun(of: job, after: scheduled)?.at ?? scheduled
    }

    private func manualRun(of job: Int64, after scheduled: Instant?) throws -> Previous? {
        try db.first(
            "SELECT run_at, state, shares_instant FROM manual_runs WHERE job_id = ? AND after_run IS ?",
            [job, scheduled]
        ) {
            Previous(at: $0[0], outcome: ($0[1] as Int64?).flatMap(Outcome.init(rawValue:)), sharesInstant: $0[2])
        }
    }
}
