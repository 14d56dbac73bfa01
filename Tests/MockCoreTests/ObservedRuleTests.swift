import CivilTime
import MockCore
import TestTraits
import Testing
import WireJSON

/// The rules of the recordings in `Fixtures/server-2026`, in situations that those do not have.
@Suite struct ObservedRuleTests {
    private func server(database: String? = nil) throws -> TestWorld {
        try TestWorld(
            {
                $0.profile = .server
                $0.quirks = ["task-events-first": false, "new-jobs-are-unlisted": false]
            }, database: database)
    }

    private func ids(_ test: TestWorld) -> [Int64]? {
        test.call("GET", "/jobs").data["jobs"]?.arrayValue?.compactMap { $0["id"]?.intValue }
    }

    @Test(arguments: [
        ("Australia/Sydney", "2030-01-01T09:00:00Z", "2030-01-01T09:00:00+11:00", "09:00:00 +1100 AEDT"),
        ("Asia/Kathmandu", "2030-01-01T09:00:00.000400Z", "2030-01-01T09:00:00.0004+05:45", "00.0004 +0545 +0545"),
        ("Europe/Dublin", "2030-07-01T09:00:00.5-03:30", "2030-07-01T09:00:00.5-03:30", "13:30:00.5 +0100 IST"),
        ("Etc/UTC", "2030-01-01T09:00:00+00:00", "2030-01-01T09:00:00Z", "09:00:00 +0000 UTC"),
    ])
    func aDateKeepsItsTextAndIsPlannedInItsZone(zone: String, sent: String, stored: String, planned: String) throws {
        let test = try server()
        let job = test.soundJob(["timezone": .string(zone), "startDate": .string(sent)])
        #expect(test.update(job, ["data": "new"]).data["startDate"] == .string(stored))
        let uniqueID = test.call("GET", "/executions").data["executions"]?[0]?["uniqueId"]?.stringValue
        #expect(uniqueID?.dropLast(64).hasSuffix(planned.utf8.map { String($0, radix: 16) }.joined()) == true)
    }

    private func dailyJob(_ test: TestWorld, end: JSON = nil, status: JSON = "active") -> Int64 {
        test.soundJob(["spec": "0 0 9 * * *", "startDate": "2026-01-01T09:00:00Z", "endDate": end, "status": status])
    }

    @Test(.documented, arguments: [("P1D", []), ("P2D", ["idle-jobs-stay-idle"])])
    func extendingAJobWarnsOnlyOnceItHasEnded(after span: String, expected: [String]) throws {
        let test = try TestWorld.keepingOmittedFields()
        let job = dailyJob(test, end: "2026-01-02T09:00:00Z")
        try test.advance(by: span)
        #expect(test.update(job, ["endDate": "2026-01-04T09:00:00Z", "status": "active"]).status == 200)
        #expect(test.differences == expected)
    }

    @Test func aPausedJobThatIsStillQueuedIsNotForecast() throws {
        let test = try server()
        #expect(test.update(dailyJob(test), ["status": "inactive"]).status == 200)
        #expect(test.control("POST", "clock/advance", ["by": "P3D", "dryRun": true]).json["fired"] == 0)
    }

    @Test(.documented) func featureThreeWarnsOfAFirstRunThatIsMadeUp() throws {
        let test = try TestWorld()
        _ = dailyJob(test, status: "inactive")
        try test.advance(by: "P2D")
        #expect(test.call("PUT", "/accounts/123/feature", ["featureId": 3]).status == 201)
        #expect(test.differences == ["first-run-at-start-date"])
    }

    @Test(arguments: ["P1D", "P70D"])
    func aCleanUpWarnsOnlyIfTheProfileStopsTheJob(after span: String) throws {
        let worlds = try [TestWorld(), server()]
        for test in worlds {
            _ = dailyJob(test)
            try test.advance(by: span)
            #expect(
                test.call("POST", "/executions/cleanup-old-logs", ["accountId": "123", "retentionMonths": 1]).status
                    == 200)
        }
        #expect(worlds[0].differences.contains("cleanup-retires-jobs") == (worlds[1].get(1)["status"] == "inactive"))
    }

    @Test func aDelayedTaskDoesNotMoveADate() throws {
        let test = try server()
        _ = test.control("PUT", "tasks", ["mode": "after", "delay": "PT1S"])
        let job: JSON = [
            "projectId": 123, "executorId": 456, "createdBy": "t", "timezone": "Asia/Tokyo",
            "startDate": "2030-01-01T09:00:00+00:00",
        ]
        test.call("POST", "/jobs", [job])
        try test.advance(by: "PT1M")
        #expect(test.get(1)["startDate"] == "2030-01-01T09:00:00Z")
    }

    @Test(.without("zulu-dates-are-local")) func theLastDateOfAllSurvivesAnUpdate() throws {
        let test = try TestWorld()
        let job = test.soundJob(["timezone": "Asia/Tokyo", "endDate": "9999-12-31T23:59:59Z"])
        #expect(test.update(job, ["data": "new"]).data["endDate"] == "9999-12-31T23:59:59Z")
    }

    @Test func onlyABatchTiesOnAFrozenClock() throws {
        let test = try server()
        let job: JSON = ["projectId": 123, "executorId": 456, "createdBy": "t", "timezone": "UTC", "spec": "@daily"]
        for batch in [[job], [job, job], [job]] { test.call("POST", "/jobs", .array(batch)) }
        #expect(ids(test) == [4, 2, 3, 1])
        #expect(test.control("PUT", "state", test.control("GET", "state").json).status == 204)
        #expect(ids(test) == [4, 2, 3, 1])
    }

    @Test(arguments: ["database", "state", "snapshot"])
    func anAttemptAndItsDatesAreKept(in store: String) throws {
        let path = StateTests.database(store == "database")
        var test = try server(database: path)
        let start: JSON = "2026-01-01T10:00:00.000001+01:00"
        let job = test.soundJob([
            "executorId": .int(test.webhook()), "spec": nil, "retryMax": 2, "data": "old", "startDate": start,
        ])
        try test.advance(by: "PT9H1S") { _ in false }
        #expect(test.update(job, ["data": "new", "executorId": 456]).status == 200)
        #expect(test.call("DELETE", "/projects/123", ["deletedBy": "t"]).status == 204)
        let before = [test.get(job), test.call("GET", "/executions").data]
        switch store {
        case "database":
            test = try server()
            test = try server(database: path)
        case "state": #expect(test.control("PUT", "state", test.control("GET", "state").json).status == 204)
        default:
            _ = test.control("PUT", "snapshots/s")
            try test.advance(by: "PT1M")
            #expect(test.control("POST", "snapshots/s/restore").status == 204)
        }
        #expect([test.get(job), test.call("GET", "/executions").data] == before)
        var calls: [String] = []
        try test.advance(by: "PT1M") { delivery in
            calls.append("\(delivery.url) \((try? JSON.parse(delivery.body))?["job"]?["data"]?.stringValue ?? "")")
            return false
        }
        #expect(calls == Array(repeating: "http://127.0.0.1:1/hook old", count: 2))
        #expect(["data", "status", "startDate"].map { test.get(job)[$0] } == ["old", "inactive", start])
        #expect(test.control("GET", "state").json["attempts"] == [])
    }

    @Test func anEditedDateOfAStateWinsOverItsSavedText() throws {
        let test = try server()
        let job: JSON = ["startDate": "2031-01-01T09:00:00+02:00", "startText": "2030-01-01T09:00:00+01:00"]
        #expect(test.control("PUT", "state", ["jobs": [job]]).status == 204)
        #expect(test.get(1)["startDate"] == job["startDate"])
    }

    @Test func theForecastHasTheRunAfterTheEnd() throws {
        let test = try server()
        let job = test.soundJob(["endDate": "2026-01-01T12:00:00Z"])
        #expect(test.explain(job)["next"] == ["2026-01-01T09:00:00Z", "2026-01-02T09:00:00Z"])
        try test.advance(by: "P1D")
        #expect(test.update(job, ["data": "new"]).data["status"] == "active")
        #expect(test.explain(job)["next"] == ["2026-01-02T09:00:00Z"])
    }

    @Test func aRestoreOutsideTheFolderIsAcceptedButFails() throws {
        let test = try server()
        let system = TestWorld.theOperator + [("X-Account-ID", "1")]
        let ticket = test.call("POST", "/cluster/restore", ["filePath": "../no-such-backup.db"], as: system).data
        let task = test.call("GET", "/async-tasks/\(ticket["requestId"]?.stringValue ?? "")", as: system).data
        #expect(task["state"] == 3)
        #expect(task["output"]?.stringValue?.contains("must lie in the backup folder") == true)
    }

    @Test(arguments: ["POST /projects", "POST /credentials", "POST /local-executors", "PUT /ai/settings"])
    func aWriteInAnUnknownAccountFails(route: String) throws {
        let test = try server()
        let parts = route.split(separator: " ").map(String.init)
        let body: JSON = ["name": "n", "description": "d", "createdBy": "t", "scopes": ["read"], "command": "true"]
        let response = test.call(parts[0], parts[1], body, as: TestWorld.theOperator + [("X-Account-ID", "99")])
        #expect(response.status == 500)
        #expect(response.text.contains("FOREIGN KEY constraint failed"))
        #expect(test.world.takeFailures() == [])
    }

    // MARK: Applications that follow the advice

    @Test func aJobThatIsSentBackAsItWasReadGetsNoWarning() throws {
        let test = try TestWorld.keepingOmittedFields()
        let job = test.soundJob([
            "timezone": "Europe/Berlin", "startDate": "2026-01-01T09:00:00+01:00",
            "endDate": "2026-07-01T09:00:00+02:00",
        ])
        #expect(test.update(job, ["data": "new"]).status == 200)
        #expect(test.update(job, test.get(job).objectValue ?? [:]).status == 200)
        try test.advance(by: "P200D")
        #expect(test.differences == [])
    }

    @Test(arguments: [true, false])
    func aHandlerThatStopsItsJobGetsNoWarning(recurs: Bool) throws {
        let test = try TestWorld.keepingOmittedFields()
        let job = test.soundJob(recurs ? [:] : ["spec": nil])
        try test.advance(by: "PT10H") { _ in test.update(job, ["status": "inactive"]).status == 200 }
        if recurs { #expect(test.update(job, ["status": "active"]).status == 200) }
        #expect(test.call("DELETE", "/jobs/\(job)", ["deletedBy": "t"]).status == 204)
        #expect(test.call("PUT", "/accounts/123/feature", ["featureId": 3]).status == 201)
        #expect(test.differences == [])
    }
}
