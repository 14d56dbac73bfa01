import CivilTime
import MockCore
import TestTraits
import Testing
import WireJSON

/// Documented: product decisions, Quota. Read in source: server-behaviour 6.6, 9.2.
@Suite struct QuotaTests {
    private let test: TestWorld

    init() throws {
        test = try TestWorld {
            $0.seed = .document(
                [
                    "accounts": [["id": 123, "name": "a", "executionCount": 2, "tokens": 1]],
                    "credentials": [
                        [
                            "id": 1, "accountId": 123, "apiKey": "api-key", "apiSecret": "api-secret",
                            "scopes": ["admin"],
                        ]
                    ],
                    "projects": [["id": 123, "accountId": 123, "name": "p"]],
                ], name: "test")
        }
    }

    private var remaining: JSON? { test.call("GET", "/accounts/123/execution-count").data["executionCount"] }

    @Test(.without("quota-checked-after-attempt")) func atZeroTheJobsBecomeInactiveAndFeatureThreeBringsThemBack()
        throws
    {
        let job = test.job(["spec": "0 * * * *", "startDate": "2026-01-01T01:00:00Z"])
        let other = test.job(["spec": "30 * * * *", "startDate": "2026-01-02T00:00:00Z"])
        let report = try test.advance(by: "PT6H30M")
        #expect(report["fired"] == 2)
        #expect(remaining == 0)
        #expect(test.get(job)["status"] == "inactive")
        #expect(test.get(other)["status"] == "inactive")
        #expect(test.get(other)["modifiedBy"] == "system")
        #expect(test.explain(job)["reason"] == "quota")
        #expect(test.call("PUT", "/accounts/123/feature", ["featureId": 3]).status == 201)
        #expect(remaining == 100_000)
        #expect(test.get(job)["status"] == "active")
        #expect(test.get(other)["status"] == "active")
        #expect(test.explain(job)["next"]?[0] == "2026-01-01T07:00:00Z")
    }

    /// From 200 jobs on, the world has an index for this.
    @Test(arguments: [5, 250]) func stoppedJobsAreMarkedAgainAtMostOnceASecond(_ count: Int) throws {
        let settings: JSON = ["quirks": ["quota-checked-after-attempt": true, "first-run-at-start-date": true]]
        #expect(test.control("PUT", "settings", settings).status == 200)
        let early = (0..<count).map { _ in test.job(["spec": "0 * * * *", "startDate": "2026-01-01T01:00:00Z"]) }
        try test.advance(by: "PT90M")
        let steps = [("00", "PT30M", "00"), ("00.5", "PT0.5S", "00"), ("01", "PT0.5S", "01")]
        for (start, wait, marked) in steps {
            let late = test.job(["spec": "0 * * * *", "startDate": .string("2026-01-01T02:00:\(start)Z")])
            #expect(try test.advance(by: wait)["fired"] == 1)
            #expect(test.get(late)["status"] == "inactive" && test.explain(late)["reason"] == "quota")
            #expect(early.allSatisfy { test.get($0)["dateModified"] == .string("2026-01-01T02:00:\(marked)Z") })
        }
    }

    @Test func moreExecutionsDoNotBringJobsBack() throws {
        let job = test.job(["spec": "0 * * * *", "startDate": "2026-01-01T01:00:00Z"])
        try test.advance(by: "PT6H")
        #expect(test.call("PUT", "/accounts/123/execution-count", ["count": 5]).data["newExecutionCount"] == 5)
        #expect(test.get(job)["status"] == "inactive")
    }

    @Test func theQuotaIsRenewedEveryMonth() throws {
        test.job(["startDate": "2026-01-01T01:00:00Z"])
        try test.advance(by: "P1D")
        #expect(remaining == 1)
        try test.advance(by: "P30D")
        #expect(remaining == 1000)
        let overview = test.call("GET", "/accounts/123/execution-count").data
        #expect(overview["nextResetDate"] == "2026-03-01T00:00:00Z")
    }

    /// The hourly job needs the monthly renewal. The other uses up its quota first, and must stay stopped.
    @Test(arguments: ["0 * * * *", "*/20 * * * *"]) func aDryRunAccountsForQuotaRenewals(_ spec: String) throws {
        #expect(test.call("PUT", "/accounts/123/execution-count", ["count": 1000]).status == 200)
        test.job(["spec": .string(spec)])
        let foretold = test.control("POST", "clock/advance", ["by": "P60D", "dryRun": true]).json["fired"]
        #expect(try test.advance(by: "P60D")["fired"] == foretold)
    }

    @Test func aDryRunKeepsATopUpAcrossARenewal() throws {
        #expect(test.call("PUT", "/accounts/123/execution-count", ["count": 5000]).status == 200)
        test.job(["spec": "*/20 * * * *", "startDate": "2026-01-31T00:00:00Z"])
        let foretold = test.control("POST", "clock/advance", ["by": "P50D", "dryRun": true]).json["fired"]
        #expect(try foretold == 1441 && test.advance(by: "P50D")["fired"] == 1441)
    }

    @Test(
        arguments: [(3, 8, 9), (3, 9, 12), (3, 10, 12), (3, 11, 12), (3, 0, 3), (40, 10, 40), (2500, 10, 2500)],
        [true, false])
    func aDryRunCountsTheRunsThatAreDueTogetherAtTheQuotasEnd(
        _ row: (jobs: Int, quota: Int64, fired: Int64), isCheckedAfterAttempt: Bool
    ) throws {
        let test = try TestWorld {
            ($0.deliveries, $0.executionQuota) = (.simulated, .runs(row.quota))
            $0.quirks = ["quota-checked-after-attempt": isCheckedAfterAttempt]
        }
        for _ in 0..<row.jobs { test.job(["spec": "0 * * * *", "startDate": "2026-01-01T09:00:00Z"]) }
        let expected = JSON.int(isCheckedAfterAttempt ? row.fired : row.quota)
        #expect(test.control("POST", "clock/advance", ["by": "P2D", "dryRun": true]).json["fired"] == expected)
        #expect(try test.advance(by: "P2D")["fired"] == expected)
    }

    @Test func anAccountCreatedOnThe31stRenewsAtEachMonthsEnd() throws {
        _ = test.control("PUT", "clock", ["mode": "frozen", "now": "2026-01-31T00:00:00Z"])
        let resets = [
            ("2026-02-28T00:00:00Z", "P28D"), ("2026-03-31T00:00:00Z", "P31D"), ("2026-04-30T00:00:00Z", "P30D"),
        ]
        for (next, span) in resets {
            #expect(test.call("GET", "/accounts/123/execution-count").data["nextResetDate"] == .string(next))
            try test.advance(by: span)
        }
    }

    @Test func logsAreKeptThirtyDays() throws {
        let job = test.job(["startDate": "2026-01-01T01:00:00Z"])
        try test.advance(by: "P30D")
        #expect(test.log(job).count == 2)
        try test.advance(by: "P2D")
        #expect(test.log(job).isEmpty)
    }

    @Test func localReportsUseUpTheQuotaButAreAcceptedBeyondIt() throws {
        let executor = test.call("POST", "/local-executors", ["name": "n", "command": "c", "createdBy": "t"]).data["id"]
        let job = test.job(["spec": "0 * * * *", "executorId": executor ?? 0])
        let report: JSON = .array(
            (1...3).map { ["jobId": .int(job), "uniqueId": .string("u\($0)"), "state": 1] })
        let response = test.call("POST", "/local-executors/\(executor?.intValue ?? 0)/executions", report)
        #expect(response.data["committed"] == 3)
        #expect(remaining == 0)
    }

    @Test(.without("zero-dates")) func aFeatureThatWouldOverflowTheQuotaIsRejected() throws {
        let test = try TestWorld()
        #expect(test.call("PUT", "/accounts/456/execution-count", ["count": .int(Int64.max - 1000)]).status == 200)
        #expect(test.call("PUT", "/accounts/456/feature", ["featureId": 3]).status == 400)
        let account = test.call("GET", "/accounts/456/execution-count").data
        #expect(account["executionCount"] == .int(Int64.max))
        #expect(test.call("GET", "/accounts/456").data["features"] == [])
    }

    // MARK: The system account

    @Test(arguments: [false, true]) func theSystemAccountHasEveryFeatureButTeams(_ isEmpty: Bool) throws {
        let test = try TestWorld { if isEmpty { $0.seed = .empty } }
        let account = test.call("GET", "/accounts/1", as: TestWorld.theOperator).data
        #expect(account["features"]?.arrayValue?.compactMap { $0["featureId"]?.intValue } == [1, 2, 3, 4, 6, 7])
    }

    // MARK: Prompts

    private func prompt(_ test: TestWorld, account: String = "123") throws -> String {
        let headers = [("X-API-Key", "api-key"), ("X-Secret-Key", "api-secret"), ("X-Account-ID", account)]
        let response = test.call("POST", "/prompt", ["prompt": "every Monday at 9am", "timezone": "UTC"], as: headers)
        #expect(response.status == 200)
        return try #require(response.headers.first { $0.name == "X-RateLimit-Remaining" }?.value)
    }

    /// The count is cached, so it must be rebuilt after a restore, a reset, a state load and a new month.
    @Test func theRemainingPromptQuotaMatchesThePromptLog() throws {
        let test = try TestWorld()
        #expect(test.call("DELETE", "/accounts/123/features/all").status == 200)
        #expect(try (0..<3).map { _ in try prompt(test) } == ["1000", "999", "998"])
        #expect(test.control("PUT", "snapshots/three").status < 300)
        #expect(try (0..<2).map { _ in try prompt(test) } == ["997", "996"])
        #expect(test.control("POST", "snapshots/three/restore").status < 300)
        #expect(try prompt(test) == "997")
        let state = test.control("GET", "state").json
        #expect(test.control("POST", "reset").status == 204)
        #expect(test.call("DELETE", "/accounts/123/features/all").status == 200)
        #expect(try prompt(test) == "1000")
        #expect(test.control("PUT", "state", state).status < 300)
        #expect(try prompt(test) == "996")
        try test.advance(by: "P31D")
        #expect(try prompt(test) == "1000")
    }
}
