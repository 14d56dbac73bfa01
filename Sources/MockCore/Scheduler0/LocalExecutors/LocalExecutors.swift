import CivilTime
import Scheduler0API
import WireJSON

/// `/local-executors`.
/// Documented: README, Managing Local Executors, and product decisions, Local executors (a pull renews the lease, is
/// logged, and returns active jobs only). Read in source: server-behaviour 8.
enum LocalExecutors {
    static let handlers: [String: Handler] = [
        "registerLocalExecutor": register, "pullLocalExecutorJobs": pull, "reportLocalExecutions": report,
    ]

    private static func register(_ request: Request) throws -> HTTPResponse {
        let fields = try request.fields("LocalExecutor", emptySecond: "body is nil")
        var body = try ExecutorBody(withoutIgnored(fields, request.api))
        (body.description, body.tags) = ("", [])
        if body.name.isEmpty { throw Problem.fieldRequired("name") }
        if body.command.isEmpty { throw Problem.fieldRequired("command") }
        guard let createdBy = try fields.text("createdBy") else { throw Problem.fieldRequired("createdBy") }
        try body.trim(request.api)
        let id = try Executors.insert(body, type: .local, createdBy: createdBy, request)
        return .success(["id": .int(id)], status: 201)
    }

    /// A registration ignores `description` and `tags`; only PUT /executors/{id} sets them. The real server does not
    /// even check their types. Observed: observed 9 (F7).
    private static func withoutIgnored(_ fields: Fields, _ api: Scheduler0) throws -> Fields {
        let message = "the real server ignores the description and the tags of a registration, whatever their type"
        guard (try? (fields.string("description"), fields.strings("tags"))) == nil,
            api.meets(.strictJobDecoding, message)
        else { return fields }
        let used = fields.object.filter { !["description", "tags"].contains($0.key.lowercased()) }
        return try Fields(.object(JSONObject(used)), structName: fields.structName)
    }

    // MARK: Pull

    /// This GET renews the lease and logs the pull, so it needs a transaction of its own.
    private static func pull(_ request: Request) throws -> HTTPResponse {
        let executor = try find(request)
        let jobs = try jobs(of: executor.id, request)
        try request.api.engine.transaction(request.db) {
            try Leases.renew(executor: executor.id, jobs: jobs.count, request)
            try request.api.countWrite(request.db)
        }
        return .success(
            .array(jobs.map { $0.json(request.api.quirks, startDateIfUnset: $0.dateCreated) }))
    }

    /// The executor's active jobs that have not ended.
    /// A one-time job is active until a run in state 1 or 2 is reported.
    private static func jobs(of executor: Int64, _ request: Request) throws -> [StoredJob] {
        try ListIndex.jobs(by: "executor_id").make(request)
        let ofExecutor = "executor_id = ? AND account_id = ? AND date_deleted IS NULL"
        func jobs(_ condition: String) throws -> [StoredJob] {
            try request.db.all(
                """
                SELECT \(StoredJob.columns) FROM \(StoredJob.tables)
                WHERE \(ofExecutor) AND \(condition) ORDER BY jobs.id
                """, [executor, request.accountID, request.now], StoredJob.init)
        }
        let active = try jobs("status = 'active' AND (end_date IS NULL OR end_date >= ?)")
        let total = try request.db.count(
            "SELECT COUNT(*) FROM jobs WHERE \(ofExecutor)", [executor, request.accountID])
        guard total > active.count else { return active }
        let api = request.api
        if api.quirks.contains(.pullListsInactiveJobs) {
            api.meets(.pullListsInactiveJobs, "the real server also lists inactive and ended jobs")
            return try jobs("? IS NOT NULL")
        }
        let inactive = try api.quirkState.reportedJobs.isEmpty ? [] : jobs("status <> 'active' AND ? IS NOT NULL")
        // Skipping inactive jobs does not help with these, because they are active on the real server.
        let reported = inactive.filter { api.quirkState.reportedJobs.contains($0.id) }
        if let job = reported.first {
            _ = api.advising(Quirk.reportedJobsStayActive.facts.instead) {
                api.meets(.pullListsInactiveJobs, "the real server lists the reported job \(job.id) again, as active")
            }
        }
        if case let others = Int(total) - active.count - reported.count, others > 0 {
            let noun = others == 1 ? "job" : "jobs"
            api.meets(.pullListsInactiveJobs, "the real server also lists \(others) inactive or ended \(noun)")
        }
        return active
    }

    private static func find(_ request: Request) throws -> StoredExecutor {
        let id = try request.pathID()
        let still = "the real server still serves the deleted executor"
        guard let executor = try StoredExecutor.find(id, request, evenDeleted: still) else {
            throw Problem.localExecutorUnknown
        }
        guard executor.type == .local else { throw Problem.notALocalExecutor }
        return executor
    }

    // MARK: Report

    /// Rows without a jobId or a uniqueId are skipped, and duplicates are accepted.
    private static func report(_ request: Request) throws -> HTTPResponse {
        let json = try request.json(emptySecond: "body is nil")
        guard case .array(let elements) = json.isNull ? .array([]) : json else {
            throw Problem.wrongType(found: json.goKind, goType: "[]models.LocalExecutionReport", field: "")
        }
        let executor = try find(request)
        let rows = try elements.enumerated()
            .map { try LocalExecutionReport($0.element, at: "/\($0.offset)", request.api) }
        request.api.workerNotices.note(rows, from: executor.id)
        let reports = rows.filter(\.isComplete)
        for report in reports {
            try log(report, request)
            try apply(report, from: executor.id, request)
        }
        let runs = Int64(reports.count { $0.state != ExecutionState.scheduled.rawValue })
        // A report never deactivates jobs, even if it uses up the quota. Read in source: server-behaviour 8, Quota.
        try Quota(api: request.api, db: request.db).take(runs, account: request.accountID)
        return .success(["committed": .int(Int64(reports.count))])
    }

    private static func log(_ report: LocalExecutionReport, _ request: Request) throws {
        let project = try request.db.first(
            "SELECT project_id FROM jobs WHERE id = ? AND account_id = ?", [report.jobID, request.accountID]
        ) { $0[0] as Int64 }
        try request.db.run(
            """
            INSERT INTO executions (id, account_id, job_id, project_id, state, version, queue_version, last_execution,
                next_execution, unique_id, date_created, last_text, next_text)
            VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)
            """,
            [
                request.api.engine.newID(in: "executions", request.db), request.accountID, report.jobID, project ?? 0,
                report.state, report.executionVersion,
                report.jobQueueVersion, report.lastExecution, report.nextExecution, report.uniqueID, request.now,
                report.lastText, report.nextText,
            ])
    }

    /// A row for another executor's job is only logged. Read in source: server-behaviour 8, Report effects.
    private static func apply(_ report: LocalExecutionReport, from executor: Int64, _ request: Request) throws {
        guard let outcome = Outcome(rawValue: report.state),
            let job = try StoredJob.find(report.jobID, account: request.accountID, in: request.db)
        else { return }
        try CrashWarnings(api: request.api, db: request.db).report(report, of: job, from: executor)
        guard job.executorID == executor else { return }
        try ReportedResult(report: report, outcome: outcome, job: job, request: request).apply()
    }
}
