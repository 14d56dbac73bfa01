import APSchedulerTriggers
import CivilTime
import WireJSON

/// Adds jobs to the scheduler, and keeps the engine's planned runs consistent with them.
struct FlaskPlanner {
    let api: FlaskAPScheduler
    let db: Database

    private var schedules: Schedules { Schedules(engine: api.engine, db: db, source: FlaskRuns.number) }

    private var now: Int64 { api.engine.clock.now.milliseconds * 1000 }

    /// All jobs, in the order in which they were added.
    func jobs() throws -> [FlaskJob] {
        try db.all("SELECT \(FlaskJob.columns) FROM flask_jobs ORDER BY number", [], FlaskJob.init)
    }

    /// The job with this ID in the first job store that has one. A stopped scheduler has no stores, so it finds the job
    /// that was added first.
    func find(_ id: String, in store: String? = nil) throws -> FlaskJob? {
        let jobs = try db.all(
            "SELECT \(FlaskJob.columns) FROM flask_jobs WHERE id = ? ORDER BY number", [id], FlaskJob.init)
        guard api.state != .stopped else { return jobs.first }
        return jobs.filter { store == nil || $0.jobStore == store }.min { storeRank(of: $0) < storeRank(of: $1) }
    }

    /// The position of the job's store in the search order. A store that is no longer configured comes last.
    func storeRank(of job: FlaskJob) -> Int { api.settings.jobStores.firstIndex(of: job.jobStore) ?? .max }

    /// The trigger's first run from now, ignoring the job's stored next run.
    func firstRun(of job: FlaskJob) -> String? {
        api.trigger(job.trigger)?.first(from: now, chance: api.chance(of: job.id, at: now)).map { "\($0)" }
    }

    /// Moves a new or pending job into the job store and plans it. It throws `conflict` if that store has the
    /// ID, unless the job has `replace_existing`.
    func take(_ job: inout FlaskJob, conflict: FlaskProblem) throws {
        guard api.settings.jobStores.contains(job.jobStore) else { throw FlaskProblem.unknownJobStore(job.jobStore) }
        let taken = try db.first(
            "SELECT \(FlaskJob.columns) FROM flask_jobs WHERE id = ? AND job_store = ? AND state = 'taken'",
            [job.id, job.jobStore], FlaskJob.init)
        if let taken {
            guard job.replaces else { throw conflict }
            try remove(taken.number)
            if job.executor == taken.executor, try api.mustHold(taken, db) {
                // Jobs are held by number, so the replacement takes the held job's. A pending job gives up its own.
                try remove(job.number)
                job.number = taken.number
            }
        }
        if job.state == .pending { job.nextRun = firstRun(of: job) }
        job.state = .taken
        try job.save(db)
        try plan(job)
    }

    /// Puts the job's next run into the agenda. Nothing falls due while the scheduler is paused or stopped.
    func plan(_ job: FlaskJob) throws {
        let isAwake = try api.state == .running && job.state == .taken && !api.mustHold(job, db)
        let next = isAwake ? job.nextRun.flatMap(FlaskJob.moment).map(\.due) : nil
        try schedules.change(job: job.number, next: next, version: 1)
    }

    /// After the clock was set back, each job runs at its first time from now that is later than its last run.
    func planAgain(setBackFrom before: Instant) throws {
        for var job in try jobs() where job.state == .taken {
            guard let planned = job.nextRun.flatMap(FlaskJob.moment), let trigger = api.trigger(job.trigger),
                // A run that the client postponed with `next_run_time` stays where it is.
                let latest = trigger.first(from: before.milliseconds * 1000 + 1, chance: 1), planned.due <= latest.due
            else { continue }
            let lastRun = try schedules.find(job: job.number)?.lastRun
            let from = max(now, lastRun.map { $0.milliseconds * 1000 + 1 } ?? now)
            guard let next = trigger.first(from: from, chance: api.chance(of: job.id, at: from)), next.due < planned.due
            else { continue }
            job.nextRun = "\(next)"
            try job.save(db)
            try plan(job)
        }
    }

    /// Replans all jobs after the scheduler's state has changed.
    func planAll() throws { for job in try jobs() { try plan(job) } }

    /// Plans a seed's jobs that have no row in `schedules`, and converts their triggers to the canonical form.
    func planMissing() throws {
        for var job in try jobs() where try schedules.find(job: job.number) == nil {
            // A job that is already planned keeps the zone it was planned in.
            let trigger = try TriggerParameters(seed: try JSON.parse(job.trigger))
                .defaulting(to: job.nextRun == nil ? api.zone : .utc).canonical(now: now)
            job.trigger = JSON.object(trigger).text
            if job.state == .taken, job.nextRun == nil { job.nextRun = firstRun(of: job) }
            try job.save(db)
            try plan(job)
        }
    }

    func remove(_ number: Int64) throws {
        try db.run("DELETE FROM flask_jobs WHERE number = ?", [number])
        try schedules.remove(job: number)
    }

    func removeAll() throws { for job in try jobs() { try remove(job.number) } }
}

extension FlaskJob {
    /// Parses a stored `next_run`.
    static func moment(_ text: String) -> ZonedTime? { try? ZonedTime(reading: text, clock: .zone(.utc)) }
}

extension ZonedTime {
    /// This time rounded up to a millisecond, the resolution of a world's clock.
    var due: Instant { Instant(milliseconds: -(-microsecondsSinceEpoch).flooredQuotient(by: 1000)) }
}
