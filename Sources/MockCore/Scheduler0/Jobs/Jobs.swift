import CivilTime
import Scheduler0API
import WireJSON

/// `/jobs`. Documented: README, Managing Jobs and Job Creation Behavior. Read in source: server-behaviour 4.4.
enum Jobs {
    static let handlers: [String: Handler] = [
        "listJobs": list, "createJobs": create, "getJob": get, "updateJob": update, "deleteJob": delete,
    ]

    private static let orderColumns = [
        "id", "project_id", "spec", "date_created", "timezone", "account_id", "date_modified", "modified_by",
        "deleted_by", "executor_id", "start_date", "end_date", "retry_max",
    ]

    private static func list(_ request: Request) throws -> HTTPResponse {
        let page = try ListPage(request, plural: "jobs", columns: orderColumns, index: ListIndex.jobs(by:))
        let project = try projectFilter(request)
        if project != nil { try ListIndex.jobsOfProject.make(request) }
        var condition = project == nil ? "" : "AND project_id = ?"
        let account = try request.accountID
        var owners: [any StoredValue] = project.map { [account, $0] } ?? [account]
        var total = try request.liveCount("jobs", parent: project)
        if case let new = request.api.quirkState.unlistedJobs.take(
            account: account, wall: request.api.engine.clock.wall),
            !new.isEmpty, request.has(.newJobsAreUnlisted)
        {
            let isNew = "jobs.id IN (SELECT value FROM json_each(?))"
            owners.append(JSON.array(new.map(JSON.int)).text)
            let missing = try request.db.count(
                "SELECT COUNT(*) FROM jobs WHERE +account_id = ? AND date_deleted IS NULL \(condition) AND \(isNew)",
                SQLArguments(owners))
            if missing > 0 { request.api.meets(.newJobsAreUnlisted) }
            total -= missing
            condition += " AND NOT \(isNew)"
        }
        let found = try OtherJobs(request: request).page(
            of: .jobs, offset: page.offset, limit: page.limit, total: total
        ) { offset in
            try request.db.all(
                """
                SELECT \(StoredJob.columns) FROM \(StoredJob.tables)
                WHERE account_id = ? AND date_deleted IS NULL \(condition) \(page.clause)
                """, SQLArguments(owners + [page.limit, offset])
            ) { StoredJob($0).json(request.api.quirks) }
        }
        return page.response(total: found.total, plural: "jobs", found.rows)
    }

    private static func projectFilter(_ request: Request) throws -> Int64? {
        guard let text = request.call.query("projectId") else { return nil }
        guard let id = Int64(text) else { throw Problem.notAnInteger(text, function: "Atoi") }
        if id == 0 {
            try request.api.refuse(.zeroIsAValue, .jobProjectUnknownInFilter)
            return nil
        }
        guard try StoredProject.find(id, request) != nil else { throw Problem.jobProjectUnknownInFilter }
        return id
    }

    private static func get(_ request: Request) throws -> HTTPResponse {
        let id = try request.pathID()
        if let other = try OtherJobs(request: request).find(id) { return .success(other) }
        let still = "the real server still returns the deleted job"
        return .success(
            try find(id, request, deleted: .deletedJobsReadable, still).json(request.api.quirks))
    }

    // MARK: Create

    /// Checks the whole batch, then leaves the work to a task, which at the immediate pace is done within the request.
    /// Documented: always 202, all or nothing.
    private static func create(_ request: Request) throws -> HTTPResponse {
        let bodies = try bodies(request)
        if let place = bodies.firstIndex(where: { $0.createdBy == nil }) {
            try request.api.refuse(.jobCreatorRequired, .jobCreatorsRequired, at: "/\(place)/createdBy")
        }
        guard (1...100).contains(bodies.count) else { throw Problem.jobCount(bodies.count) }
        let rules = try JobRules(request)
        let jobs = try bodies.enumerated().map { place, body in try rules.check(new: body, at: "/\(place)") }
        try JobOwners(request).check(bodies)
        let account = try request.accountID
        let sent = try request.json().arrayValue ?? []
        let input =
            try request.has(.tasksEchoJobs)
            ? zip(jobs, sent).map { try JobEcho(of: $1, request.api.quirks).input($0, account: account) }
            : bodies.map(\.json)
        var output: JSON?
        let engine = request.api.engine
        if request.api.taskPace == .immediate, engine.faults.current(TaskFault.self, at: request.now) == nil {
            output = try TaskQueue(api: request.api, db: request.db).create(jobs, sent: sent, account: account)
        }
        let requestID = try AsyncTasks.enqueue(
            service: AsyncTasks.createJob, input: .array(input), output: output, account: account, request)
        var response = HTTPResponse.success(
            .string(requestID), status: 202, headers: [("Location", "/async-tasks/\(requestID)")])
        response.notes.createdJobs = output?.arrayValue?.compactMap { $0["id"]?.intValue } ?? []
        if output != nil, request.has(.newJobsAreUnlisted) {
            request.api.quirkState.unlistedJobs.add(
                response.notes.createdJobs, task: try engine.lastID(of: "tasks", request.db), account: account,
                wall: engine.clock.wall)
        }
        return response
    }

    private static func bodies(_ request: Request) throws -> [JobBody] {
        let json = try request.json()
        guard case .array(let elements) = json else {
            if json.isNull { return [] }
            throw Problem.wrongType(found: json.goKind, goType: "[]models.Job", field: "")
        }
        return try elements.enumerated().map { try StrictDecoding(api: request.api).body(ofJob: $1, at: "/\($0)") }
    }

    /// Adds a job, plans its first run and returns the stored job. `batch` is the first job of the same request.
    static func insert(_ values: JobValues, account: Int64, batch: Int64? = nil, api: Scheduler0, db: Database) throws
        -> StoredJob
    {
        let now = api.engine.clock.now
        let id = try db.insert(
            """
            INSERT INTO jobs (id, account_id, project_id, executor_id, spec, data, start_date, end_date, timezone,
                timezone_offset, retry_max, status, created_by, date_created, start_text, end_text, batch_id)
            VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)
            """,
            [
                api.engine.newID(in: "jobs", db), account, values.projectID, values.executorID, values.spec,
                values.data, values.startDate,
                values.endDate,
                values.timezone, values.timezoneOffset, values.retryMax, values.status.rawValue, values.createdBy, now,
                values.startText, values.endText, batch,
            ])
        let job = StoredJob(id: id, accountID: account, values: values, dateCreated: now)
        return try Planner(api: api, db: db).plan(new: job)
    }

    // MARK: Change

    /// The update is partial: omitted fields keep their values. Documented: product decisions, Jobs.
    private static func update(_ request: Request) throws -> HTTPResponse {
        let json = try request.json(emptySecond: "unexpected end of JSON input")
        if json.isNull { try request.api.refuse(.nullBreaksOff, .noAnswer) }
        let body = try StrictDecoding(api: request.api).body(ofJob: json)
        let id = try request.pathID()
        guard let modifiedBy = body.modifiedBy else { throw Problem.fieldRequired("modifiedBy") }
        if let other = try OtherJobs(request: request).find(id) { return .success(other) }
        let back = "the real server updates and restores the deleted job"
        let stored = try find(id, request, deleted: .deletedJobsComeBack, back)
        if try isDeletedByFault(id, request),
            !request.api.meets(.deletedJobsComeBack, back)
        {
            // The error is returned, because throwing it would roll the deletion back.
            return request.api.response(to: .jobUnknown)
        }
        let project = try updatedProject(body, stored, request)
        if let executor = body.executorID { try JobOwners(request).check(updatedExecutor: executor) }
        let change = try JobChange(body, json: json, of: stored, api: request.api)
        var values = try JobRules(request).check(change.merged(), changes: change.body)
        values.projectID = project
        if values.spec != stored.spec { try request.api.refuse(.specImmutable, .jobSpecImmutable, at: "/spec") }
        if request.isSubjectToFaults {
            let replacement = try JobReplacement(body, json: json, of: stored, api: request.api)
            try replacement.check()
            replacement.erase(from: &values)
        }
        try store(values, modifiedBy: modifiedBy, at: change.date ?? request.now, id: id, request)
        let updated = try find(id, request)
        // A reported one-time job is inactive already, but only in the mock.
        if body.status == JobStatus.inactive.rawValue { try noteStop(of: id, request) }
        let isResumed = (stored.status != .active || stored.dateDeleted != nil) && updated.status == .active
        if isResumed { try CrashWarnings(api: request.api, db: request.db).report(activationOf: stored, as: updated) }
        try RunWarnings(api: request.api, db: request.db).report(changeOf: stored, to: updated)
        let planner = Planner(api: request.api, db: request.db)
        if values.executorID != stored.executorID, try planner.isLocal(executor: stored.executorID) {
            request.api.meets(.localJobsLogFirstRun, Executions.localJobDifference)
            if try !planner.isLocal(executor: values.executorID) { try planner.leftLocalExecutor(job: id) }
        }
        try planner.planChanged(job: id, throughAPI: request.isSubjectToFaults)
        let isMoved = (updated.endDate, updated.timezone) != (stored.endDate, stored.timezone)
        if isResumed || isMoved && updated.status == .active {
            try ScheduleWarnings(api: request.api).report(endOf: updated, request.db)
        }
        return .success(try find(id, request).json(request.api.quirks))
    }

    /// Call this when the client pauses or deletes the job itself. The deletion of its project is taken for the
    /// clean-up of a test, which production lacks.
    private static func noteStop(of id: Int64, _ request: Request) throws {
        try StandingWarnings(api: request.api, db: request.db).withdraw(.runsAfterEndDate, .reportsCrashServer, of: id)
        request.api.quirkState.reportedJobs.remove(id)
        try QuotaStops(api: request.api, db: request.db).forget(job: id)
    }

    private static func isDeletedByFault(_ id: Int64, _ request: Request) throws -> Bool {
        var subject: FaultSubject { request.call.faultSubject(request.operation).merging([.job: [.int(id)]]) { $1 } }
        guard request.isSubjectToFaults, request.api.engine.triggerFault(GoneJobFault.self, subject) != nil else {
            return false
        }
        try remove(id, by: "someone-else", request)
        return true
    }

    private static func updatedProject(_ body: JobBody, _ stored: StoredJob, _ request: Request) throws -> Int64 {
        guard let project = body.projectID else {
            try request.api.refuse(.updateNeedsProject, .jobUpdateProjectUnknown, at: "/projectId")
            return stored.projectID
        }
        guard try StoredProject.find(project, request) != nil else { throw Problem.jobUpdateProjectUnknown }
        let stays = "on the real server the job stays in project \(stored.projectID)"
        let moves =
            project != stored.projectID && !request.api.meets(.updateNeedsProject, at: "/projectId", stays)
        return moves ? project : stored.projectID
    }

    private static func store(
        _ values: JobValues, modifiedBy: String, at date: Instant, id: Int64, _ request: Request
    ) throws {
        try request.db.run(
            """
            UPDATE jobs SET project_id = ?, executor_id = ?, spec = ?, data = ?, start_date = ?, end_date = ?,
                timezone = ?, timezone_offset = ?, retry_max = ?, status = ?, modified_by = ?, date_modified = ?,
                created_by = ?, start_text = ?, end_text = ?, deleted_by = NULL, date_deleted = NULL
            WHERE id = ?
            """,
            [
                values.projectID, values.executorID, values.spec, values.data, values.startDate, values.endDate,
                values.timezone, values.timezoneOffset, values.retryMax, values.status.rawValue, modifiedBy,
                date, values.createdBy, values.startText, values.endText, id,
            ])
    }

    private static func delete(_ request: Request) throws -> HTTPResponse {
        let id = try request.pathID()
        let deletedBy = try request.signature("deletedBy")
        if try OtherJobs(request: request).delete(id) { return .noContent }
        let again = "the real server returns 204 for a job that is already deleted"
        let job = try find(id, request, deleted: .deletedJobsReadable, again)
        if job.dateDeleted == nil {
            try RunWarnings(api: request.api, db: request.db).report(deletionOf: id)
            try noteStop(of: id, request)
        }
        try remove(id, by: deletedBy, request)
        return .noContent
    }

    /// The real server replaces the status. Observed: observed 6 (R19).
    /// Inferred: a job that a PUT brings back is therefore active, even if it was paused.
    private static func remove(_ id: Int64, by deletedBy: String, status: String = "active", _ request: Request) throws
    {
        if [.deletedJobsReadable, .deletedJobsComeBack].contains(where: request.has) {
            try request.db.run("UPDATE jobs SET status = ?, date_modified = ? WHERE id = ?", [status, request.now, id])
        }
        try request.db.run(
            "UPDATE jobs SET deleted_by = ?, date_deleted = ? WHERE id = ?", [deletedBy, request.now, id])
        try Planner(api: request.api, db: request.db).unplan(job: id)
    }

    static func deleteAll(ofProject project: Int64, by deletedBy: String, _ request: Request) throws {
        try ListIndex.jobsOfProject.make(request)
        let ids = try request.db.all(
            "SELECT id FROM jobs WHERE account_id = ? AND project_id = ? AND date_deleted IS NULL",
            [request.accountID, project]
        ) { $0[0] as Int64 }
        for id in ids {
            try RunWarnings(api: request.api, db: request.db).report(deletionOf: id)
            try remove(id, by: deletedBy, status: StoredJob.deletedStatus, request)
        }
    }

    private static func find(_ id: Int64, _ request: Request) throws -> StoredJob {
        guard let job = try StoredJob.find(id, account: request.accountID, in: request.db) else {
            throw Problem.jobUnknown
        }
        return job
    }

    /// Finds a job, including a deleted one if the quirk is on. `realBehaviour` describes what the real server does
    /// with that.
    private static func find(
        _ id: Int64, _ request: Request, deleted quirk: Quirk, _ realBehaviour: String
    ) throws -> StoredJob {
        let found = try StoredJob.find(id, account: request.accountID, in: request.db, evenDeleted: true)
        guard let found, found.dateDeleted == nil || request.api.meets(quirk, realBehaviour)
        else {
            throw Problem.jobUnknown
        }
        if request.isSubjectToFaults {
            request.api.quirkState.unlistedJobs.reveal(job: id)
        }
        return found
    }
}
