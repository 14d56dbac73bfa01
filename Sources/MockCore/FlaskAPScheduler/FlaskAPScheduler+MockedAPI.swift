import CivilTime
import OpenAPIContract
import WireJSON

extension FlaskAPScheduler: MockedAPI {
    static let title = "Flask-APScheduler"
    static let pathPrefix = "/scheduler"
    static let hasMovablePrefix = true
    static let allowsUnusedBodies = true
    static let jobIDPrefix = FlaskRuns.prefix
    static let wrapsResults = false
    static var contract: OpenAPIDocument { get throws { try document.get() } }
    static var documentBytes: [UInt8] { Embedded.flask }

    static func parse(_ body: [UInt8]) throws(JSONError) -> JSON { try PythonJSON.parse(body) }

    var name: APIName { .flaskAPScheduler }

    func errorResponse(_ message: String, status: Int) -> HTTPResponse {
        .flask(["error_message": .string(message)], status: status)
    }

    func clockChanged(from before: Instant, _ db: Database) throws {
        if engine.clock.latest < before { try FlaskPlanner(api: self, db: db).planAgain(setBackFrom: before) }
    }

    // MARK: Jobs

    var jobSource: Int64 { FlaskRuns.number }

    func jobNumber(_ id: JSON, _ db: Database) throws -> Int64? {
        guard let name = id.stringValue, name.hasPrefix(FlaskRuns.prefix) else { return nil }
        return try FlaskPlanner(api: self, db: db).find(String(name.dropFirst(FlaskRuns.prefix.count)))?.number
    }

    func controlID(ofJobNamed name: String, _ db: Database) throws -> String? {
        try FlaskPlanner(api: self, db: db).find(name).map { FlaskRuns.prefix + $0.id }
    }

    func listJobs(limit: Int64, _ db: Database) throws -> (total: Int64, jobs: [JobSummary]) {
        let jobs = try FlaskPlanner(api: self, db: db).jobs()
        let calls = try lastCalls(db)
        return (Int64(jobs.count), try jobs.prefix(Int(limit)).map { try summary($0, lastCall: calls[$0.id], db) })
    }

    func summaries(of jobs: [Int64], _ db: Database) throws -> [JobSummary] {
        let calls = jobs.isEmpty ? [:] : try lastCalls(db)
        return try jobs.compactMap { try FlaskJob.find(number: $0, db) }.map {
            try summary($0, lastCall: calls[$0.id], db)
        }
    }

    func start(of job: Int64, _ db: Database) throws -> Instant? {
        let trigger = try FlaskJob.find(number: job, db).flatMap { try? JSON.parse($0.trigger) }
        return (trigger?["run_date"] ?? trigger?["start_date"])?.stringValue.flatMap { Instant(text: $0, in: .utc) }
    }

    private func summary(_ job: FlaskJob, lastCall: PastRun?, _ db: Database) throws -> JobSummary {
        let trigger = (try? JSON.parse(job.trigger)) ?? .null
        let reason = try FlaskRuns(api: self, db: db).reason(job.number)
        let schedule = try Schedules(engine: engine, db: db, source: jobSource).find(job: job.number)
        return JobSummary(
            id: .string(FlaskRuns.prefix + job.id), data: job.name, spec: job.function,
            words: SpecWords.phrase(trigger: trigger), timezone: trigger["timezone"]?.stringValue ?? "UTC",
            isActive: reason != "inactive", next: schedule?.dueAt, reason: reason, last: lastCall ?? schedule?.last,
            details: job.details, blockedBy: try obstacle(to: job, db))
    }

    /// Why a job that is not paused itself does not run.
    private func obstacle(to job: FlaskJob, _ db: Database) throws -> String? {
        if state != .running, job.nextRun != nil || job.state == .pending {
            return "the scheduler is \(state.rawValue)"
        }
        let isHeld = try !settings.hasExecutor(job.executor) && isMissingFromAgenda(job, db)
        return isHeld ? "its executor is not configured" : nil
    }

    /// Pauses or resumes the job. Resuming a job that has no further run removes it.
    func changeJob(_ job: Int64, _ change: ControlValues, _ db: Database) throws -> JobSummary? {
        guard let id = try FlaskRuns(api: self, db: db).id(of: job) else { return nil }
        guard let status = change.text("status"), change.json.objectValue?.count == 1 else {
            throw ControlError.body(
                "only the status of \(FlaskRuns.prefix)\(id) can be changed here",
                hint: "use PATCH /scheduler/jobs/{id}")
        }
        let request = FlaskRequest(api: self, db: db, id: id, body: .none)
        _ = try status == "active" ? FlaskJobs.resume(request) : FlaskJobs.pause(request)
        return try summaries(of: [job], db).first
    }

    func deleteJob(_ job: Int64, _ db: Database) throws { try FlaskPlanner(api: self, db: db).remove(job) }

    func nextRuns(of job: Int64, count: Int, _ db: Database) throws -> (reason: String?, runs: [Instant]) {
        let source = FlaskRuns(api: self, db: db)
        let reason = try source.reason(job)
        return (reason, reason == nil ? try source.instants(of: job, count: count) : [])
    }

    /// Any job may be run.
    func checkManualRun(of job: Int64, _ db: Database) {}

    func failureReason(of job: Int64, _ db: Database) throws -> String {
        try FlaskJob.find(number: job, db).flatMap { behaviours[$0.function]?.failure } ?? "its function failed"
    }

    func stateNotices(_ db: Database) throws -> [String] {
        try [schedulerNotice].compactMap(\.self) + missingExecutorNotices(db)
    }

    private var schedulerNotice: String? {
        guard state != .running else { return nil }
        let action = state == .paused ? "resume" : "start"
        return "the Flask-APScheduler scheduler is \(state.rawValue): its jobs do not run until "
            + "POST \(settings.prefix)/\(action)"
    }

    func unsentWebhookNotices(_ db: Database) throws -> [String] {
        let calls = try callCounts(db).map {
            "\($0.function) was called \($0.count == 1 ? "once" : "\($0.count) times")"
        }
        guard shared.forwarding != nil, try !calls.isEmpty || db.count("SELECT COUNT(*) FROM flask_jobs") > 0 else {
            return calls
        }
        let advice =
            "Flask-APScheduler jobs send no webhooks, so the handler is not called for them; "
            + "function_calls (GET /__admin/functions) lists their calls"
        return [advice] + calls
    }

    func history(
        from: Instant, to: Instant, evenDeleted: Bool, needed: Set<String>?, _ db: Database
    ) throws -> [JobHistory] {
        var calls: [String: ArraySlice<PastRun>] = [:]
        _ = try db.all("SELECT job_id, at, failed FROM flask_calls WHERE at BETWEEN ? AND ? ORDER BY at", [from, to]) {
            calls[$0[0], default: []].append(PastRun(at: $0[1], succeeded: !($0[2] as Bool), attempts: 1))
        }
        let ids = try db.all("SELECT DISTINCT id FROM flask_jobs ORDER BY id") { $0[0] as String }
        let deleted = evenDeleted ? Set(calls.keys).subtracting(ids).sorted() : []
        return (ids + deleted).map { (job: .string(FlaskRuns.prefix + $0), runs: calls[$0] ?? []) }
    }

    func timeZones(_ db: Database) throws -> [String] {
        let triggers = try db.all("SELECT DISTINCT trigger FROM flask_jobs") { try JSON.parse($0[0] as String) }
        return triggers.compactMap { $0["timezone"]?.stringValue }
    }
}

extension FlaskJob {
    /// The details of this job that the terminal and the web UI display.
    fileprivate var details: JSONObject {
        func text(_ json: JSON) -> JSON {
            .string(String(decoding: json.serialized(escapingHTML: false), as: UTF8.self))
        }
        var details: JSONObject = ["Function": .string(function)]
        if args.isTruthy { details["Args"] = text(args) }
        if kwargs.isTruthy { details["Kwargs"] = text(kwargs) }
        var options = [
            "misfire_grace_time \(misfireGraceTime.text)", "max_instances \(maxInstances.text)",
            "coalesce \(coalesces)",
        ]
        if jobStore != FlaskSettings.defaultAlias { options.append("jobstore \(jobStore)") }
        if executor != FlaskSettings.defaultAlias { options.append("executor \(executor)") }
        details["Options"] = .string(options.joined(separator: ", "))
        return details
    }
}
