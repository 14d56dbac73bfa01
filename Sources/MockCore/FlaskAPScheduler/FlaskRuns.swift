import APSchedulerTriggers
import CivilTime
import WireJSON

/// The `JobSource` for this API's jobs. It implements `misfire_grace_time`, `coalesce` and `max_instances`.
/// Observed: flask-apscheduler 12, and the cases in `IntegrationTests/flask`.
final class FlaskRuns: JobSource {
    static let number: Int64 = 1
    /// An interval can be as short as a microsecond, so a job may run at every millisecond of the clock.
    static let maximumRunsPerSecond: Int64 = 1000

    /// The fields of a job that are needed to run it.
    struct Job {
        let id: String
        let function: String
        let args: String
        let kwargs: String
        let trigger: Trigger?
        /// The next run to the microsecond. The engine has it only to the millisecond.
        let next: ZonedTime?
        /// How many seconds late a run may begin, or nil for no limit.
        let graceTime: Int64?
        let maxInstances: Int64
        let coalesces: Bool
        let executor: String
    }

    private let api: FlaskAPScheduler
    private let db: Database

    init(api: FlaskAPScheduler, db: Database) {
        self.api = api
        self.db = db
    }

    private var schedules: Schedules { Schedules(engine: api.engine, db: db, source: Self.number) }

    // MARK: Reading

    private enum Column: Int, SelectedColumn {
        case id, `func`, args, kwargs, trigger, nextRun, misfireGraceTime, maxInstances, coalesce, executor
    }

    private static let selection = RunQuery(
        source: number,
        columns: Column.list,
        joins: "JOIN flask_jobs ON flask_jobs.number = job_id")

    private func run(_ row: Row) -> Run<Job> {
        let columns = row.job(Column.self)
        func number(_ column: Column) -> Int64? {
            let json = (columns[column] as String?).flatMap(PythonJSON.read) ?? .null
            switch json {
            case .null: return nil
            case .bool: return 1
            default: return json.intValue ?? .max
            }
        }
        let job = Job(
            id: columns[.id], function: columns[.func], args: columns[.args] ?? "[]", kwargs: columns[.kwargs] ?? "{}",
            trigger: api.trigger(columns[.trigger]), next: (columns[.nextRun] as String?).flatMap(FlaskJob.moment),
            graceTime: number(.misfireGraceTime), maxInstances: number(.maxInstances) ?? 1,
            coalesces: columns[.coalesce], executor: columns[.executor])
        return Run(row, job: job)
    }

    func due(at instant: Instant, before sequence: Int64, limit: Int) throws -> [Run<Job>] {
        try Self.selection.due(at: instant, before: sequence, limit: limit, db, run)
    }

    func find(_ job: Int64) throws -> Run<Job>? { try Self.selection.find(job, db, run) }

    func planned(until limit: Instant) throws -> [Run<Job>] {
        try Self.selection.planned(until: limit, db, run)
    }

    // MARK: Control API

    /// The control API prefixes these jobs' IDs, to distinguish them from Scheduler0's.
    static let prefix = "flask:"

    func id(of job: Int64) throws -> String? {
        try db.first("SELECT id FROM flask_jobs WHERE number = ?", [job]) { $0[0] as String }
    }

    func name(of job: Int64) throws -> JSON { try id(of: job).map { .string(Self.prefix + $0) } ?? .null }

    func plan(of job: Job) -> JobPlan { JobPlan(spec: job.function, executorID: nil) }

    /// A missing job counts as completed, because a job is deleted after its last run.
    func reason(_ job: Int64) throws -> String? {
        guard let stored = try FlaskJob.find(number: job, db) else { return "completed" }
        if !api.settings.hasExecutor(stored.executor), try api.isMissingFromAgenda(stored, db) { return "inactive" }
        if api.state == .running, stored.state == .taken, stored.nextRun != nil { return nil }
        return FlaskPlanner(api: api, db: db).firstRun(of: stored) == nil ? "ended" : "inactive"
    }

    func instants(of job: Int64, count: Int) throws -> [Instant] {
        guard let run = try find(job) else { return [] }
        var instants: [Instant] = []
        var next: Instant? = run.dueAt
        while let instant = next, instants.count < count {
            instants.append(instant)
            next = following(instant, of: run.job, now: instant)
        }
        return instants
    }

    // MARK: Deciding

    func budget(of job: Job) -> (any RunBudget)? { nil }

    /// Skips a run that has misfired or would exceed `max_instances`, and plans the job's next one.
    func begins(_ run: Run<Job>) throws -> Bool {
        if run.isManual { return true }
        guard api.settings.hasExecutor(run.job.executor) else {
            noteSkipped(
                run, "removed, because its executor \"\(run.job.executor)\" is not in the setting flaskExecutors")
            try removeSkipped(run)
            return false
        }
        guard let reason = try reasonToSkip(run) else {
            if isCoalesced(run) { noteSkipped(run, "overdue runs were merged into one call, because coalesce is true") }
            return true
        }
        noteSkipped(run, reason)
        let next = following(run.runAt, of: run.job, now: api.engine.clock.latest)
        try schedules.end(run, next: next, lastRun: run.lastRun, lastOutcome: run.lastOutcome)
        if let next { try planned(next, after: run) } else { try removeSkipped(run) }
        return false
    }

    private func removeSkipped(_ run: Run<Job>) throws {
        api.shared.droppedJobs.append(Self.prefix + run.job.id)
        try retire(run)
    }

    private func reasonToSkip(_ run: Run<Job>) throws -> String? {
        guard isInTime(run.job) else {
            return "missed, because it was later than its misfire_grace_time of \(run.job.graceTime ?? 0) s"
        }
        guard api.callsFunctions else {
            return "skipped, because the scheduler has been shut down before (quirk scheduler-never-recovers)"
        }
        guard try instances(of: run) < run.job.maxInstances else {
            return "skipped, because max_instances is \(run.job.maxInstances) and its function was still running"
        }
        return nil
    }

    /// Whether the job coalesces and its following run is overdue too, so that both runs count as one.
    private func isCoalesced(_ run: Run<Job>) -> Bool {
        guard run.job.coalesces, run.runAt < api.engine.clock.latest, let time = run.job.next,
            let next = run.job.trigger?.next(after: time, notBefore: .min, chance: 0)
        else { return false }
        return next.microsecondsSinceEpoch > time.microsecondsSinceEpoch && next.microsecondsSinceEpoch <= now
    }

    private func noteSkipped(_ run: Run<Job>, _ reason: String) {
        api.shared.failedRuns.add(
            job: .string(Self.prefix + run.job.id), because: reason, at: run.job.next?.due ?? run.runAt, isSkipped: true
        )
    }

    /// Whether the run is within its grace time. With `coalesce`, the latest of the missed runs decides.
    private func isInTime(_ job: Job) -> Bool {
        guard let graceTime = job.graceTime, let next = job.next else { return true }
        let earliest = now - min(max(graceTime, 0), Self.longestGraceTime) * 1_000_000
        if next.microsecondsSinceEpoch >= earliest { return true }
        guard job.coalesces, let last = job.trigger?.next(after: next, notBefore: earliest, chance: 0) else {
            return false
        }
        return last.microsecondsSinceEpoch <= now
    }

    private static let longestGraceTime: Int64 = 1 << 40

    /// The number of this job's calls that began before now and are still running.
    private func instances(of run: Run<Job>) throws -> Int64 {
        let now = api.engine.clock.latest
        return try db.count(
            "SELECT COUNT(*) FROM flask_calls WHERE job_id = ? AND ends_at > ? AND ends_at > at AND at < ?",
            [run.job.id, now, now])
    }

    func goesOn(_ run: Run<Job>) -> Bool { true }

    /// APScheduler never retries a run.
    func pause(after run: Run<Job>, of runs: [Run<Job>]) -> Span? { nil }

    /// The next run does not wait for the function to end, so for the engine a call takes no time.
    func attempt(_ run: Run<Job>) throws -> Attempt {
        let call = FunctionCall(
            function: run.job.function, jobID: run.job.id, args: run.job.args, kwargs: run.job.kwargs,
            at: api.engine.clock.latest)
        return .ends(try call.make(api, db) == .success ? .success : .failure, after: .zero)
    }

    func delivery(_ id: Delivery.ID, of runs: [Run<Job>]) throws -> Delivery {
        throw WorldError.noHandler(operation: "a delivery of \(runs.map(\.job.id))")
    }

    // MARK: The next run

    private var now: Int64 { api.engine.clock.latest.milliseconds * 1000 }

    /// Jobs cannot share computed runs, because each has its own jitter.
    func rhythm(of job: Job) -> String? { nil }

    func following(_ run: Instant, of job: Job, now: Instant) -> Instant? {
        let exact = job.next.flatMap { $0.due == run ? $0 : nil }
        return (exact ?? ZonedTime(sinceEpoch: run.milliseconds * 1000, clock: .zone(.utc)))
            .flatMap { next(after: $0, of: job, now: now.milliseconds * 1000) }?.due
    }

    /// The next run after `time`. A trigger that goes back in time counts as ended, whereas the real server hangs.
    private func next(after time: ZonedTime, of job: Job, now: Int64) -> ZonedTime? {
        guard let trigger = job.trigger else { return nil }
        let chance = api.chance(of: job.id, at: time.microsecondsSinceEpoch)
        guard let next = trigger.next(after: time, notBefore: job.coalesces ? now + 1 : .min, chance: chance),
            next.microsecondsSinceEpoch > time.microsecondsSinceEpoch
        else { return nil }
        let period = next.microsecondsSinceEpoch - time.microsecondsSinceEpoch
        guard !job.coalesces, (now - next.microsecondsSinceEpoch) / period > Self.maximumMissed else { return next }
        // Only the last `maximumMissed` missed runs are caught up. The real server hangs on years of missed runs.
        return trigger.next(after: time, notBefore: now - period * Self.maximumMissed, chance: chance)
    }

    private static let maximumMissed: Int64 = 10_000

    // MARK: Storing results

    func ended(_ run: Run<Job>, _ outcome: Outcome, next: Instant?) throws {}

    func planned(_ next: Instant, after run: Run<Job>) throws {
        let exact = run.job.next.flatMap { self.next(after: $0, of: run.job, now: now) }
        try db.run("UPDATE flask_jobs SET next_run = ? WHERE number = ?", [exact.map { "\($0)" }, run.jobID])
    }

    /// A job without a further run is deleted.
    func retire(_ run: Run<Job>) throws { try FlaskPlanner(api: api, db: db).remove(run.jobID) }

    func close() throws {}
}
