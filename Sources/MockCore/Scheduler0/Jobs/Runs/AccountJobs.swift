import CivilTime
import Scheduler0API

/// Activates or deactivates all jobs of an account.
struct AccountJobs {
    let api: Scheduler0
    let db: Database
    let account: Int64

    private var planner: Planner { Planner(api: api, db: db) }
    private var schedules: Schedules { Schedules(engine: api.engine, db: db, source: JobRuns.number) }

    /// Read in source: server-behaviour 9.2 (feature 3).
    func activate() throws {
        let jobs = try db.all(
            """
            SELECT \(StoredJob.columns) FROM \(StoredJob.tables)
            WHERE account_id = ? AND date_deleted IS NULL ORDER BY jobs.id
            """, [account], StoredJob.init)
        try CrashWarnings(api: api, db: db).report(featureThreeFor: jobs)
        let requeues = !jobs.isEmpty && api.markTriggered(.featureThreeRequeuesJobs)
        if requeues { try markAsChangedBySystem(evenInactive: true) }
        try db.run("UPDATE jobs SET status = 'active' WHERE account_id = ? AND date_deleted IS NULL", [account])
        for job in jobs {
            try QuotaStops(api: api, db: db).forget(job: job.id)
            if try !requeue(job), job.status == .inactive { try planner.plan(job: job.id) }
            if job.status == .inactive, planner.possibleRun(of: job) != nil {
                try ScheduleWarnings(api: api).report(endOf: job, db)
            }
        }
    }

    /// Plans the job from its newest row in the log, as the real server does. Returns false if it has not done so.
    /// Observed: observed 7 (J8, J16).
    private func requeue(_ job: StoredJob) throws -> Bool {
        guard let old = try schedules.find(job: job.id), !old.hasBegun, !api.mustHold(job),
            let next = old.dueAt ?? planner.possibleRun(of: job), try !planner.isLocal(executor: job.executorID)
        else { return false }
        let endsWithOutcome = old.runAt == nil && old.lastRun != nil
        // A job that has missed no run would not have stopped yet on the real server.
        if endsWithOutcome, let last = old.lastRun, planner.timetable(of: job).following(last, now: last) != next {
            api.report(
                .featureThreeRequeuesJobs,
                "the real server sends the next run of job \(job.id) with a lastExecutionDateTime in year 1")
        }
        if job.status == .inactive, let (quirk, first) = planner.firstRunOnRealServer(of: job), first != next {
            api.report(
                quirk,
                "the real server makes up the first run of job \(job.id) at \(first), unless you delete the job first")
        }
        guard api.quirks.contains(.featureThreeRequeuesJobs) else { return false }
        try schedules.change(job: job.id, next: next, version: old.version)
        var logged = job
        if endsWithOutcome {
            // An outcome's row has its own version, no last run, and the startDate as its next run.
            logged.lastRun = job.startDate ?? job.dateCreated
            try schedules.setHistory(
                job: job.id, version: max(1, old.version - 1), lastRun: nil, lastOutcome: old.lastOutcome)
            try ManualRuns(api: api, db: db).forget(job: job.id)
        } else {
            try schedules.setHistory(job: job.id, version: old.version, lastRun: old.lastRun, lastOutcome: nil)
        }
        try planner.note(logged, next: next, version: old.version)
        return true
    }

    /// Read in source: server-behaviour 6.6.
    ///
    /// - Parameter markingAll: Whether jobs that were inactive count as changed too, as on the real server.
    func deactivate(markingAll: Bool) throws {
        let owned = Set(try db.all("SELECT id FROM jobs WHERE account_id = ?", [account]) { $0[0] as Int64 })
        let source = JobRuns(api: api, db: db)
        for job in try schedules.waiting() where owned.contains(job) {
            try api.engine.noteStopped(job, of: source)
            try planner.unplan(job: job)
        }
        try markAsChangedBySystem(evenInactive: markingAll)
        try db.run("UPDATE jobs SET status = 'inactive' WHERE account_id = ? AND date_deleted IS NULL", [account])
    }

    private func markAsChangedBySystem(evenInactive: Bool) throws {
        try db.run(
            """
            UPDATE jobs SET modified_by = 'system', date_modified = ?
            WHERE account_id = ? AND date_deleted IS NULL AND (status = 'active' OR ?)
            """, [api.engine.clock.now, account, evenInactive])
    }
}
