import ContractReport
import Scheduler0API
import Scheduler0Client
import WireJSON

/// Checks that an account cannot read or change another's resources. Documented: README, Account ID Handling.
enum IsolationScenario {
    static let scenario = Scenario("isolation", "accounts cannot access each other's rows") { test async throws(Stop) in
        guard let other = test.callers.other else {
            return test.skip("accounts do not see each other", because: SkipReason.noOwnAccount)
        }
        let bystander = try await Bystander.watching(test)
        guard
            let fixture = try await test.check(
                "a project and a local executor can be created", nil, { try await JobFixture(test) }),
            let job = try await test.check(
                "a job can be created", "createJobs",
                {
                    try await test.made(by: test.client, [fixture.job(data: "mine")]).first?.id ?? 0
                })
        else { return }
        guard
            let otherJob = try await test.check(
                "a second account can create rows", nil, { try await settle(other, test) })
        else {
            return
        }
        let rows: [(String, Int64, String, JSON)] = [
            ("projects", fixture.project, "Project", ["description": "stolen", "modifiedBy": "thief"]),
            (
                "executors", fixture.executor, "Executor",
                ["name": "stolen", "type": "local", "command": "true", "modifiedBy": "thief"]
            ),
            ("jobs", job, "Job", .object(fixture.job().update(["data": "stolen", "modifiedBy": "thief"]))),
            ("credentials", test.home.credentialID, "Credential", ["archived": true, "modifiedBy": "thief"]),
        ]
        for (plural, id, kind, change) in rows {
            for (method, done, operation, body) in [
                ("GET", "read", "get", nil), ("PUT", "changed", "update", change),
                ("DELETE", "deleted", "delete", ["deletedBy": "thief"]),
            ] as [(String, String, String, JSON?)] {
                try await test.check("\(plural) of another account cannot be \(done)", operation + kind) {
                    let before = try test.expect(try await test.raw("GET", "/\(plural)/\(id)"), status: 200)
                    let answer = try await test.raw(method, "/\(plural)/\(id)", body, as: .client(other.client))
                    // A server that checks only the project in the body would accept the caller's own.
                    if var body = body?.objectValue, body["projectId"] != nil {
                        body["projectId"] = .int(otherJob.projectID)
                        _ = try await test.raw(method, "/\(plural)/\(id)", .object(body), as: .client(other.client))
                    }
                    try await test.expectUntouched(
                        "/\(plural)/\(id)", since: before.data, "the row as it was before another account's request",
                        former: "the row as it was: {\"")
                    try test.expect(answer, status: 404)
                }
            }
            try await test.check("\(plural) of another account are not listed", "list\(kind)s") {
                let answer = try await test.raw("GET", "/\(plural)?limit=100", as: .client(other.client))
                let listed = answer.data[plural]?.arrayValue ?? []
                try test.expect(!listed.isEmpty, "rows of its own", about: .otherRule)
                try test.expect(
                    listed.allSatisfy { $0["accountId"]?.intValue == other.account },
                    "rows of account \(other.account) only", about: .ownRows)
            }
        }
        try await crossings(fixture, job, other, test)
        try await foreignIDs(fixture, otherJob, other, test)
        try await test.check("an account can add rows of every kind") { try await addRows(fixture, job, test) }
        try await bystander?.checkThatNothingChanged(by: "rows") {
            let fixture = try await JobFixture(test)
            let jobs = try await test.made(by: test.client, [fixture.job(data: test.unique())])
            _ = try await webhookExecutor(calling: "\(TestContext.deadURL)/\(test.unique())", test)
            try await addRows(fixture, test.require(jobs.first, "a job").id, test)
        }
    }

    private static func addRows(_ fixture: JobFixture, _ job: Int64, _ test: TestContext) async throws {
        _ = try await test.client.createCredential(CredentialCreate(createdBy: test.author, scopes: [.read]))
        _ = try await test.client.updateAISettings(AISettingsUpdate(bedrockRegion: test.unique()))
        let reports = [ExecutionState.success, .failed].map {
            LocalExecutionReport(jobID: job, uniqueID: "suite-\($0)", state: $0)
        }
        _ = try await test.client.reportLocalExecutions(fixture.executor, reports)
        _ = try await test.reportedRows(of: job, prefix: "suite-", count: reports.count)
        // Totals that lag would show a leak only later.
        _ = try? await test.unrecorded.totalAndLog(of: .failed)
    }

    private static func webhookExecutor(calling url: String, _ test: TestContext) async throws -> Int64 {
        let executor = ExecutorCreate(
            name: test.unique(), type: .webhookURL, createdBy: test.author, webhookURL: url, webhookMethod: "POST")
        return try await test.client.createExecutor(executor).id
    }

    /// The other places where a request can name a row. The real server accepts any job in a report.
    private static func foreignIDs(_ fixture: JobFixture, _ job: Job, _ other: Caller, _ test: TestContext)
        async throws(Stop)
    {
        func send(_ method: String, _ path: String, _ body: JSON? = nil) async throws -> RawResponse {
            try await test.raw(method, path, body, as: .client(other.client))
        }
        func expectRejection(_ response: RawResponse) throws {
            try test.expect(
                response.status >= 400, "an error for another account's ID", found: response.status, about: .ownRows)
        }
        for (field, id) in [("executorId", fixture.executor), ("projectId", fixture.project)] {
            try await test.check("an update cannot give a job another account's \(field)", "updateJob") {
                var body = fixture.job().update(["projectId": .int(job.projectID), "modifiedBy": "thief"])
                body[field] = .int(id)
                let response = try await send("PUT", "/jobs/\(job.id)", .object(body))
                // A server may ignore the project of an update. ``Ownership`` notices if it has not.
                if field == "executorId" { try expectRejection(response) }
                _ = try await send("GET", "/jobs/\(job.id)")
            }
        }
        try await test.check("another account's credential cannot be archived", "archiveCredential") {
            let id = try await test.client.createCredential(CredentialCreate(createdBy: test.author, scopes: [.read]))
                .id
            _ = try await send("POST", "/credentials/\(id)/archive", ["archivedBy": "thief"])
            try test.expectEqual(
                await test.client.getCredential(id).archived, false, "another account's credential to stay, archived",
                about: .ownRows)
        }
        try await test.check("another account's executor cannot be invoked", "testInvokeExecutor") {
            let executor = try await webhookExecutor(calling: TestContext.deadURL, test)
            try await expectRejection(send("POST", "/executors/\(executor)/test-invoke", [:]))
        }
        try await test.check("another account's log cannot be cleaned up", "cleanupOldExecutionLogs") {
            let body: JSON = ["accountId": .string(String(test.home.account)), "retentionMonths": 1]
            try await expectRejection(send("POST", "/executions/cleanup-old-logs", body))
        }
        for (list, operation) in [("jobs", "listJobs"), ("executions", "listExecutions")] {
            try await test.check("the \(list) of another account's project are not listed or counted", operation) {
                let page = try await send("GET", "/\(list)?projectId=\(fixture.project)").data
                try expectNoRows(in: page, of: list, "projectId", other, "another account's rows:", test)
            }
        }
    }

    /// A server that ignores the filter returns the caller's own rows, which is no leak.
    private static func expectNoRows(
        in page: JSON, of list: String, _ filter: String, _ other: Caller, _ what: String, _ test: TestContext
    ) throws {
        let (total, rows) = (page["total"] ?? 0, page[list]?.arrayValue ?? [])
        guard !rows.isEmpty, rows.allSatisfy({ $0["accountId"] == .int(other.account) }) else {
            return try test.expectEqual(total, 0, what, about: .ownRows)
        }
        throw Mismatch(
            expected: "the filter \(filter) to apply to /\(list)", found: "rows that do not match it",
            about: .otherRule,
            formerExpected: "\(what) 0")
    }

    /// Gives the other account a row of each kind, and returns its job.
    private static func settle(_ other: Caller, _ test: TestContext) async throws -> Job {
        let client = other.client
        let project = try await client.createProject(
            ProjectCreate(name: test.unique(), description: "the other account's", createdBy: test.author))
        let executor = try await client.registerLocalExecutor(
            LocalExecutorCreate(name: test.unique(), command: "true", createdBy: test.author))
        let jobs = try await test.made(
            by: client,
            [
                JobCreate(
                    projectID: project.id, timezone: "UTC", executorID: executor.id, spec: "@yearly",
                    startDate: "2099-01-01T00:00:00Z", createdBy: test.author)
            ])
        return try test.require(jobs.first, "a job")
    }

    private static func crossings(_ fixture: JobFixture, _ job: Int64, _ other: Caller, _ test: TestContext)
        async throws(Stop)
    {
        try await test.check("a job cannot be put into another account's project", "createJobs") {
            let executor = try await test.localExecutor(of: other.client)
            try await test.refused(400, "project") { () throws(Scheduler0Error) in
                try await other.client.createJobs([
                    JobCreate(
                        projectID: fixture.project, timezone: "UTC", executorID: executor, spec: "@daily",
                        createdBy: test.author)
                ])
            }
        }
        try await test.check("a job cannot use another account's executor", "createJobs") {
            let project = try await other.client.createProject(
                ProjectCreate(name: test.unique(), description: "own", createdBy: test.author))
            try await test.refused(400, "executor") { () throws(Scheduler0Error) in
                try await other.client.createJobs([
                    JobCreate(
                        projectID: project.id, timezone: "UTC", executorID: fixture.executor, spec: "@daily",
                        createdBy: test.author)
                ])
            }
        }
        try await test.check(
            "another account's local executor can neither be pulled nor reported to", "pullLocalExecutorJobs"
        ) {
            try await test.refused(404) { () throws(Scheduler0Error) in
                try await other.client.pullLocalExecutorJobs(fixture.executor)
            }
            try await test.refused(404) { () throws(Scheduler0Error) in
                try await other.client.reportLocalExecutions(fixture.executor, [])
            }
        }
        try await test.check("two accounts can have projects of the same name", "createProject") {
            let mine = try await test.client.getProject(fixture.project)
            _ = try await other.client.createProject(
                ProjectCreate(name: mine.name, description: "the same name", createdBy: test.author))
        }
        try await test.check("the execution log has only the account's own rows", "listExecutions") {
            let row: JSON = ["jobId": .int(job), "uniqueId": "mine", "state": 0]
            _ = try await test.raw("POST", "/local-executors/\(fixture.executor)/executions", [row])
            let log = try await other.client.listExecutions(.init(limit: 100))
            try test.expect(
                log.items.allSatisfy { $0.accountID == other.account }, "rows of account \(other.account) only",
                about: .ownRows)
            _ = try await other.client.listExecutions(.init(limit: 1, jobID: job))
            try expectNoRows(in: test.lastData, of: "executions", "jobId", other, "rows of the other's job:", test)
        }
        try await test.check("a key opens its own account only", "listProjects") {
            let foreign = test.client.authenticated(by: test.client.authentication, account: other.account)
            try await test.refused(401) { () throws(Scheduler0Error) in try await foreign.listProjects() }
        }
    }
}
