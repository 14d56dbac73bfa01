import MockCore
import Testing
import WireJSON

/// The warnings about requests that crash the real server. The recordings in `Fixtures/server-2026/restarts` have the
/// crashes themselves.
@Suite struct CrashWarningTests {
    private static let next: JSONObject = ["executionVersion": 1, "nextExecutionTime": "2026-01-02T09:00:00Z"]

    /// Creates a job of a local executor, and reports one run.
    private func reported(_ job: JSONObject, state: Int64, _ fields: JSONObject, under profile: Profile) throws
        -> TestWorld
    {
        let test = try TestWorld {
            $0.profile = profile
            $0.quirks = ["task-events-first": false, "update-replaces-job": false]
        }
        let worker = test.call("POST", "/local-executors", ["name": "w", "command": "true", "createdBy": "t"])
        let executor = worker.data["id"]?.intValue ?? 0
        let id = test.soundJob(JSONObject(job.members + [("executorId", .int(executor))]))
        let row = JSONObject([("jobId", .int(id)), ("uniqueId", "u"), ("state", .int(state))] + fields.members)
        #expect(test.call("POST", "/local-executors/\(executor)/executions", [.object(row)]).status == 200)
        return test
    }

    @Test(
        arguments: [
            (["spec": nil], 1, next, true),
            (["spec": nil], 2, next, true),
            (["spec": nil], 0, next, false),
            (["spec": nil], 1, ["executionVersion": 1], false),
            (["spec": nil], 1, ["nextExecutionTime": "2026-01-02T09:00:00Z"], false),
            (["spec": nil, "status": "inactive"], 1, next, false),
            (["spec": nil, "retryMax": 2], 2, next, false),
            (["retryMax": 2], 2, ["executionVersion": 1], true),
            (["retryMax": 2], 2, [:], false),
            (["retryMax": 2], 2, next, false),
            ([:], 2, ["executionVersion": 1], false),
            ([:], 1, next, false),
        ] as [(JSONObject, Int64, JSONObject, Bool)], Profile.allCases)
    func aReportWarnsIfItIsFatal(row: (JSONObject, Int64, JSONObject, Bool), profile: Profile) throws {
        let test = try reported(row.0, state: row.1, row.2, under: profile)
        #expect(test.differences.contains("reports-crash-server") == row.3)
    }

    @Test(arguments: ["DELETE", "PUT"], Profile.allCases)
    func deletingOrPausingTheJobWithdrawsTheWarning(method: String, profile: Profile) throws {
        let test = try reported(["spec": nil], state: 1, Self.next, under: profile)
        let body: JSON =
            method == "PUT" ? ["modifiedBy": "t", "projectId": 123, "status": "inactive"] : ["deletedBy": "t"]
        #expect(test.call(method, "/jobs/1", body).status < 300)
        #expect(!test.differences.contains("reports-crash-server"))
    }

    @Test(
        arguments: [
            ("PT1M", ["DELETE /jobs/1"], false), ("PT61S", ["DELETE /jobs/1"], true), ("PT61S", ["PUT /jobs/1"], true),
            ("PT1S", ["DELETE /projects/123"], true), ("PT1S", ["DELETE /projects/123", "DELETE /jobs/1"], true),
            ("PT1S", ["DELETE /executors/457"], true), ("PT1S", ["PUT /accounts/123/feature", "DELETE /jobs/1"], true),
            ("PT1S", ["PUT /jobs/1", "PUT /accounts/123/feature", "PUT /jobs/1"], true),
            ("PT1S", ["DELETE /jobs/1", "PUT /accounts/123/feature"], false),
        ], Profile.allCases)
    func onlyATimelyChangeOfTheJobWithdrawsIt(row: (after: String, requests: [String], stays: Bool), profile: Profile)
        throws
    {
        let test = try reported(["spec": nil], state: 1, Self.next, under: profile)
        try test.advance(by: row.after)
        let body: JSON = ["modifiedBy": "t", "deletedBy": "t", "projectId": 123, "status": "inactive", "featureId": 3]
        for request in row.requests.map({ $0.split(separator: " ") }) {
            test.call(String(request[0]), String(request[1]), body)
        }
        #expect(test.differences.contains("reports-crash-server") == row.stays)
    }

    @Test(arguments: ["/jobs/1", "/accounts/123/feature"], Profile.allCases)
    func theWarningReturnsWhenAPausedJobIsActiveAgain(path: String, profile: Profile) throws {
        let test = try reported(["retryMax": 2], state: 2, ["executionVersion": 1], under: profile)
        #expect(test.update(1, ["status": "inactive"]).status == 200)
        let body: JSON = ["modifiedBy": "t", "projectId": 123, "status": "active", "featureId": 3]
        #expect(test.call("PUT", path, body).status < 300)
        #expect(test.differences.contains("reports-crash-server"))
    }

    @Test func theWarningReturnsWithASnapshot() throws {
        let test = try reported(["spec": nil], state: 1, Self.next, under: .server)
        #expect(test.control("PUT", "snapshots/a").status < 300)
        test.call("DELETE", "/jobs/1", ["deletedBy": "t"])
        #expect(test.control("POST", "snapshots/a/restore").status < 300)
        #expect(test.differences == ["reports-crash-server"])
    }

    @Test func theReportOfAPausedJobWarnsWhenItIsResumed() throws {
        let test = try reported(
            ["retryMax": 2, "status": "inactive"], state: 2, ["executionVersion": 1], under: .server)
        #expect(test.differences == [])
        #expect(test.update(1, ["status": "active"]).status == 200)
        #expect(test.differences == ["reports-crash-server"])
    }

    @Test func aPullAfterTheReportOfAOneTimeJobAdvisesDeletingIt() throws {
        let test = try reported(["spec": nil], state: 1, [:], under: .documented)
        #expect(test.call("GET", "/local-executors/457/jobs").data == [])
        #expect(test.warning("pull-lists-inactive-jobs")?["instead"]?.stringValue?.hasPrefix("Delete") == true)
    }

    @Test(arguments: [("2025-12-01T08:00:00Z", true), ("2026-12-01T08:00:00Z", false)])
    func anInactiveOneTimeJobOfAnExportCountsAsFinishedOnceItHasStarted(start: JSON, warns: Bool) throws {
        let test = try TestWorld()
        let job: JSON = ["executorId": 456, "startDate": start, "status": "inactive"]
        #expect(test.control("PUT", "state", ["extends": "quickstart", "jobs": [job]]).status == 204)
        #expect(test.call("PUT", "/accounts/123/feature", ["featureId": 3]).status == 201)
        #expect(test.differences.contains("finished-jobs-crash-server") == warns)
    }

    @Test(arguments: [("PT8H", false), ("PT9H1S", true), ("PT10H", false)])
    func featureThreeWarnsOnlyDuringARun(after span: String, warns: Bool) throws {
        let test = try TestWorld()
        test.soundJob(["executorId": .int(test.webhook()), "retryMax": 1])
        try test.advance(by: span) { _ in false }
        #expect(test.call("PUT", "/accounts/123/feature", ["featureId": 3]).status == 201)
        #expect(test.differences.contains("running-jobs-are-requeued") == warns)
    }
}
