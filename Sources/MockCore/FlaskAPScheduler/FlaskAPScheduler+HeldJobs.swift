import CivilTime
import WireJSON

/// Jobs whose executor is not configured. The library removes such a job when it is due. The mock does too, but holds
/// the jobs that it finds at a restart: they keep their `next_run_time`, and are not in the agenda.
extension FlaskAPScheduler {
    /// The key of the largest job number that the last restart has held.
    private static let lastHeldKey = "flask_last_held_job"

    func holdUnrunnableJobs(_ db: Database) throws {
        let jobs = try jobsWithNamedExecutor(db).filter { !settings.hasExecutor($0.executor) }
        guard let last = jobs.last else { return try engine.forget(Self.lastHeldKey, db) }
        try engine.keep(Self.lastHeldKey, last.number, db)
        for job in jobs { try FlaskPlanner(api: self, db: db).plan(job) }
    }

    func releaseHeldJobs(_ db: Database) throws {
        for job in try jobsWithNamedExecutor(db) { try release(job, db) }
    }

    /// Plans the job if it was held and now has an executor.
    func release(_ job: FlaskJob, _ db: Database) throws {
        guard settings.hasExecutor(job.executor), try isMissingFromAgenda(job, db) else { return }
        try FlaskPlanner(api: self, db: db).plan(job)
        guard !job.misfireGraceTime.isNull, let due = job.nextRun.flatMap(FlaskJob.moment)?.due, due < engine.clock.now
        else { return }
        shared.hints.append(
            "the job \(JSON.string(job.id).text) fell due at \(due), while its executor was not configured; a run "
                + "later than its misfire_grace_time is missed, and a job without a further run is removed")
    }

    func mustHold(_ job: FlaskJob, _ db: Database) throws -> Bool {
        try !settings.hasExecutor(job.executor) && job.number <= engine.number(Self.lastHeldKey, db)
    }

    /// Whether the job is not planned, although neither it nor the scheduler is paused.
    func isMissingFromAgenda(_ job: FlaskJob, _ db: Database) throws -> Bool {
        guard state == .running, job.state == .taken, job.nextRun.flatMap(FlaskJob.moment) != nil else { return false }
        return try Schedules(engine: engine, db: db, source: jobSource).find(job: job.number)?.dueAt == nil
    }

    func missingExecutorNotices(_ db: Database) throws -> [String] {
        var executorsByFate: [String: Set<String>] = [:]
        for job in try jobsWithNamedExecutor(db) where !settings.hasExecutor(job.executor) {
            let isHeld = try mustHold(job, db) || isMissingFromAgenda(job, db)
            let fate = isHeld ? "are kept from an earlier start, but do not run" : "are removed when they are due"
            executorsByFate[fate, default: []].insert("\"\(job.executor)\"")
        }
        return executorsByFate.sorted { $0.key < $1.key }.map { fate, executors in
            let names = executors.sorted().joined(separator: ", ")
            return "Flask-APScheduler jobs whose executor is not configured \(fate): "
                + "add \(names) to --flask-executors or the setting flaskExecutors"
        }
    }

    private func jobsWithNamedExecutor(_ db: Database) throws -> [FlaskJob] {
        try db.all(
            "SELECT \(FlaskJob.columns) FROM flask_jobs WHERE executor <> ? ORDER BY number",
            [FlaskSettings.defaultAlias], FlaskJob.init)
    }
}
