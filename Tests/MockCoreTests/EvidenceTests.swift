import MockCore
import TestTraits
import Testing
import WireJSON

/// Checks the facts in server-behaviour that no other suite covers. The headings give its section numbers.
@Suite struct EvidenceTests {
    /// The profile `server` without `task-events-first`, so that the first read of a task returns the new job's ID.
    private func real() throws -> TestWorld {
        try TestWorld {
            $0.profile = .server
            $0.quirks = ["task-events-first": false]
        }
    }

    private static func in456(_ headers: [(String, String)] = TestWorld.theOperator) -> [(String, String)] {
        headers + [("X-Account-ID", "456")]
    }

    // MARK: Jobs (3.3, 4.4, 6.4, 6.5)

    @Test func lastExecutionDateIsSetInTheTaskOutputButNotInTheJob() throws {
        let test = try real()
        let job: JSON = [
            "projectId": 123, "executorId": 456, "timezone": "UTC", "spec": "0 0 9 * * *", "createdBy": "t",
        ]
        let request = test.call("POST", "/jobs", [job]).data.text.dropFirst().dropLast()
        for _ in 1...2 { test.call("GET", "/async-tasks/\(request)") }
        let output = test.call("GET", "/async-tasks/\(request)").data["output"]?.stringValue ?? ""
        let made = try JSON.parse(output)[0]
        #expect(made?["lastExecutionDate"] == "2026-01-01T00:00:00Z")
        let read = test.get(made?["id"]?.intValue ?? 0)
        #expect(read["lastExecutionDate"] == "0001-01-01T00:00:00Z")
        #expect(read["startDate"] == "2026-01-01T00:00:00Z")
    }

    @Test func aZuluDateMovesOnlyOnce() throws {
        let test = try real()
        let job = test.soundJob(["timezone": "America/New_York", "startDate": "2026-01-02T09:00:00Z"])
        var dates = [test.get(job)["startDate"]]
        for _ in 1...2 {
            _ = test.call("PUT", "/jobs/\(job)", ["projectId": 123, "modifiedBy": "t"])
            dates.append(test.get(job)["startDate"])
        }
        #expect(dates == Array(repeating: "2026-01-02T09:00:00-05:00", count: 3))
    }

    @Test(.without("zero-dates"), arguments: [(false, nil), (true, "0001-01-01T00:00:00Z")] as [(Bool, String?)])
    func theFirstWebhookHasTheLastStatusScheduled(_ isReal: Bool, _ date: String?) throws {
        let test = isReal ? try real() : try TestWorld()
        test.soundJob()
        var payloads: [JSON] = []
        try test.advance(by: "P1DT10H") { delivery in
            payloads.append((try? JSON.parse(delivery.body)) ?? .null)
            return true
        }
        #expect(payloads.map { $0["lastExecutionStatus"] } == ["scheduled", "success"])
        #expect(payloads[0]["lastExecutionDateTime"]?.stringValue == date)
    }

    @Test func retryMaxTwoSendsNineWebhooksForARecurringJobAndThreeForAOneTimeJob() throws {
        for (spec, calls) in [("0 0 9 * * *", 9), (nil, 3)] as [(JSON, Int)] {
            let test = try real()
            let job = test.soundJob(["spec": spec, "retryMax": 2])
            var count = 0
            try test.advance(by: "PT10H") { _ in
                count += 1
                return false
            }
            #expect(count == calls)
            #expect(test.get(job)["status"] == (spec.isNull ? "inactive" : "active"))
        }
    }

    @Test func aDeletedExecutorStillRunsJobsAndCanBeUpdated() throws {
        let test = try real()
        test.soundJob()
        #expect(test.call("DELETE", "/executors/456", ["deletedBy": "t"]).status == 204)
        #expect(try test.advance(by: "PT10H")["succeeded"] == 1)
        let change: JSON = ["name": "n", "type": "webhook_url", "modifiedBy": "t"]
        #expect(test.call("PUT", "/executors/456", change).status == 200)
    }

    // MARK: Executors (4.5, 8)

    @Test func aSuccessfulTestInvocationHasADateAndNoError() throws {
        let test = try TestWorld { $0.deliveries = .simulated }
        let result = test.call("POST", "/executors/456/test-invoke").data
        #expect(result["success"] == true)
        #expect(result["error"] == nil)
        #expect(result["payload"]?["lastExecutionDateTime"] == "2026-01-01T00:00:00Z")
        #expect(result["payload"]?["lastExecutionStatus"] == "scheduled")
        #expect(test.call("POST", "/executors/456/test-invoke", ["age": "0s"]).status == 200)
    }

    @Test(.without("zero-dates")) func aLocalExecutorIsRegisteredWithoutDescriptionAndItsReportsStopNoJob() throws {
        let test = try TestWorld()
        let body: JSON = ["name": "l", "command": "c", "createdBy": "t", "description": "d", "tags": ["x"]]
        let id = test.call("POST", "/local-executors", body).data["id"]?.intValue ?? 0
        #expect(test.call("GET", "/executors/\(id)").data["description"] == "")
        #expect(test.call("GET", "/executors/\(id)").data["tags"] == [])
        let job = test.soundJob(["executorId": .int(id)])
        let rows = (1...1001).map { JSON.object(["jobId": .int(job), "uniqueId": .string("\($0)"), "state": 1]) }
        #expect(test.call("POST", "/local-executors/\(id)/executions", .array(rows)).data["committed"] == 1001)
        #expect(test.call("GET", "/accounts/123/execution-count").data["executionCount"] == 0)
        #expect(test.get(job)["status"] == "active")
    }

    // MARK: Bodies (0.4)

    @Test(arguments: [
        ("DELETE", "/credentials/1"), ("DELETE", "/projects/123"), ("POST", "/credentials/1/archive"),
    ])
    func deletingOrArchivingWithoutABodyGetsInvalidRequestBody(_ call: (String, String)) throws {
        let response = try TestWorld().call(call.0, call.1)
        #expect(response.status == 400)
        #expect(response.data == "Invalid request body")
    }

    // MARK: Prompts (9.4, 10)

    @Test func errorsAfterTheQuotaCheckHaveRateLimitHeaders() throws {
        let test = try real()
        func ask(_ path: String, _ body: JSON, as headers: [(String, String)] = TestWorld.key) -> String {
            let response = test.call("POST", path, body, as: headers)
            let isCounted = response.headers.contains { $0.name == "X-RateLimit-Limit" }
            return "\(response.status)\(isCounted ? " counted" : "")"
        }
        #expect(ask("/ai/prompt", ["prompt": ""]) == "400")
        #expect(ask("/ai/prompt", ["prompt": "What is a cron?"]) == "422 counted")
        #expect(ask("/ai/prompt", ["prompt": .string(String(repeating: "p", count: 161))]) == "500 counted")
        let schedule: JSON = ["prompt": "remind me every day at 9", "createdBy": "t"]
        #expect(ask("/ai/schedule", schedule, as: Self.in456()) == "409 counted")
        var state = test.control("GET", "state").json.objectValue ?? [:]
        state["promptRequests"] = .array(
            (1...1000).map { ["id": .int($0), "accountId": 123, "prompt": "p", "status": "success"] })
        #expect(test.control("PUT", "state", .object(state)).status == 204)
        #expect(ask("/ai/prompt", schedule) == "429 counted")
        #expect(test.call("POST", "/ai/prompt", schedule).data == "monthly AI prompt request limit reached")
    }

    @Test(arguments: [("/ai/prompt", 500), ("/ai/prompt/classify", 200), ("/ai/schedule", 400)])
    func aBlankPromptGetsADifferentStatusFromEachEndpoint(_ path: String, _ status: Int) throws {
        #expect(try real().call("POST", path, ["prompt": "  ", "createdBy": "t"]).status == status)
    }

    @Test func schedulingChecksCreatedByBeforeTheZoneAndJobsBeforeTheExecutor() throws {
        let test = try TestWorld()
        let body: JSON = ["prompt": "daily", "timezone": "Mars"]
        #expect(test.call("POST", "/ai/schedule", body).data == "createdBy is required")
        _ = test.control("PUT", "prompts", ["answers": [["prompt": "*", "jobs": []]]])
        let nothing: JSON = ["prompt": "daily", "createdBy": "t", "executorId": 99, "projectId": 99]
        #expect(
            test.call("POST", "/ai/schedule", nothing).data == "the prompt did not produce any schedulable jobs")
    }

    @Test func schedulingOmitsTheMatchReasonAndClassificationOfSkippedSteps() throws {
        let test = try TestWorld()
        let body: JSON = ["prompt": "remind me every day at 9", "createdBy": "t", "executorId": 456, "locale": "fr"]
        let made = test.call("POST", "/ai/schedule", body).data.objectValue ?? [:]
        #expect(made["executorMatchedBy"] == "pinned")
        #expect(made["executorMatchReason"] == nil)
        #expect(made["classification"] == nil)
    }

    @Test func aRefusedPromptIsLoggedWithItsReason() throws {
        let test = try TestWorld { $0.apiLevel = .v1_2 }
        let refusal = test.call("POST", "/ai/prompt", ["prompt": "What is a cron?"]).data["classification"]
        let row = test.call("GET", "/ai/prompt-requests").data["requests"]?[0]
        #expect(row?["status"] == "skipped_intent")
        #expect(row?["output"] == refusal?["reason"])
        #expect(row?["error"]?.stringValue == "intent=\(refusal?["decision"]?.stringValue ?? "")")
        #expect(row?["provider"] == "")
        #expect(row?["model"] == "")
    }

    // MARK: The cluster (11, 12)

    @Test func clusterDumpsHaveTheRealServersFields() throws {
        let test = try TestWorld()
        let job = test.soundJob()
        func dump(_ name: String) -> JSON { test.call("GET", "/cluster/dump/\(name)").data }
        #expect(dump("schedule-queue") == [["jobId": .int(job), "executionTime": "2026-01-01T09:00:00Z"]])
        let queues = ["id", "nodeId", "lowerBoundJobId", "upperBoundJobId", "version", "dateCreated"]
        #expect(dump("job-queues")[0]?.objectValue?.keys == queues)
        let versions = ["id", "version", "numberOfActiveNodes", "dateCreated"]
        #expect(dump("job-queue-versions")[0]?.objectValue?.keys == versions)
        #expect(dump("job-executions-cache") == [:])
    }

    @Test func aMissingParameterIsReportedBeforeAnInvalidOne() throws {
        let test = try TestWorld()
        func refusal(_ path: String) -> JSON { test.call("POST", "/cluster/\(path)").data }
        #expect(refusal("add-node?nodeId=x") == "nodeAddress query parameter is required")
        #expect(
            refusal("force-rebuild?seedNodeId=x")
                == "invalid seedNodeId: strconv.ParseUint: parsing \"x\": invalid syntax")
    }

    @Test func aBackupTaskShowsTheStringBackupAsItsInput() throws {
        let test = try TestWorld()
        let request = test.call("POST", "/cluster/backup").data["requestId"]?.stringValue ?? ""
        #expect(test.call("GET", "/async-tasks/\(request)").data["input"] == "backup")
    }
}
