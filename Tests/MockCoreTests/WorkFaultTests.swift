import CivilTime
import MockCore
import TestTraits
import Testing
import WireJSON

/// Checks the faults of runs, tasks and the AI endpoints. Documented: product decisions, section 8.
@Suite struct WorkFaultTests {
    private let test: TestWorld

    init() throws { test = try TestWorld() }

    private func on(_ name: String, _ setting: JSON = [:]) {
        let response = test.control("PUT", "faults/\(name)", setting)
        #expect(response.status == 200, "\(response.text)")
    }

    /// Advances the clock, and describes each webhook as `JOB.ATTEMPT FAULTS`.
    private func sent(by span: String, _ outcome: Bool = true) throws -> [String] {
        var sent: [String] = []
        try test.advance(by: span) { delivery in
            let cause = delivery.cause
            sent.append("\(cause.jobs.map(\.text).joined()).\(cause.attempt) \(cause.faults.joined(separator: ","))")
            return outcome
        }
        return sent
    }

    private func daily(_ more: JSONObject = [:]) -> Int64 {
        var members: JSONObject = ["spec": "0 9 * * *", "executorId": .int(test.webhook())]
        for member in more { members[member.key] = member.value }
        return test.job(members)
    }

    // MARK: Runs

    @Test(.without("first-run-at-once")) func aMissedRunLeavesNoTraceAndTheJobGoesOn() throws {
        let job = daily()
        let other = daily()
        on("missed-run", ["times": 1, "where": ["job": .int(job)]])
        #expect(try sent(by: "P1D") == ["\(other).1 "])
        #expect(try sent(by: "P1D") == ["\(job).1 ", "\(other).1 "])
        #expect(test.log(job).filter { $0.hasPrefix("success") }.count == 1)
    }

    @Test(.without("first-run-at-once")) func aRepeatedRunCallsTwiceAndIsLoggedOnce() throws {
        let job = daily()
        on("duplicate-run", ["times": 1])
        #expect(try sent(by: "P2D") == ["\(job).1 duplicate-run", "\(job).1 duplicate-run", "\(job).1 "])
        #expect(test.log(job).filter { $0.hasPrefix("success") }.count == 2)
    }

    @Test(.without("first-run-at-once")) func aLateRunIsDelayedButLogsItsScheduledTime() throws {
        let job = daily()
        on("late-run", ["by": "PT2H", "times": 1])
        #expect(try sent(by: "PT10H59M") == [])
        #expect(try sent(by: "PT1M") == ["\(job).1 "])
        let log = test.log(job).filter { $0.hasPrefix("success") }
        #expect(log == ["success v1 last 01T09:00:00 next 02T09:00:00 at 01T11:00:00"])
        #expect(try sent(by: "PT22H") == ["\(job).1 "])
    }

    @Test(.without("first-run-at-once")) func aLostResultIsNeitherLoggedNorRetried() throws {
        let job = daily(["retryMax": 3])
        on("lost-result", ["times": 1])
        #expect(try sent(by: "P1D", false) == ["\(job).1 lost-result"])
        #expect(test.log(job).allSatisfy { $0.hasPrefix("scheduled") })
        #expect(try sent(by: "P1D") == ["\(job).1 "])
    }

    @Test func faultsAlsoApplyToFlaskRunsAndRequests() throws {
        let body = #"{"id":"tick","func":"app:tick","trigger":"interval","minutes":10}"#
        let call = HTTPRequest(method: "POST", path: "/scheduler/jobs", body: Array(body.utf8))
        #expect(test.world.handleFlask(call, wall: test.wall).status == 200)
        on("missed-run", ["times": 1, "where": ["job": "flask:tick"]])
        on("duplicate-run", ["after": 1, "times": 1])
        try test.advance(by: "PT30M")
        #expect(test.control("GET", "functions").json["calls"]?.arrayValue?.count == 3)
        on("status", ["times": 1, "where": ["path": "/scheduler/jobs"]])
        let failed = test.world.handleFlask(HTTPRequest(method: "GET", path: "/scheduler/jobs"), wall: test.wall)
        #expect(failed.status == 503)
        #expect(failed.text.contains("error_message"))
    }

    // MARK: Tasks

    @Test(.without("task-events-first")) func aTaskFailsWithTheFaultsOutputAndCreatesNoJob() {
        on("task-fails", ["output": "no tea", "times": 1])
        let body: JSON = [["projectId": 123, "timezone": "UTC", "spec": "0 9 * * *", "executorId": 456]]
        let task = test.call("POST", "/jobs", body).data.stringValue ?? ""
        let failed = test.call("GET", "/async-tasks/\(task)").data
        #expect([failed["state"], failed["output"]] == [3, "no tea"])
        #expect(test.call("GET", "/jobs").data["total"] == 0)
        #expect(test.call("POST", "/jobs", body).status == 202)
        #expect(test.call("GET", "/jobs").data["total"] == 1)
    }

    @Test func aStuckTaskStaysInStateOne() throws {
        on("task-stuck")
        let body: JSON = [["projectId": 123, "timezone": "UTC", "spec": "0 9 * * *", "executorId": 456]]
        let task = test.call("POST", "/jobs", body).data.stringValue ?? ""
        try test.advance(by: "P1D")
        #expect(test.call("GET", "/async-tasks/\(task)").data["state"] == 1)
        #expect(test.call("GET", "/jobs").data["total"] == 0)
    }

    /// Read in source: server-behaviour 14, row 40.
    @Test(.without("task-events-first")) func aRepeatedTaskMakesItsJobsTwice() {
        on("task-repeated")
        let body: JSON = [["projectId": 123, "timezone": "UTC", "spec": "0 9 * * *", "executorId": 456]]
        let task = test.call("POST", "/jobs", body).data.stringValue ?? ""
        #expect(test.call("GET", "/async-tasks/\(task)").data["output"] == #"{"data":[2],"success":true}"#)
        #expect(test.call("GET", "/jobs").data["total"] == 2)
    }

    // MARK: AI

    private func prompt() -> HTTPResponse {
        test.call("POST", "/ai/prompt", ["prompt": "Send reports every Monday at 9 AM"])
    }

    /// Read in source: server-behaviour 9.4, 10.1.
    @Test func quotaAndCreditsAreUsedUpOnDemand() {
        on("ai-quota-used", ["times": 1])
        let quota = prompt()
        #expect((quota.status, quota.data) == (429, "monthly AI prompt request limit reached"))
        #expect(quota.headers.contains { $0 == ("X-RateLimit-Remaining", "0") })
        on("no-credits", ["times": 1])
        let credits = prompt()
        #expect(credits.status == 402)
        #expect(credits.headers.contains { $0.name == "X-RateLimit-Limit" })
        #expect(prompt().status == 200)
    }

    /// Read in source: server-behaviour 14, row 46.
    @Test func withoutAClassifierPromptsPass() {
        on("classifier-down")
        #expect(prompt().status == 200)
        #expect(prompt().data["classification"] == nil)
        #expect(test.call("POST", "/ai/prompt/classify", ["prompt": "Remind me at 9"]).status == 503)
    }

    /// Read in source: server-behaviour 14, row 47.
    @Test(.without("platform-is-bedrock")) func whenAModelFailsTheNextOneResponds() {
        let models: JSON = [
            ["provider": "platform", "model": "global.anthropic.claude-sonnet-4-5-20250929-v1:0"],
            ["provider": "openai", "model": "gpt-5"],
        ]
        let settings = test.call("PUT", "/ai/settings", ["active_models": models, "openai_api_key": "k"])
        #expect(settings.status == 200, "\(settings.text)")
        on("models-fail", ["models": 1, "times": 1])
        #expect(prompt().data["providers"]?[0]?["provider"] == "openai")
        #expect(prompt().data["providers"]?[0]?["provider"] == "platform")
        on("models-fail")
        let failed = prompt()
        #expect(failed.status == 500)
        #expect(failed.data.stringValue?.hasPrefix("all prompt executors failed: ") == true)
    }

    // MARK: All

    /// Each fault is switched on with its defaults, and must apply at least once during a day of varied activity.
    @Test(.without("first-run-at-once"), arguments: FaultEntry.all.map(\.name))
    func everyFaultInTheCatalogueCanApply(_ name: String) throws {
        let job = daily(["spec": "45 23 * * *"])
        on(name)
        _ = test.call("POST", "/projects", ["name": "n", "description": "d", "createdBy": "t"])
        _ = prompt()
        let dueSoon: JSON = ["projectId": 123, "timezone": "UTC", "spec": "5 0 0 * * *", "executorId": 456]
        let created = test.call("POST", "/jobs", [dueSoon])
        _ = try test.world.earlyWebhook(before: created)
        if name != "task-stuck" { _ = test.call("GET", "/async-tasks/\(created.data.stringValue ?? "none")") }
        _ = test.call("GET", "/jobs")
        _ = test.call("PUT", "/jobs/\(job)", ["modifiedBy": "t"])
        _ = try sent(by: "P1D")
        let row = test.control("GET", "faults").json["faults"]?[0]
        #expect((row?["applied"]?.intValue ?? 0) > 0, "\(job): \(row?.text ?? "")")
    }
}
