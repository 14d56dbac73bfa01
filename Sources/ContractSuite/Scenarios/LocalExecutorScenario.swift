import Scheduler0API
import Scheduler0Client
import WireJSON

/// Checks the API through which a local executor pulls its jobs and reports its runs. Read in source: server-behaviour
/// 8; documented: product decisions.
enum LocalExecutorScenario {
    static let scenario = Scenario("local-executors", "register local executors, pull jobs and report runs") {
        test async throws(Stop) in
        let client = test.client
        guard
            let fixture = try await test.check(
                "a project and a local executor can be created", nil, { try await JobFixture(test) })
        else {
            return
        }
        try await test.check("a registered executor can be read as one of type local", "registerLocalExecutor") {
            let executor = try await client.getExecutor(fixture.executor)
            test.expectField(executor.type, .local, "type")
            test.expectField(executor.command, "true", "command")
        }
        for field in ["name", "command", "createdBy"] {
            try await test.check("a registration without \(field) is refused", "registerLocalExecutor") {
                var body: JSONObject = [
                    "name": .string(test.unique()), "command": "c", "createdBy": .string(test.author),
                ]
                body[field] = nil
                try test.expect(try await test.raw("POST", "/local-executors", .object(body)), status: 400, field)
            }
        }
        try await test.check("without jobs there is nothing to pull", "pullLocalExecutorJobs") {
            try test.expectEqual(try await client.pullLocalExecutorJobs(fixture.executor), [], "jobs")
        }
        try await pull(fixture, test)
        try await report(fixture, test)
        try await StoredValues.localExecutor(test).check()
        try await FreeText(test: test, operationID: "registerLocalExecutor", collection: "executors").checkCreation {
            _ in ["name": .string(test.unique()), "command": "true", "createdBy": .string(test.author)]
        }
    }

    private static func pull(_ fixture: JobFixture, _ test: TestContext) async throws(Stop) {
        let client = test.client
        let pulled = try await test.check(
            "a pull returns the executor's active jobs, and no other executor's", "pullLocalExecutorJobs"
        ) {
            let made = try await test.made(
                by: client,
                [
                    JobCreate(
                        projectID: fixture.project, timezone: "UTC", executorID: fixture.executor, spec: "@yearly",
                        createdBy: test.author),
                    JobCreate(
                        projectID: fixture.project, timezone: "UTC", executorID: fixture.executor, spec: "@yearly",
                        status: .inactive, createdBy: test.author),
                    JobCreate(
                        projectID: fixture.project, timezone: "UTC",
                        executorID: try await test.localExecutor(of: client),
                        spec: "@yearly", startDate: "2099-01-01T00:00:00Z", createdBy: test.author),
                ])
            let pulled = try await client.pullLocalExecutorJobs(fixture.executor)
            let active = try test.require(made.first?.id, "a job")
            let inactive = made.dropFirst().first?.id
            try test.expectEqual(pulled.map(\.id).filter { $0 != inactive }, [active], "active jobs:")
            return (ids: pulled.map(\.id), active: try test.require(pulled.first { $0.id == active }, "a job"))
        }
        if let pulled {
            try await test.check("a pull leaves inactive jobs out", "pullLocalExecutorJobs") {
                try test.expectEqual(pulled.ids, [pulled.active.id], "active jobs:")
            }
            try await test.check("a pulled job has a startDate and its executorId", "pullLocalExecutorJobs") {
                _ = try test.require(pulled.active.startDate, "a real startDate")
                try test.expectEqual(pulled.active.executorID, fixture.executor, "executorId")
            }
        }
        try await test.check("a pull returns every job as it is now, and no deleted one", "pullLocalExecutorJobs") {
            let own = try await JobFixture(test)
            var job = own.job(data: "first")
            job.timezone = "Atlantic/Reykjavik"
            job.endDate = "2099-06-01T00:00:00Z"
            job.retryMax = 2
            let ids = try await test.made(by: client, Array(repeating: job, count: 13)).map(\.id)
            try test.expectEqual(ids.count, 13, "jobs in the output:")
            _ = try await client.pullLocalExecutorJobs(own.executor)
            try await client.deleteJob(ids[0], deletedBy: test.author)
            _ = try await client.updateJob(
                ids[1], JobUpdate(keeping: job, by: test.author) { $0.data = "second" })
            let stored = try await test.raw("GET", "/jobs/\(ids[1])").data
            let pulled = try await test.raw("GET", "/local-executors/\(own.executor)/jobs").data.arrayValue ?? []
            try test.expectEqual(pulled.compactMap(CreatedRows.id).sorted(), ids.dropFirst().sorted(), "pulled jobs:")
            let row = pulled.first { $0["id"] == stored["id"] }
            for field in ["data", "spec", "timezone", "startDate", "endDate", "retryMax", "projectId"]
            where !Comparison().agree(row?[field], stored[field]) {
                test.expectField(row?[field], stored[field], field)
            }
        }
        for (title, id, status, word) in [("an unknown executor", RowID.unknown, 404, "local executor")] {
            try await test.check("\(title) pulls nothing", "pullLocalExecutorJobs") {
                try await test.refused(status, word) { () throws(Scheduler0Error) in
                    try await client.pullLocalExecutorJobs(id)
                }
            }
        }
        try await test.check("an executor that is not local pulls and reports nothing", "pullLocalExecutorJobs") {
            let hook = try await client.createExecutor(
                ExecutorCreate(
                    name: test.unique(), type: .webhookURL, createdBy: test.author,
                    webhookURL: "\(TestContext.deadURL)/", webhookMethod: "POST"))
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
                "a job of a local executor can be created", "createJobs",
                { try await test.made(by: client, [fixture.job()]).first?.id ?? 0 }
            )
        else { return }
        func activeJobs(_ client: Scheduler0) async throws -> Set<Int64> {
            try await Set(client.pullLocalExecutorJobs(fixture.executor).filter { $0.status != .inactive }.map(\.id))
        }
        let pulledBefore = try? await activeJobs(test.unrecorded.client)
        if test.callers.ownsHome, test.mayLag(behind: .executions) {
            try? await Counter.settle {
                await (try? test.unrecorded.client.getExecutionTotals(), Counter.quotaIfCountable(test))
            }
        }
        let earlierQuota = await Counter.quotaIfCountable(test)
        try await test.check("reported runs appear in the log and its totals", "reportLocalExecutions") {
            let before = try await client.getExecutionTotals()
            let rows = [
                row(job, "a", .scheduled, next: "2026-01-01T09:00:00Z"),
                row(job, "a", .success, last: "2026-01-01T09:00:00Z"),
                row(job, "b", .failed, last: "2026-01-02T09:00:00Z"),
            ]
            try test.expectEqual(
                try await client.reportLocalExecutions(fixture.executor, rows).committed, 3, "committed")
            let mine = try await test.reportedRows(of: job, prefix: "suite", count: rows.count)
            try test.expectEqual(mine.count, 3, "rows in the log:")
            try test.expectEqual(Set(mine.map(\.state)), [.scheduled, .success, .failed], "their states:")
            try test.expect(mine.allSatisfy { $0.jobID == job }, "rows of job \(job)")
            try test.expectEqual(
                mine.map(\.uniqueID).sorted(), ["suite-a", "suite-a", "suite-b"], "their unique ids:")
            let failure = try test.require(mine.first { $0.state == .failed }, "the failure")
            try test.expectEqual(
                failure.lastExecutionDatetime?.instant, rows[2].lastExecutionTime?.instant, "when it was:")
            let planned = mine.first { $0.state == .scheduled }?.nextExecutionDatetime
            try test.expectEqual(planned?.instant, rows[0].nextExecutionTime?.instant, "nextExecutionDatetime")
            let after = try await test.poll {
                try await client.getExecutionTotals()
            } until: {
                $0.success > before.success && $0.failed > before.failed || test.isCached
            }
            // The user's own jobs may have run meanwhile.
            if !test.callers.ownsHome, after.success > before.success, after.failed > before.failed { return }
            try test.expectEqual(after.success, before.success + 1, "successes in total:")
            try test.expectEqual(after.failed, before.failed + 1, "failures in total:")
        }
        try await test.check("each reported run uses one execution", "reportLocalExecutions") {
            let rows = [row(job, "paid", .scheduled), row(job, "paid", .success), row(job, "paid-too", .failed)]
            let quota = try await Counter.quota(test, settles: earlierQuota?.mayLag(behind: [2]))
            _ = try await client.reportLocalExecutions(fixture.executor, rows)
            let spent = try await quota.change(expecting: 2, deadline: test.shortDeadline)
            try test.expectEqual(spent, 2, "executions for a plan, a success and a failure:")
        }
        try await test.check(
            "a pull still returns recurring jobs after a success and a failure", "pullLocalExecutorJobs"
        ) {
            try test.requireExecutions()
            guard let pulledBefore else { throw test.skipped(because: SkipReason.notAccepted) }
            let lost = try await pulledBefore.subtracting(activeJobs(client))
            try test.expect(
                lost.isEmpty, "the active jobs of the pull before the reports", found: "\(lost.sorted()) missing")
        }
        try await test.check("rows without job or id are skipped", "reportLocalExecutions") {
            // A row in state 0 is not counted against the quota.
            let body: JSON = [
                ["jobId": 0, "uniqueId": "suite-x", "state": 0], ["jobId": .int(job), "uniqueId": "", "state": 0],
                ["jobId": .int(job), "uniqueId": "suite-y", "state": 0, "lastExecutionTime": ""],
            ]
            let answer = try await test.raw("POST", "/local-executors/\(fixture.executor)/executions", body)
            try test.expect(answer, status: 200)
            try test.expectEqual(answer.data["committed"]?.intValue, 1, "committed")
        }
        try await test.check("a row that is reported twice is logged twice", "reportLocalExecutions") {
            for _ in 1...2 {
                _ = try await client.reportLocalExecutions(fixture.executor, [row(job, "twice", .scheduled)])
            }
            let count = try await test.reportedRows(of: job, prefix: "suite-twice", count: 2).count
            try test.expectEqual(count, 2, "rows in the log:")
        }
        try await test.check("an empty report commits nothing", "reportLocalExecutions") {
            try test.expectEqual(try await client.reportLocalExecutions(fixture.executor, []).committed, 0, "committed")
        }
        try await test.check("a report that is no list is refused", "reportLocalExecutions") {
            let path = "/local-executors/\(fixture.executor)/executions"
            try test.expect(try await test.raw("POST", path, ["jobId": .int(job)]), status: 422, "unmarshal object")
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
