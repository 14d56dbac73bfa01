import CivilTime
import OpenAPIContract
import Scheduler0API
import WireJSON

/// Scheduler0's jobs as the control API reads and changes them.
extension Scheduler0 {
    var jobSource: Int64 { JobRuns.number }

    func jobNumber(_ id: JSON, _ db: Database) throws -> Int64? {
        try id.intValue.flatMap { try StoredJob.find($0, in: db)?.id }
    }

    func listJobs(limit: Int64, _ db: Database) throws -> (total: Int64, jobs: [JobSummary]) {
        try pastRuns.readNews(db, options)
        let jobs = try db.all(
            "SELECT \(StoredJob.columns) FROM \(StoredJob.tables) WHERE date_deleted IS NULL ORDER BY jobs.id LIMIT ?",
            [limit], StoredJob.init)
        let total = try db.count("SELECT COUNT(*) FROM jobs WHERE date_deleted IS NULL")
        return (total, try jobs.map { try summary($0, db) })
    }

    func summaries(of jobs: [Int64], _ db: Database) throws -> [JobSummary] {
        if !jobs.isEmpty { try pastRuns.readNews(db, options) }
        return try jobs.compactMap { try StoredJob.find($0, in: db) }.map { try summary($0, db) }
    }

    func start(of job: Int64, _ db: Database) throws -> Instant? { try StoredJob.find(job, in: db)?.startDate }

    private func summary(_ job: StoredJob, _ db: Database) throws -> JobSummary {
        let schedule = try Schedules(engine: engine, db: db, source: jobSource).find(job: job.id)
        let executor = try db.first("SELECT name, type FROM executors WHERE id = ?", [job.executorID]) {
            (name: $0[0] as String, type: $0[1] as String)
        }
        // Under `idle-jobs-stay-idle` a paused job is still in the queue, but will not run.
        let next = job.status == .active || schedule?.hasBegun == true ? schedule?.dueAt : nil
        let isPlanned = next != nil && executor?.type != ExecutorType.local.rawValue
        return JobSummary(
            id: .int(job.id), data: job.data, spec: job.spec,
            words: SpecWords.phrase(job.spec, secondsFirst: quirks.contains(.cronSecondsFirst)),
            timezone: job.timezone, isActive: job.status == .active, next: next,
            reason: isPlanned ? nil : try JobOutlook(job: job, api: self, db: db).reason(),
            last: pastRuns.jobs[job.id]?.last ?? schedule?.last, startDate: job.startDate, endDate: job.endDate,
            retryMax: job.retryMax, projectID: job.projectID, executorID: job.executorID, executor: executor?.name,
            schedule: schedule, blockedBy: isPlanned ? nil : obstacle(to: job))
    }

    private func obstacle(to job: StoredJob) -> String? {
        guard job.status == .active, mustHold(job) else { return nil }
        let needsQuirks = RereadSpecs.needsOtherQuirks(job.spec, than: quirks)
        return needsQuirks ? "its spec needs another --profile or quirk" : "its spec is invalid"
    }

    /// Creates a job, by default in the world's first project and with its first executor.
    func createJob(_ body: ControlValues, _ db: Database) throws -> JobSummary {
        let project = try db.first(
            "SELECT id, account_id FROM projects WHERE date_deleted IS NULL AND id = COALESCE(?, id) ORDER BY id LIMIT 1",
            [body.number("projectId")]
        ) { (id: $0[0] as Int64, account: $0[1] as Int64) }
        guard let project else { throw Self.missing("project", body.number("projectId")) }
        let executor = try db.first(
            """
            SELECT id FROM executors WHERE date_deleted IS NULL AND account_id = ? AND id = COALESCE(?, id)
            ORDER BY id LIMIT 1
            """, [project.account, body.number("executorId")]
        ) { $0[0] as Int64 }
        if executor == nil, let wanted = body.number("executorId") { throw Self.missing("executor", wanted) }
        var job = try JobBody(body.json)
        job.projectID = project.id
        job.executorID = executor
        job.createdBy = job.createdBy ?? "page"
        let values = try JobRules(api: self, account: project.account, db).check(new: job)
        let made = try Jobs.insert(values, account: project.account, api: self, db: db)
        try countWrite(db)
        return try summary(made, db)
    }

    private static func missing(_ kind: String, _ id: Int64?) -> ControlError {
        let hint = "GET /api/v1/\(kind)s lists them; \(kind)Id defaults to the world's first"
        guard let id else {
            return ControlError(
                status: 409, error: "this world has no \(kind)", hint: "create one: POST /api/v1/\(kind)s")
        }
        return .missing("\(kind) \(id)", hint: hint)
    }

    /// Runs `PUT /jobs/{id}` as the operator.
    func changeJob(_ id: Int64, _ change: ControlValues, _ db: Database) throws -> JobSummary? {
        guard let job = try StoredJob.find(id, in: db) else { return nil }
        var body = change.json.objectValue ?? [:]
        body["modifiedBy"] = body["modifiedBy"] ?? "page"
        // The API requires `projectId`, but the control API lets the caller omit it.
        body["projectId"] = body["projectId"] ?? .int(job.projectID)
        do { try runAsOperator("updateJob", on: job, body: body, db) } catch let problem as Problem {
            // The API validates the stored values too. Pausing and resuming must work whatever they are.
            guard change.json.objectValue?.count == 1, let status = change.text("status").flatMap(JobStatus.init)
            else { throw problem }
            try db.run("UPDATE jobs SET status = ? WHERE id = ?", [status.rawValue, id])
            try Planner(api: self, db: db).planChanged(job: id, throughAPI: false)
            try QuotaStops(api: self, db: db).forget(job: id)
        }
        try countWrite(db)
        return try summaries(of: [id], db).first
    }

    /// Runs `DELETE /jobs/{id}` as the operator.
    func deleteJob(_ id: Int64, _ db: Database) throws {
        guard let job = try StoredJob.find(id, in: db) else { return }
        try runAsOperator("deleteJob", on: job, body: ["deletedBy": "page"], db)
        try countWrite(db)
    }

    private func runAsOperator(_ operationID: String, on job: StoredJob, body: JSONObject, _ db: Database) throws {
        guard let route = document.routes.byID[operationID] else {
            throw ControlError(
                status: 409, error: "the API's document has no operation \(operationID)", hint: "the job is unchanged")
        }
        let request = Request(
            call: HTTPRequest(method: route.operation.method, path: "/api/v1/jobs/\(job.id)"),
            operation: route.operation, parameters: ["id": "\(job.id)"], caller: .operator,
            account: AccountContext(id: job.accountID, apiLevel: nil), now: engine.clock.now,
            db: db, api: self, body: .success(.object(body)),
            isSubjectToFaults: false)
        _ = try route.handler(request)
    }

    func nextRuns(of id: Int64, count: Int, _ db: Database) throws -> (reason: String?, runs: [Instant]) {
        guard let job = try StoredJob.find(id, in: db) else { return (nil, []) }
        let outlook = JobOutlook(job: job, api: self, db: db)
        let reason = try outlook.reason()
        return (reason, reason == nil ? try outlook.instants(count: count) : [])
    }

    func checkManualRun(of id: Int64, _ db: Database) throws {
        guard let job = try JobRuns(api: self, db: db).find(id)?.job, job.executorType == .local else { return }
        throw ControlError(
            status: 409, error: "job \(id) belongs to a local executor, which pulls and runs its own jobs",
            hint: "GET /api/v1/local-executors/\(job.executorID ?? 0)/jobs pulls them")
    }

    func failureReason(of job: Int64, _ db: Database) throws -> String {
        let hasExecutor = try JobRuns(api: self, db: db).find(job)?.job.executorType != nil
        return hasExecutor ? "it is scripted to fail" : "its executor was deleted"
    }

    func history(
        from: Instant, to: Instant, evenDeleted: Bool, needed: Set<String>?, _ db: Database
    ) throws -> [JobHistory] {
        try pastRuns.readNews(db, options)
        let ids = needed?.compactMap { Int64($0) } ?? [.min, .max]
        let query = "SELECT id FROM jobs WHERE (date_deleted IS NULL OR ?) AND id BETWEEN ? AND ? ORDER BY id"
        return try db.all(query, [evenDeleted, ids.min(), ids.max()]) {
            (job: .int($0[0]), runs: pastRuns.runs(of: $0[0], from: from, to: to))
        }
    }

    /// Throws if the current settings make the spec of a job invalid, unless the job was already held.
    func checkSpecs(formerQuirks: Set<Quirk>, _ db: Database) throws {
        let specs = try db.all("SELECT id, spec FROM jobs WHERE date_deleted IS NULL AND spec <> '' GROUP BY spec") {
            (id: $0[0] as Int64, spec: $0[1] as String)
        }
        for (id, spec) in specs where timetables.spec(spec) == nil {
            if (try? formerQuirks.storedCronSpec(spec)) == nil { continue }
            throw ControlError(
                status: 409, error: "job \(id) has the spec \"\(spec)\", which is invalid under these settings",
                hint: "change the settings first, or delete the job")
        }
    }

    func timeZones(_ db: Database) throws -> [String] {
        try db.all("SELECT DISTINCT timezone FROM jobs WHERE date_deleted IS NULL") { $0[0] as String }
    }
}
