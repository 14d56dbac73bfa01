import CivilTime
import Scheduler0API
import WireJSON

/// The `JobSource` for Scheduler0's jobs. It applies the quota and retry rules, and writes the execution log.
final class JobRuns: JobSource {
    static let number: Int64 = 0
    static let maximumRunsPerSecond: Int64 = 1

    /// The fields of a job and its executor that are needed to run the job.
    struct Job {
        let accountID: Int64
        let projectID: Int64
        let spec: String
        let timezone: String
        let start: Instant?
        let end: Instant?
        let retryMax: Int64
        let isActive: Bool
        let executorID: Int64?
        /// The type is nil if the job has no executor, or if its executor counts as deleted.
        let executorType: ExecutorType?
        let aggregates: Bool
    }

    private let api: Scheduler0
    private let db: Database
    private var ledger: QuotaLedger

    init(api: Scheduler0, db: Database) {
        self.api = api
        self.db = db
        ledger = QuotaLedger(Quota(api: api, db: db))
    }

    // MARK: Reading

    private enum Column: Int, SelectedColumn {
        case accountID, projectID, spec, timezone, startDate, endDate, retryMax, isActive, executorID
        case executorType, aggregates

        var sql: String {
            switch self {
            case .accountID: "jobs.account_id"
            case .isActive: "jobs.status = 'active' AND jobs.date_deleted IS NULL"
            case .executorType: "executors.type"
            case .aggregates: "COALESCE(payload_aggregation, 0)"
            default: sqlName
            }
        }
    }

    private static let selection = selection("AND executors.date_deleted IS NULL")
    private static let selectionWithDeleted = selection("")

    private static func selection(_ executors: String) -> RunQuery {
        RunQuery(
            source: number,
            columns: Column.list,
            joins: "JOIN jobs ON jobs.id = job_id LEFT JOIN executors ON executors.id = executor_id \(executors)")
    }

    private var selection: RunQuery {
        api.quirks.contains(.deletedExecutorsWork) ? Self.selectionWithDeleted : Self.selection
    }

    private static func run(_ row: Row) -> Run<Job> {
        let columns = row.job(Column.self)
        // Jobs of the System account may have any retryMax. This many retries, 5 s apart, take 340 years.
        let retryMax = min(max(0, columns[.retryMax] as Int64), Int64(Int32.max))
        let job = Job(
            accountID: columns[.accountID], projectID: columns[.projectID], spec: columns[.spec],
            timezone: columns[.timezone],
            start: columns[.startDate], end: columns[.endDate], retryMax: retryMax, isActive: columns[.isActive],
            executorID: columns[.executorID],
            executorType: (columns[.executorType] as String?).flatMap(ExecutorType.init(rawValue:)),
            aggregates: columns[.aggregates])
        return Run(row, job: job)
    }

    func due(at instant: Instant, before sequence: Int64, limit: Int) throws -> [Run<Job>] {
        try selection.due(at: instant, before: sequence, limit: limit, db, Self.run)
    }

    func find(_ job: Int64) throws -> Run<Job>? { try selection.find(job, db, Self.run) }

    func planned(until limit: Instant) throws -> [Run<Job>] {
        try selection.planned(until: limit, db, Self.run)
    }

    // MARK: Deciding

    /// Counts the run against the account's quota. A local executor's runs are counted when it reports them.
    func begins(_ run: Run<Job>) throws -> Bool {
        // Under `idle-jobs-stay-idle` a paused job stays in the queue, and leaves it only now that it is due.
        guard run.job.isActive || run.isManual else {
            try Planner(api: api, db: db).unplan(job: run.jobID)
            return false
        }
        guard !ledger.exhausted.contains(run.job.accountID) else { return false }
        return try run.job.executorType == .local || ledger.take(account: run.job.accountID)
    }

    func goesOn(_ run: Run<Job>) -> Bool { run.job.isActive && !ledger.exhausted.contains(run.job.accountID) }

    /// A failed run is retried up to retryMax times, 5 s apart. A shared delivery uses the highest retryMax of its
    /// jobs. A local executor's runs are never retried here.
    /// Documented: product decisions, Retries. Read in source: server-behaviour 6.4 (`RealRetries`).
    func pause(after run: Run<Job>, of runs: [Run<Job>]) throws -> Span? {
        guard run.job.executorType != .local else { return nil }
        let retryMax = runs.map(\.job.retryMax).max() ?? 0
        let real = RealRetries(run.job, retryMax: retryMax)
        let made = run.attempt + 1
        if api.quirks.contains(.retriesOfRetries) {
            if retryMax > 0 { api.markTriggered(.retriesOfRetries) }
            guard made < real.calls else { return nil }
            if real.isLastOfRound(made) { try chargeRetry(account: run.job.accountID) }
            return real.isLastOfRound(made) ? .zero : Self.retryPause
        }
        guard made <= retryMax else { return nil }
        // Even the first retry differs, in its time or in what is logged.
        if made == 1 { _ = api.isOnElseReport(.retriesOfRetries, real.difference(retryMax: retryMax)) }
        try chargeRetry(account: run.job.accountID)
        return Self.retryPause
    }

    private func chargeRetry(account: Int64) throws {
        if api.markTriggered(.attemptsArePaid) {
            _ = try ledger.take(account: account)
        } else {
            api.quirkState.fewerExecutions.add(1, account: account, because: .attemptsArePaid)
        }
    }

    /// Read in source: server-behaviour 6.4 (`JobExecutionRetryDelay`).
    private static let retryPause = Span.seconds(5)

    /// A scripted outcome replaces the webhook. Without one, a webhook is sent only for a webhook executor with live
    /// deliveries, and other runs succeed at once. The run fails if its executor was deleted.
    func attempt(_ run: Run<Job>) throws -> Attempt {
        guard let executor = run.job.executorID else { return .ends(.success, after: .zero) }
        guard let type = run.job.executorType else {
            _ = api.isOnElseReport(
                .deletedExecutorsWork, "the real server still runs the jobs of deleted executor \(executor)")
            return fail(run, because: "executor \(executor) was deleted")
        }
        if type == .local { return try attempt(run, onLocalExecutor: executor) }
        if api.hasScripts, case .outcome(let outcome, let delay)? = try OutcomeScript.take(executor, db) {
            if outcome == .failure { return fail(run, because: "it is scripted to fail", after: delay) }
            return .ends(outcome, after: delay)
        }
        guard type == .webhookURL, api.options.deliveries == .live else { return .ends(.success, after: .zero) }
        if Muting(api: api, db: db).mutes(run) { return .ends(.success, after: .zero) }
        return .calls(shared: run.job.aggregates ? executor : nil)
    }

    private func attempt(_ run: Run<Job>, onLocalExecutor executor: Int64) throws -> Attempt {
        if let outcome = reportedOutcome(of: run) { return .reported(outcome) }
        if api.engine.waits(for: executor) { return .handedOver }
        // Only an executor that holds a lease is assumed to be alive and to run the job.
        let isHeld = try Leases.isHeld(executor: executor, at: run.attemptAt, db)
        if !isHeld { api.workerNotices.noteMissedRun(of: executor, during: api.engine.advance) }
        let message = "the real server logs no failure for a run that no local executor pulled"
        if isHeld || api.isOnElseReport(.noLeases, message) { return .handedOver }
        return fail(run, because: "local executor \(executor) has no lease, or its lease expired")
    }

    /// A report can come before its run, for example if a fault has postponed the run but the worker was on time.
    private func reportedOutcome(of run: Run<Job>) -> Outcome? {
        guard let reported = run.lastRun, !api.options.usesOldRule(.reportsAreOnlyAdded) else { return nil }
        return reported >= run.runAt && reported <= run.attemptAt ? run.lastOutcome : nil
    }

    private func fail(_ run: Run<Job>, because reason: String, after delay: Span = .zero) -> Attempt {
        api.shared.failedRuns.add(job: .int(run.jobID), because: reason, at: run.attemptAt)
        return .ends(.failure, after: delay)
    }

    func delivery(_ id: Delivery.ID, of runs: [Run<Job>]) throws -> Delivery {
        guard let executor = runs[0].job.executorID,
            let stored = try StoredExecutor.find(
                executor, account: runs[0].job.accountID, in: db,
                evenDeleted: api.quirks.contains(.deletedExecutorsWork))
        else { throw Problem.executorUnknown(runs[0].job.executorID ?? 0) }
        if stored.deletedBy != nil { api.markTriggered(.deletedExecutorsWork) }
        let body = try Payload(api: api, db: db).body(of: runs)
        return WebhookCall(executor: stored, api: api).delivery(id: id, body: body)
    }

    /// The System account has no quota, and a local executor's runs are counted when it reports them.
    func budget(of job: Job) throws -> (any RunBudget)? {
        guard job.accountID != Accounts.systemID, job.executorType != .local else { return nil }
        return try Quota(api: api, db: db).budget(account: job.accountID)
    }

    func worker(of job: Job) -> Int64? { job.executorType == .local ? job.executorID : nil }

    func plan(of job: Job) -> JobPlan {
        let timezone = job.executorType == .webhookURL ? job.timezone : nil
        return JobPlan(spec: job.spec, executorID: job.executorID, webhookTimezone: timezone)
    }

    func reason(_ job: Int64) throws -> String? {
        try StoredJob.find(job, in: db).flatMap { try JobOutlook(job: $0, api: api, db: db).reason() }
    }

    func rhythm(of job: Job) -> String? {
        "\(job.spec) \(job.timezone) \(job.start?.milliseconds ?? -1) \(job.end?.milliseconds ?? -1)"
    }

    func following(_ run: Instant, of job: Job, now: Instant) -> Instant? {
        api.timetables.timetable(spec: job.spec, timezone: job.timezone, start: job.start, end: job.end)
            .following(run, now: now)
    }

    // MARK: Storing results

    func ended(_ run: Run<Job>, _ outcome: Outcome, next: Instant?) throws {
        // The real server logs one failure for a whole round of webhooks.
        if outcome == .failure, !run.isManual, api.quirks.contains(.retriesOfRetries),
            !RealRetries(run.job, retryMax: run.job.retryMax).isLastOfRound(run.attempt + 1)
        {
            return
        }
        // The log shows no next run for a paused job, even if the real server would leave the job in the queue.
        let isPaused = run.isManual && !run.job.isActive
        try ExecutionLog(db: db).attempted(run, outcome, next: isPaused ? nil : next)
    }

    /// A local executor's runs are logged with its reports.
    func planned(_ next: Instant, after run: Run<Job>) throws {
        guard run.job.executorType != .local else { return }
        try ExecutionLog(db: db).scheduled(
            job: run.jobID, project: run.job.projectID, account: run.job.accountID, due: next, previous: run.runAt,
            version: run.version + 1, at: api.engine.clock.now)
    }

    /// A local executor's one-time job stays active, and so can be pulled, until its run is reported.
    func retire(_ run: Run<Job>) throws {
        guard run.job.isActive, run.job.executorType != .local || !run.job.spec.isEmpty else { return }
        try Planner(api: api, db: db).setInactive(job: run.jobID)
    }

    func close() throws { try ledger.settle() }
}

/// How the real server tries a failed run again: a webhook is called retryMax + 1 times, 5 s apart, and a recurring job
/// goes through that retryMax + 1 times, without a pause. Read in source: server-behaviour 6.4.
private struct RealRetries {
    /// The number of executor calls that the real server logs as one attempt.
    let round: Int64
    /// The maximum number of executor calls in one run.
    let calls: Int64

    init(_ job: JobRuns.Job, retryMax: Int64) {
        round = job.executorType == .webhookURL ? retryMax + 1 : 1
        // No time passes between rounds, so without a limit they would block the world.
        calls = job.spec.isEmpty ? round : round * min(retryMax + 1, 1000)
    }

    func difference(retryMax: Int64) -> String {
        guard round > 1 else {
            return "the real server " + (calls == 1 ? "does not retry a one-time job" : "retries without a pause")
        }
        let log = "the real server logs a failure only after \(round) failed calls"
        return calls == round ? log : "\(log), and calls the executor up to \(calls) times, not \(retryMax + 1)"
    }

    func isLastOfRound(_ call: Int64) -> Bool { call % round == 0 }
}
