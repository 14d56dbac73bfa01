import CivilTime
import Scheduler0API

/// Keeps each job's next run in `schedules` consistent with the job.
struct Planner {
    let api: Scheduler0
    let db: Database

    private var now: Instant { api.engine.clock.now }
    private var schedules: Schedules { Schedules(engine: api.engine, db: db, source: JobRuns.number) }
    private var ends: JobEnds { JobEnds(api: api, db: db) }

    /// Plans the next run after a job was created or changed. A run that has begun is left alone, because the next run
    /// is planned when it ends.
    func plan(job id: Int64) throws {
        guard let job = try StoredJob.find(id, in: db, evenDeleted: true) else { return }
        if api.mustHold(job) { return try api.hold([id], db) }
        guard let old = try schedules.find(job: id) else {
            _ = try plan(new: job, isLoaded: true)
            return
        }
        if old.hasBegun { return }
        let next = firstRun(of: job)
        if next == nil { _ = try endIfOver(job) } else if old.runAt == nil { try ends.cancel(job: id) }
        if old.runAt == next, old.dueAt == next { return }
        try schedules.change(job: id, next: next, version: old.version)
        // If the run's time is unchanged, as after a pause and a resume, the execution log already has its row.
        if old.runAt != next { try note(job, next: next, version: old.version) }
    }

    /// Replans a job after a request has changed it. The real server neither moves a queued run nor requeues a job that
    /// has left the queue.
    /// Read in source: server-behaviour 4.4, PUT.
    func planChanged(job id: Int64, throughAPI: Bool) throws {
        guard let job = try StoredJob.find(id, in: db, evenDeleted: true) else { return }
        if job.status == .active { try QuotaStops(api: api, db: db).forget(job: id) }
        if api.mustHold(job) { return try api.hold([id], db) }
        let next = firstRun(of: job)
        // On the real server, a change never plans a first run.
        let replans = !api.expects(.plannedRunStays) || !api.expects(.idleJobsStayIdle)
        reportDifferences(of: job, next: next, ofFirstRun: replans)
        guard let old = try schedules.find(job: id), !old.hasBegun else { return try plan(job: id) }
        guard job.status == .active else {
            // The scheduled time is kept, so a job that is resumed before it misses nothing under either profile.
            return api.quirks.contains(.idleJobsStayIdle) ? () : try unplan(job: id)
        }
        // On the real server, a paused job stays in the queue until it is due.
        let queued = old.dueAt ?? old.runAt.flatMap { $0 > now ? $0 : nil }
        guard let queued else {
            // Until its end, the job is in the real server's queue for the run that follows that end.
            if try !throughAPI || ends.isAwaited(of: id) || !staysIdle(job, old, next: next) { try plan(job: id) }
            return
        }
        guard try keeps(queued, of: job, next: next) else { return try plan(job: id) }
        if old.dueAt == nil { try schedules.change(job: id, next: queued, version: old.version) }
    }

    /// Whether a queued run stays although the changed job would next run at `next`.
    private func keeps(_ queued: Instant, of job: StoredJob, next: Instant?) throws -> Bool {
        guard let next else {
            guard job.endDate != nil else { return false }
            if try isLocal(executor: job.executorID) { return api.meets(.reportedJobsStayActive) }
            return try RunWarnings(api: api, db: db).report(runOf: job.id, afterEndAt: queued)
        }
        var message: String { "on the real server the next run stays at \(queued), and does not move to \(next)" }
        return next != queued && api.meets(.plannedRunStays, message)
    }

    /// Whether an active job without a queued run stays as it is.
    private func staysIdle(_ job: StoredJob, _ old: Schedules.Entry, next: Instant?) throws -> Bool {
        guard let next else {
            guard !timetable(of: job).isImpossible else { return false }
            if !api.quirks.contains(.idleJobsStayIdle), lateRun(of: job) != nil { return false }
            return api.meets(.idleJobsStayIdle, "on the real server the job stays active without a next run")
        }
        // A job that stopped during its last call, and has missed no run since, is still in the real server's queue.
        if !api.quirks.contains(.idleJobsStayIdle), !job.spec.isEmpty, let last = old.lastRun,
            old.lastOutcome == .success,
            timetable(of: job).following(last, now: last) == next
        {
            return false
        }
        // A worker runs the active jobs of its pull, whatever the real server's queue has.
        if try isLocal(executor: job.executorID) { return api.meets(.idleJobsStayIdle) }
        let message = "the real server does not run the job again: it left the queue while it was inactive"
        return api.meets(.idleJobsStayIdle, message)
    }

    /// The real server drops a local executor's job from its queue when it is due. Observed: observed 7 (J14).
    func leftLocalExecutor(job id: Int64) throws {
        guard let old = try schedules.find(job: id), old.version > 1, !old.hasBegun else { return }
        let plans = try db.count(
            "SELECT COUNT(*) FROM executions WHERE job_id = ? AND version = ? AND unique_id IS NULL", [id, old.version])
        let message = "the real server does not run the job again: it left the queue while its executor was local"
        guard plans == 0, api.meets(.idleJobsStayIdle, message) else { return }
        try schedules.change(job: id, next: nil, version: old.version)
    }

    /// Plans a job that has no schedule yet. The returned job is inactive if it has already ended.
    func plan(new job: StoredJob, isLoaded: Bool = false) throws -> StoredJob {
        let next = firstRun(of: job, isNew: !isLoaded)
        reportDifferences(of: job, next: next)
        if job.startDate == nil, job.lastRun == nil, job.status != .active || next == now {
            api.meets(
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
    private func reportDifferences(of job: StoredJob, next: Instant?, ofFirstRun: Bool = true) {
        guard job.status == .active else { return }
        if ofFirstRun, let (quirk, onRealServer) = firstRunOnRealServer(of: job) {
            let documented = api.quirks.contains(quirk) ? documentedRun(of: job) : next
            var inMock: String { documented.map { "it first runs at \($0)" } ?? "it never runs" }
            if onRealServer != documented, onRealServer == next || !api.quirks.contains(quirk) {
                let other = api.quirks.contains(quirk) ? "although by its spec" : "here"
                api.meets(
                    quirk, "the real server runs the job first at \(onRealServer), \(other) \(inMock)")
            }
        }
        ScheduleWarnings(api: api).report(timetable(of: job), now: now)
    }

    /// Logs a planned run. By default it skips a local executor's runs, which are logged when they are reported.
    func note(_ job: StoredJob, next: Instant?, version: Int64, evenLocal: Bool = false) throws {
        guard let next, try evenLocal || !isLocal(executor: job.executorID) else { return }
        try ExecutionLog(engine: api.engine, db: db).scheduled(
            job: job.id, project: job.projectID, account: job.accountID, due: next, previous: job.lastRun,
            version: version, at: now, writtenAs: api.quirks.contains(.datesKeepOffset) ? job : nil)
    }

    private func firstRun(of job: StoredJob, isNew: Bool = false) -> Instant? {
        job.status == .active && job.dateDeleted == nil ? possibleRun(of: job, isNew: isNew) : nil
    }

    /// Returns the time of the job's next run, as if the job were active.
    func possibleRun(of job: StoredJob, isNew: Bool = false) -> Instant? {
        guard let (quirk, onRealServer) = firstRunOnRealServer(of: job), api.quirks.contains(quirk),
            isYetToStart(job, isNew: isNew)
        else { return documentedRun(of: job) }
        return onRealServer
    }

    /// Any other job counts as started: one that was loaded without a start, and one whose start is past.
    private func isYetToStart(_ job: StoredJob, isNew: Bool) -> Bool {
        if let start = job.startDate, start >= now { return true }
        guard isNew else { return (try? schedules.find(job: job.id))?.runAt == job.startDate ?? job.dateCreated }
        // A past start that only the documentation allows has the documented meaning.
        guard let start = job.startDate, api.expects(.pastDatesRefused) else { return true }
        return api.quirks.contains(.pastDatesRefused) && start < api.engine.clock.wall
    }

    private func documentedRun(of job: StoredJob) -> Instant? {
        timetable(of: job).first(from: now, created: job.dateCreated, lastRun: job.lastRun)
    }

    /// The real server's time for a recurring job's first run, and the quirk that selects that time.
    func firstRunOnRealServer(of job: StoredJob) -> (Quirk, Instant)? {
        guard job.lastRun == nil,
            let onRealServer = timetable(of: job).firstOnRealServer(from: now, created: job.dateCreated)
        else {
            return nil
        }
        return (job.startDate == nil ? .firstRunAtOnce : .firstRunAtStartDate, onRealServer)
    }

    /// The run that the real server is still to make after the job's endDate, if the job is active.
    func lateRun(of job: StoredJob) -> Instant? {
        let timetable = timetable(of: job)
        if let next = firstRunOnRealServer(of: job)?.1 ?? possibleRun(of: job) {
            return next == job.endDate ? nil : timetable.runAfterEnd(from: next)
        }
        let queued = job.lastRun.flatMap { timetable.following($0, now: $0, RunRules(runsAfterEnd: true)) }
        return queued.flatMap { $0 > now ? $0 : nil }
    }

    func timetable(of job: StoredJob) -> Timetable {
        api.timetables.timetable(
            spec: job.spec, timezone: job.timezone, start: job.startDate, end: job.endDate)
    }

    /// Ends a job that has no further run. A job whose spec never matches has not ended, and stays active.
    /// Read in source: server-behaviour 6.2.
    private func endIfOver(_ job: StoredJob) throws -> StoredJob {
        guard job.status == .active, job.dateDeleted == nil, !timetable(of: job).isImpossible else { return job }
        guard try ends.end(job: job.id, recursUntil: job.spec.isEmpty ? nil : job.endDate) else { return job }
        var ended = job
        ended.status = .inactive
        return ended
    }

    /// Cancels the job's next run, unless that run has begun.
    func unplan(job id: Int64) throws { try schedules.unplan(job: id) }

    /// Replans the runs that have not begun, after the clock was set back or the quirks changed.
    /// A job is never planned before its last run.
    func planAgain() throws {
        for job in try schedules.waiting() { try plan(job: job) }
    }

    /// Plans the jobs for which a seed or state document has no row in `schedules`.
    func planMissing() throws {
        let jobs = try db.all("SELECT id FROM jobs WHERE date_deleted IS NULL ORDER BY id") { $0[0] as Int64 }
        for job in jobs where try schedules.find(job: job) == nil { try plan(job: job) }
    }

    /// Skips the runs that recurring jobs missed while the server was stopped. One-time jobs still run.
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

}
