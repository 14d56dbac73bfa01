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
        var timezone: String
        var start: Instant?
        var end: Instant?
        var retryMax: Int64
        let isActive: Bool
        var executorID: Int64?
        /// The type is nil if the job has no executor, or if its executor counts as deleted.
        var executorType: ExecutorType?
        let aggregates: Bool
        /// The startDate that the job shows. It is read only if `RunRules.logsStartDate` is set.
        var shownStart: String?

        var hasDeletedExecutor: Bool { executorID != nil && executorType == nil }

        /// The number of calls that the real server logs as one attempt.
        func callsPerAttempt(retryMax: Int64) -> Int64 { executorType == .webhookURL ? retryMax + 1 : 1 }
    }

    let api: Scheduler0
    let db: Database
    let rules: RunRules
    let attempts: Attempts
    var ledger: QuotaLedger
    /// The jobs that leave the queue with the attempt that has just ended.
    var dropped: Set<Int64> = []

    init(api: Scheduler0, db: Database) {
        self.api = api
        self.db = db
        rules = RunRules(api)
        attempts = Attempts(db: db)
        ledger = QuotaLedger(Quota(api: api, db: db), stopsAtZero: !rules.chargesAfterAttempt)
    }

    // MARK: Reading

    private enum Column: Int, SelectedColumn {
        case accountID, projectID, spec, timezone, startDate, endDate, retryMax, isActive, executorID
        case executorType, aggregates, startText, dateCreated

        var sql: String {
            switch self {
            case .accountID: "jobs.account_id"
            case .isActive: "jobs.status = 'active' AND jobs.date_deleted IS NULL"
            case .dateCreated: "jobs.date_created"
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

    private func run(_ row: Row) -> Run<Job> {
        let columns = row.job(Column.self)
        let retryMax = Self.limited(retryMax: columns[.retryMax])
        var job = Job(
            accountID: columns[.accountID], projectID: columns[.projectID], spec: columns[.spec],
            timezone: columns[.timezone],
            start: columns[.startDate], end: columns[.endDate], retryMax: retryMax, isActive: columns[.isActive],
            executorID: columns[.executorID],
            executorType: (columns[.executorType] as String?).flatMap(ExecutorType.init(rawValue:)),
            aggregates: columns[.aggregates])
        if rules.logsStartDate {
            job.shownStart = shownStart(of: job, text: columns[.startText], created: columns[.dateCreated])
        }
        return Run(row, job: job)
    }

    /// The startDate in an outcome's row, which has the offset of the job's zone. Observed: observed 9 (F1, F10).
    private func shownStart(of job: Job, text: String?, created: Instant) -> String {
        let zone = timetable(of: job).zone
        let start = text.flatMap(WrittenDate.init) ?? job.start.map { WrittenDate($0, in: zone) }
        return (start?.converted(to: zone) ?? WrittenDate(created, in: zone)).text
    }

    /// Quirks let a job have any retryMax. The largest number of retries, 5 s apart, takes 340 years.
    private static func limited(retryMax: Int64) -> Int64 { min(max(0, retryMax), Int64(Int32.max)) }

    /// Gives a run in progress the values that its attempt began with.
    private func resumed(_ run: Run<Job>) throws -> Run<Job> {
        guard rules.storesAttempts, run.hasBegun else { return run }
        try attempts.load(run)
        guard let old = attempts.current(run)?.job else { return run }
        var run = run
        if rules.keepsRequest, rules.logsStartDate {
            var job = run.job
            job.timezone = old.timezone
            job.start = old.startDate
            run.job.shownStart = shownStart(of: job, text: old.startText, created: old.dateCreated)
        }
        if rules.keepsRequest { run.job.retryMax = Self.limited(retryMax: old.retryMax) }
        if rules.keepsRequest, let executor = old.executorID, executor != run.job.executorID {
            run.job.executorID = executor
            run.job.executorType = try findExecutor(executor, of: run)?.type
        }
        if rules.rewritesFinishedJob {
            run.job.timezone = old.timezone
            run.job.start = old.startDate
            run.job.end = old.endDate
        }
        return run
    }

    func due(at instant: Instant, before sequence: Int64, limit: Int) throws -> [Run<Job>] {
        let runs = try selection.due(at: instant, before: sequence, limit: limit, db, run)
        return rules.storesAttempts ? try runs.map(resumed) : runs
    }

    func find(_ job: Int64) throws -> Run<Job>? { try selection.find(job, db, run).map(resumed) }

    private func findExecutor(_ id: Int64, of run: Run<Job>) throws -> StoredExecutor? {
        try StoredExecutor.find(
            id, account: run.job.accountID, in: db, evenDeleted: api.quirks.contains(.deletedExecutorsWork))
    }

    /// The run's attempt, if its calls ignore later changes.
    func keptAttempt(of run: Run<Job>) -> Attempts.Entry? { rules.keepsRequest ? attempts.current(run) : nil }

    func job(of run: Run<Job>) throws -> StoredJob? {
        try keptAttempt(of: run)?.job ?? StoredJob.find(run.jobID, in: db, evenDeleted: true)
    }

    func planned(until limit: Instant) throws -> [Run<Job>] {
        // Under `idle-jobs-stay-idle` a paused job is still in the queue, but will not run.
        try selection.planned(until: limit, db, run).filter(\.job.isActive)
    }

    // MARK: Deciding

    /// Counts the run against the account's quota. A local executor's runs are counted when it reports them.
    func begins(_ run: Run<Job>) throws -> Bool {
        // Under `idle-jobs-stay-idle` a paused job stays in the queue, and leaves it only now that it is due.
        guard run.job.isActive || run.isManual else {
            try Planner(api: api, db: db).unplan(job: run.jobID)
            return false
        }
        if rules.chargesAfterAttempt, !run.isManual { return true }
        guard !ledger.exhausted.contains(run.job.accountID) else { return false }
        return try run.job.executorType == .local || ledger.take(account: run.job.accountID)
    }

    func goesOn(_ run: Run<Job>) -> Bool {
        guard run.job.isActive || keptAttempt(of: run) != nil, !dropped.contains(run.jobID) else { return false }
        return rules.chargesAfterAttempt || !ledger.exhausted.contains(run.job.accountID)
    }

    /// Whether the job's runs fail only in the mock, so that the real server has no retries to warn of.
    func failsOnlyInMock(_ job: Job) -> Bool { job.hasDeletedExecutor && api.expects(.deletedExecutorsWork) }

    func hasEnded(_ job: Job) -> Bool { job.end.map { $0 <= api.engine.clock.now } ?? false }

    func attempt(_ run: Run<Job>) throws -> Attempt {
        let call = try call(run)
        guard rules.storesAttempts, !run.isManual, run.job.executorType != .local else { return call }
        switch (call, attempts.current(run)) {
        // The later calls of an attempt have the jobs of the first. Negative numbers are no executor's.
        case (.calls, let current?): return .calls(shared: current.sharedWith.map(-))
        case (.ends(.success, after: .zero), _), (_, .some): break
        case (_, nil): try attempts.begin(run)
        }
        return call
    }

    func willShare(_ runs: inout [Run<Job>]) throws {
        if api.meets(.tiesByAscendingId) { runs.sort { $0.jobID < $1.jobID } }
        if rules.storesAttempts { try attempts.share(runs) }
    }

    /// A scripted outcome replaces the webhook. Without one, a webhook is sent only for a webhook executor with live
    /// deliveries, and other runs succeed at once. The run fails if its executor was deleted.
    private func call(_ run: Run<Job>) throws -> Attempt {
        guard let executor = run.job.executorID else { return .ends(.success, after: .zero) }
        guard let type = run.job.executorType else {
            api.meets(
                .deletedExecutorsWork, "the real server still runs the jobs of deleted executor \(executor)")
            return fail(run, because: "executor \(executor) was deleted")
        }
        if type == .local { return try attempt(run, onLocalExecutor: executor) }
        if case .outcome(let outcome, let delay)? = try OutcomeScript.take(executor, of: api, db) {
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
        if isHeld || api.meets(.noLeases, message) { return .handedOver }
        return fail(run, because: Leases.failureReason(executor: executor))
    }

    /// A report can come before its run, for example if a fault has postponed the run but the worker was on time.
    private func reportedOutcome(of run: Run<Job>) -> Outcome? {
        guard let reported = run.lastRun else { return nil }
        return reported >= run.runAt && reported <= run.attemptAt ? run.lastOutcome : nil
    }

    private func fail(_ run: Run<Job>, because reason: String, after delay: Span = .zero) -> Attempt {
        api.shared.failedRuns.add(job: .int(run.jobID), because: reason, at: run.attemptAt)
        return .ends(.failure, after: delay)
    }

    func delivery(_ id: Delivery.ID, of runs: [Run<Job>]) throws -> Delivery {
        guard let executor = runs[0].job.executorID,
            var stored = try findExecutor(executor, of: runs[0])
        else { throw Problem.executorUnknown(runs[0].job.executorID ?? 0) }
        if stored.deletedBy != nil { api.meets(.deletedExecutorsWork) }
        if let kept = keptAttempt(of: runs[0]) {
            stored.webhookURL = kept.webhookURL
            stored.webhookMethod = kept.webhookMethod
            stored.webhookSecret = kept.webhookSecret
        }
        let previous = try runs.map(ManualRuns(api: api, db: db).previous)
        let body = Payload.body(of: try zip(runs, previous).map(payload))
        return WebhookCall(executor: stored, api: api).delivery(id: id, body: body)
    }

    private func payload(of run: Run<Job>, after previous: ManualRuns.Previous) throws -> JSON {
        guard let job = try job(of: run) else { return .null }
        let hasFailed = rules.retriesAttempts && attempts.current(run)?.earlierAttempts ?? 0 > 0
        return Payload(quirks: api.quirks).single(
            job: job.json(api.quirks), lastRun: previous.at, as: previous.at.map(job.text(ofRun:)),
            lastOutcome: hasFailed ? .failure : previous.outcome)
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
        let dates = "\(job.start?.milliseconds ?? -1) \(job.end?.milliseconds ?? -1)"
        return "\(job.spec) \(job.timezone) \(dates) \(job.executorType == .local)"
    }

    /// A local executor computes its own times, so the real server's rules do not apply to them.
    func following(_ run: Instant, of job: Job, now: Instant) -> Instant? {
        timetable(of: job).following(run, now: now, job.executorType == .local ? RunRules() : rules)
    }

    func timetable(of job: Job) -> Timetable {
        api.timetables.timetable(spec: job.spec, timezone: job.timezone, start: job.start, end: job.end)
    }
}
