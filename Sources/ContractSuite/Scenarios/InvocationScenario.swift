import CivilTime
import Scheduler0API
import Scheduler0Client
import WireJSON

/// Checks test invocations of an executor. Read in source: server-behaviour 4.5, test-invoke.
enum InvocationScenario {
    static let scenario = Scenario("test-invoke", "test invocations of executors") { test async throws(Stop) in
        let client = test.client
        let made = try await test.check("a webhook executor can be created", "createExecutor") {
            let made = try await client.createExecutor(
                ExecutorCreate(

                    name: test.unique(), type: .webhookURL, createdBy: test.author,
                    webhookURL: TestContext.deadWebhook, webhookMethod: "POST"))
            return made
        }
        guard let made else { return }
        try await test.check("an unreachable target is a failed invocation with status 200", "testInvokeExecutor") {
            let result = try await client.testInvokeExecutor(made.id)
            test.expectField(result.test, true, "test")
            test.expectField(result.executorID, made.id, "executorId")
            test.expectField(result.executorType, .webhookURL, "executorType")
            test.expectField(result.success, false, "success")
            _ = try test.require(result.error, "an error")
            let start = try test.require(result.startedAt?.instant, "startedAt")
            let end = try test.require(result.finishedAt?.instant, "finishedAt")
            try test.expect(start <= end, "an end after the start", found: (start, end))
        }
        try await test.check("a test invocation sends the given job", "testInvokeExecutor") {
            let job = InvocationJob(spec: "@daily", data: "payload", timezone: "Europe/Berlin")
            let result = try await client.testInvokeExecutor(made.id, TestInvocation(job: job, age: "24h"))
            test.expectField(result.payload?.job?.data, "payload", "the data of the job")
            test.expectField(result.payload?.job?.timezone, "Europe/Berlin", "the timezone of the job")
        }
        let path = "/executors/\(made.id)/test-invoke"
        try await test.check("a test invocation has the given executionTime and spec", "testInvokeExecutor") {
            let time: JSON = "2097-01-01T09:00:00+01:00"
            let response = try await test.raw("POST", path, ["executionTime": time, "job": ["spec": "@daily"]])
            let payload = try test.expect(response, status: 200).data.field("payload")
            test.expectField(payload["lastExecutionDateTime"]?.instant, time.instant, "lastExecutionDateTime")
            test.expectField(payload["job"]?["spec"], "@daily", "spec")
        }
        try await test.check("an age dates the job's last run back", "testInvokeExecutor") {
            let result = try await client.testInvokeExecutor(made.id, TestInvocation(age: "1h30m"))
            let last = result.payload?.job?.lastExecutionDate?.instant
            try test.expect(
                test.areClose(last.map { $0 + .minutes(90) }, result.startedAt?.instant),
                "a lastExecutionDate 90 minutes ago", found: last?.rfc3339() ?? "none")
        }
        try await test.check("a test invocation stores no job and uses no execution", "testInvokeExecutor") {
            let quota = try await Counter.quota(test, settles: test.mayLag(behind: .executions))
            let jobs = try await client.listJobs(.init(limit: 1)).total
            _ = try await client.testInvokeExecutor(made.id, TestInvocation(job: InvocationJob(spec: "@daily")))
            test.expectField(try await quota.change(expecting: 0), 0, "executions:")
            test.expectField(try await client.listJobs(.init(limit: 1)).total, jobs, "as many jobs as before:")
        }
        for (age, word) in [("soon", "soon"), ("-1h", "positive")] {
            try await test.check("an age of \(age) is refused", "testInvokeExecutor") {
                try await test.refused(400, word) { () throws(Scheduler0Error) in
                    try await client.testInvokeExecutor(made.id, TestInvocation(age: age))
                }
            }
        }
        try await test.check("an unknown executor cannot be tried", "testInvokeExecutor") {
            try await test.refused(404, "999999999") { () throws(Scheduler0Error) in
                try await client.testInvokeExecutor(RowID.unknown)
            }
        }
        try await test.check("a local executor cannot be tried", "testInvokeExecutor") {
            let local = try await client.registerLocalExecutor(
                LocalExecutorCreate(name: test.unique(), command: "true", createdBy: test.author))
            try await test.refused(400, "local") { () throws(Scheduler0Error) in
                try await client.testInvokeExecutor(local.id)
            }
        }
    }
}
