import Scheduler0API
import Scheduler0Client
import WireJSON

/// Checks the API through which a local executor pulls its jobs and reports its runs. Read in source: server-behaviour
/// 8; documented: product decisions.
enum LocalExecutorScenario {
    static let scenario = Scenario("local-executors", "register local executors, pull jobs and report runs") {
        test async throws(Stop) in
        let client = test.client
        guard let fixture = try await test.check("a project and an executor", nil, { try await JobFixture(test) })
        else {
            return
        }
        try await test.check("a registered executor is an executor", "registerLocalExecutor") {
            let executor = try await client.getExecutor(fixture.executor)
            try test.expectEqual(executor.type, .local, "type")
            try test.expectEqual(executor.command, "true", "command")
        }
        for field in ["name", "command", "createdBy"] {
            try await test.check("a registration without \(field) is refused", "registerLocalExecutor") {
                var body: JSONObject = ["name": "n", "command": "c", "createdBy": "c"]
                body[field] = nil
                try test.expect(try await test.raw("POST", "/local-executors", .object(body)), status: 400, field)
            }
        }
        try await test.check("without jobs there is nothing to pull", "pullLocalExecutorJobs") {
            try test.expectEqual(try await client.pullLocalExecutorJobs(fixture.executor), [], "jobs")
        }
        try await pull(fixture, test)
        try await report(fixture, test)
    }

    private static func pull(_ fixture: JobFixture, _ test: TestContext) async throws(Stop) {
        let client = test.client
        try await test.check("its active jobs are pulled, with a real start", "pullLocalExecutorJobs") {
            let made = try await test.made(
                by: client,
                [
                    JobCreate(
                        projectID: fixture.project, timezone: "UTC", executorID: fixture.executor, spec: "@yearly",
                        createdBy: "contract suite"),
                    JobCreate(
                        projectID: fixture.project, timezone: "UTC", executorID: fixture.executor, spec: "@yearly",
                        status: .inactive, createdBy: "contract suite"),
                    JobCreate(
                        projectID: fixture.project, timezone: "UTC",
                        executorID: try await test.localExecutor(of: client),
                        spec: "@yearly", startDate: "2099-01-01T00:00:00Z", createdBy: "contract suite"),
                ])
            let pulled = try await client.pullLocalExecutorJobs(fixture.executor)
            try test.expectEqual(pulled.map(\.id), [try test.require(made.first?.id, "a job")], "active jobs:")
            _ = try test.require(pulled.first?.startDate, "a real startDate")
            try test.expectEqual(pulled.first?.executorID, fixture.executor, "executorId")
        }
        for (title, id, status, word) in [("an unknown executor", Int64(999_999_999), 404, "local executor")] {
            try await test.check("\(title) pulls nothing", "pullLocalExecutorJobs") {
                try await test.refused(status, word) { () throws(Scheduler0Error) in
                    try await client.pullLocalExecutorJobs(id)
                }
            }
        }
        try await test.check("an executor that is not local pulls and reports nothing", "pullLocalExecutorJobs") {
            let hook = try await client.createExecutor(
                ExecutorCreate(
                    name: test.unique(), type: .webhookURL, createdBy: "contract suite",
                    webhookURL: "http://127.0.0.1:9/", webhookMethod: "POST"))
            try await test.refused(400, "local") { () throws(Scheduler0Error) in
                try await client.pullLocalExecutorJobs(hook.id)
            }
            try await test.refused(400, "local") { () throws(Scheduler0Error) in
                try await client.reportLocalExecutions(hook.id, [])
            }
        }
    }

    private static func report(_ fixture: JobFixture, _ test: TestContext) async throws(Stop) {
        let client = test.client
        guard
            let job = try await test.check(
                "a job to report on", "createJobs", { try await test.made(by: client, [fixture.job()]).first?.id ?? 0 }
            )
        else { return }
        try await test.check("what is reported stands in the log", "reportLocalExecutions") {
            let before = try await client.getExecutionTotals()
            let rows = [
                row(job, "a", .scheduled, next: "2026-01-01T09:00:00Z"),
                row(job, "a", .success, last: "2026-01-01T09:00:00Z"),
                row(job, "b", .failed, last: "2026-01-02T09:00:00Z"),
            ]
            try test.expectEqual(
                try await client.reportLocalExecutions(fixture.executor, rows).committed, 3, "committed")
            let log = try await client.listExecutions(.init(limit: 100, jobID: job))
            let mine = log.items.filter { !$0.uniqueID.isEmpty && $0.uniqueID.hasPrefix("suite") }
            try test.expectEqual(mine.count, 3, "rows in the log:")
            try test.expectEqual(Set(mine.map(\.state)), [.scheduled, .success, .failed], "their states:")
            try test.expect(mine.allSatisfy { $0.jobID == job }, "rows of job \(job)")
            try test.expectEqual(
                mine.map(\.uniqueID).sorted(), ["suite-a", "suite-a", "suite-b"], "their unique ids:")
            let failure = try test.require(mine.first { $0.state == .failed }, "the failure")
            try test.expectEqual(
                failure.lastExecutionDatetime?.instant, rows[2].lastExecutionTime?.instant, "when it was:")
            let after = try await client.getExecutionTotals()
            try test.expectEqual(after.success, before.success + 1, "successes in total:")
            try test.expectEqual(after.failed, before.failed + 1, "failures in total:")
        }
        try await test.check("rows without job or id are skipped", "reportLocalExecutions") {
            let body: JSON = [
                ["jobId": 0, "uniqueId": "suite-x", "state": 1], ["jobId": .int(job), "uniqueId": "", "state": 1],
                ["jobId": .int(job), "uniqueId": "suite-y", "state": 1, "lastExecutionTime": ""],
            ]
            let answer = try await test.raw("POST", "/local-executors/\(fixture.executor)/executions", body)
            try test.expect(answer, status: 200)
            try test.expectEqual(answer.data["committed"]?.intValue, 1, "committed")
        }
        try await test.check("no rows are no rows", "reportLocalExecutions") {
            try test.expectEqual(try await client.reportLocalExecutions(fixture.executor, []).committed, 0, "committed")
        }
        try await test.check("a report that is no list is refused", "reportLocalExecutions") {
            let path = "/local-executors/\(fixture.executor)/executions"
            try test.expect(try await test.raw("POST", path, ["jobId": 1]), status: 422, "unmarshal object")
        }
    }

    private static func row(
        _ job: Int64, _ id: String, _ state: ExecutionState, last: Timestamp? = nil, next: Timestamp? = nil
    ) -> LocalExecutionReport {
        LocalExecutionReport(
            jobID: job, uniqueID: "suite-\(id)", state: state, lastExecutionTime: last, nextExecutionTime: next,
            executionVersion: 1, jobQueueVersion: 0)
    }
}
