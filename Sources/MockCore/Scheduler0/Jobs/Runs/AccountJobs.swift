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
        let requeues = !jobs.isEmpty && api.meets(.featureThreeRequeuesJobs)
        if requeues { for job in jobs { try markAsChangedBySystem(job.id) } }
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
            api.meets(
                .featureThreeRequeuesJobs,
                "the real server sends the next run of job \(job.id) with a lastExecutionDateTime in year 1")
        }
        if job.status == .inactive, let (quirk, first) = planner.firstRunOnRealServer(of: job), first != next {
            api.meets(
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

    struct Job {
        let id: Int64
        let isActive: Bool
        let recurs: Bool
        let end: Instant?
        /// Whether its next run is planned and has not begun.
        let isWaiting: Bool
        let dueAt: Instant?
        let executorID: Int64?
    }

    private enum Column: Int, SelectedColumn {
        case id, isActive, recurs, endDate, isWaiting, dueAt, executorID

        var sql: String {
            switch self {
            case .isActive: "status = 'active'"
            case .recurs: "spec <> ''"
            case .isWaiting: "due_at IS NOT NULL AND \(Schedules.notBegun)"
            default: sqlName
            }
        }
    }

    private static let isDeactivated = "(status = 'inactive' AND modified_by IS 'system')"
    private static let notDeactivated = """
        SELECT \(Column.list) FROM jobs \(Schedules.lastRunJoin(source: JobRuns.number, on: "id"))
        WHERE account_id = ? AND date_deleted IS NULL AND \(isDeactivated) = 0 ORDER BY id
        """

    /// The jobs that the system has not deactivated yet. Once a quota is used up, each new job's run deactivates the
    /// account's jobs again, so that must not cost time for those that are already inactive.
    func notDeactivated() throws -> [Job] {
        try ListIndex.jobs(by: "id").ordered(by: Self.isDeactivated).make(db)
        return try db.all(Self.notDeactivated, [account]) { row in
            let row = row.named(Column.self)
            return Job(
                id: row[.id], isActive: row[.isActive], recurs: row[.recurs], end: row[.endDate],
                isWaiting: row[.isWaiting], dueAt: row[.dueAt], executorID: row[.executorID])
        }
    }

    /// Read in source: server-behaviour 6.6.
    ///
    /// - Parameter markingAll: Whether jobs that were inactive count as changed too, as on the real server.
    func deactivate(_ jobs: [Job], markingAll: Bool) throws {
        if markingAll { try markDeactivatedJobsAgain() }
        let source = JobRuns(api: api, db: db)
        for job in jobs {
            if job.isWaiting {
                try api.engine.noteStopped(job.id, of: source)
                try planner.unplan(job: job.id)
            }
            guard job.isActive || markingAll else { continue }
            try markAsChangedBySystem(job.id)
            try db.run("UPDATE jobs SET status = 'inactive' WHERE id = ?", [job.id])
        }
    }

    /// This rewrites all such jobs, and so happens at most once a second. Observed: observed 7 (J7).
    private func markDeactivatedJobsAgain() throws {
        let jobs = "account_id = ? AND date_deleted IS NULL AND \(Self.isDeactivated) = 1"
        let now = api.engine.clock.now
        let marked = try db.first("SELECT date_modified FROM jobs WHERE \(jobs) LIMIT 1", [account]) {
            $0[0] as Instant?
        }
        if let marked = marked ?? nil, marked <= now, now < marked + .seconds(1) { return }
        try db.run("UPDATE jobs SET date_modified = ? WHERE \(jobs)", [now, account])
    }

    private func markAsChangedBySystem(_ job: Int64) throws {
        try db.run(
            "UPDATE jobs SET modified_by = 'system', date_modified = ? WHERE id = ?", [api.engine.clock.now, job])
    }
}
