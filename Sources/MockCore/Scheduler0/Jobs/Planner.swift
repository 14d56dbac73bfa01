import CivilTime
import Scheduler0API

/// Keeps `schedules` true to the jobs: what runs next, or nothing.
struct Planner {
    let api: Scheduler0
    let db: Database

    private var now: Instant { api.engine.clock.now }
    private var schedules: Schedules { Schedules(engine: api.engine, db: db, source: JobRuns.number) }

    /// Plans the next run after a job was made or changed. A run that has begun is left alone: its end plans the next.
    func plan(job id: Int64) throws {
        guard let job = try StoredJob.find(id, in: db, evenDeleted: true) else { return }
        guard let old = try schedules.find(job: id) else {
            _ = try plan(new: job)
            return
        }
        if old.hasBegun { return }
        let next = firstRun(of: job)
        if next == nil { _ = try endIfOver(job) }
        if old.runAt == next, old.dueAt == next { return }
        try schedules.change(job: id, next: next, version: old.version)
        // A job that was paused and is back before its run already has this row.
        if old.runAt != next { try note(job, next: next, version: old.version) }
    }

    /// Plans anew after a request changed the job. The real server leaves alone what is queued, and what has left the
    /// queue. Read in source: server-behaviour 4.4, PUT.
    func planChanged(job id: Int64) throws {
        guard let job = try StoredJob.find(id, in: db, evenDeleted: true) else { return }
        if job.status == .active { try QuotaStops(api: api, db: db).forget(job: id) }
        let next = firstRun(of: job)
        reportDifferences(of: job, next: next)
        guard let old = try schedules.find(job: id), !old.hasBegun else { return try plan(job: id) }
        guard job.status == .active else {
            // The instant stays: back before it, the job has missed nothing anywhere.
            return api.quirks.contains(.idleJobsStayIdle) ? () : try unplan(job: id)
        }
        // On the real server, a paused job stays in the queue until it is due.
        let queued = old.dueAt ?? old.runAt.flatMap { $0 > now ? $0 : nil }
        if let next, next != queued {
            if let queued {
                let words = "on the real server the next run stays at \(queued); here it is at \(next)"
                if api.follows(.plannedRunStays, words) {
                    if old.dueAt == nil { try schedules.change(job: id, next: queued, version: old.version) }
                    return
                }
            } else {
                let words = "the real server does not run the job again: it left the queue while it was inactive"
                if api.follows(.idleJobsStayIdle, words) { return }
            }
        }
        try plan(job: id)
    }

    /// Plans a job that has no schedule yet; answers it with the status it has now.
    func plan(new job: StoredJob) throws -> StoredJob {
        let next = firstRun(of: job)
        reportDifferences(of: job, next: next)
        if job.startDate == nil, job.lastRun == nil, job.status != .active || next == now {
            _ = api.follows(
                .firstRunAtOnce, "the real server sets startDate to the creation time and runs the job then")
        }
        try schedules.add(job: job.id, next: next)
        guard let next else { return try endIfOver(job) }
        try note(job, next: next, version: 1, evenLocal: api.quirks.contains(.localJobsLogFirstRun))
        if api.quirks.contains(.localJobsLogFirstRun), try isLocal(executor: job.executorID) {
            api.meets(.localJobsLogFirstRun)
        }
        return job
    }

    /// Reports how the real server would schedule a new or changed job differently.
    private func reportDifferences(of job: StoredJob, next: Instant?) {
        guard job.status == .active else { return }
        if let (quirk, there) = firstRunThere(of: job) {
            let documented = api.quirks.contains(quirk) ? documentedRun(of: job) : next
            var here: String { documented.map { "it first runs at \($0)" } ?? "it never runs" }
            if there != documented {
                _ = api.follows(quirk, "the real server runs the job first at \(there), here \(here)")
            }
        }
        ScheduleWarnings(api: api).report(timetable(of: job), now: now)
    }

    /// The row of a planned run in the log; a local executor's runs come with its reports.
    private func note(_ job: StoredJob, next: Instant?, version: Int64, evenLocal: Bool = false) throws {
        guard let next, try evenLocal || !isLocal(executor: job.executorID) else { return }
        try ExecutionLog(db: db).scheduled(
            job: job.id, project: job.projectID, account: job.accountID, due: next, previous: job.lastRun,
            version: version, at: now)
    }

    private func firstRun(of job: StoredJob) -> Instant? {
        job.status == .active && job.dateDeleted == nil ? possibleRun(of: job) : nil
    }

    /// The run from now on that the job has, or would have if it were active.
    func possibleRun(of job: StoredJob) -> Instant? {
        if let (quirk, there) = firstRunThere(of: job), api.quirks.contains(quirk) { return there }
        return documentedRun(of: job)
    }

    private func documentedRun(of job: StoredJob) -> Instant? {
        timetable(of: job).first(from: now, created: job.dateCreated, lastRun: job.lastRun)
    }

    /// Where the real server has a first run of its own idea, and why.
    private func firstRunThere(of job: StoredJob) -> (Quirk, Instant)? {
        guard job.lastRun == nil, let there = timetable(of: job).firstThere(from: now, created: job.dateCreated) else {
            return nil
        }
        return (job.startDate == nil ? .firstRunAtOnce : .firstRunAtStartDate, there)
    }

    func timetable(of job: StoredJob) -> Timetable {
        api.timetables.timetable(
            spec: job.spec, timezone: job.timezone, start: job.startDate, end: job.endDate)
    }

    /// An active job without a run to come, a one-time job that has run or one past its end, becomes inactive; a spec
    /// that was never possible has nothing to be past of. Read in source: server-behaviour 6.2.
    private func endIfOver(_ job: StoredJob) throws -> StoredJob {
        guard job.status == .active, job.dateDeleted == nil, !timetable(of: job).isImpossible else { return job }
        try setInactive(job: job.id)
        var ended = job
        ended.status = .inactive
        return ended
    }

    func setInactive(job id: Int64) throws {
        try db.run("UPDATE jobs SET status = 'inactive' WHERE id = ?", [id])
    }

    /// Takes back what is planned; a run that has begun goes on to its end.
    func unplan(job id: Int64) throws { try schedules.unplan(job: id) }

    /// The clock was set back: what has not begun runs at the first instant from now, but never before the last run.
    func planAgain() throws {
        for job in try schedules.waiting() { try plan(job: job) }
    }

    /// Jobs of a state document that says nothing of their schedule.
    func planMissing() throws {
        let jobs = try db.all("SELECT id FROM jobs WHERE date_deleted IS NULL ORDER BY id") { $0[0] as Int64 }
        for job in jobs where try schedules.find(job: job) == nil { try plan(job: job) }
    }

    /// After a stop of the server: a recurring job whose run was missed goes on with the next.
    func skipMissedTicks() throws {
        for job in try schedules.waiting(before: api.engine.clock.latest)
        where try db.count("SELECT spec <> '' FROM jobs WHERE id = ?", [job]) == 1 {
            try plan(job: job)
        }
    }

    func isLocal(executor: Int64?) throws -> Bool {
        guard let executor else { return false }
        return try db.count("SELECT COUNT(*) FROM executors WHERE id = ? AND type = 'local'", [executor]) > 0
    }

    // MARK: All jobs of an account

    /// Read in source: server-behaviour 9.2 (feature 3).
    func activateAll(ofAccount account: Int64) throws {
        let ids = try db.all(
            "SELECT id FROM jobs WHERE account_id = ? AND date_deleted IS NULL AND status = 'inactive' ORDER BY id",
            [account]
        ) { $0[0] as Int64 }
        try db.run(
            "UPDATE jobs SET status = 'active' WHERE account_id = ? AND date_deleted IS NULL", [account])
        for id in ids {
            try QuotaStops(api: api, db: db).forget(job: id)
            try plan(job: id)
        }
    }

    /// The account has no executions left. Read in source: server-behaviour 6.6 (changed by `system`).
    func deactivateAll(ofAccount account: Int64) throws {
        let owned = Set(try db.all("SELECT id FROM jobs WHERE account_id = ?", [account]) { $0[0] as Int64 })
        let source = JobRuns(api: api, db: db)
        for job in try schedules.waiting() where owned.contains(job) {
            try api.engine.noteStopped(job, of: source)
            try unplan(job: job)
        }
        try db.run(
            """
            UPDATE jobs SET status = 'inactive', modified_by = 'system', date_modified = ?
            WHERE account_id = ? AND date_deleted IS NULL AND status = 'active'
            """, [now, account])
    }

    // MARK: Local executors

    /// A local executor has run a job: note it, and retire a one-time job.
    /// Documented: product decisions, Leases.
    func noteLocalRun(job id: Int64, account: Int64, at instant: Instant, state: Int64) throws {
        guard let job = try StoredJob.find(id, account: account, in: db) else { return }
        try schedules.recordRun(job: id, at: instant, state: state)
        guard job.spec.isEmpty else { return }
        try setInactive(job: id)
        try unplan(job: id)
    }
}
