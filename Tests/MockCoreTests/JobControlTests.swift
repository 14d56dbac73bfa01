import MockCore
import TestTraits
import Testing
import WireJSON

/// Checks changing and running jobs through `/__admin/jobs`.
@Suite struct JobControlTests {
    /// The real server's PUT requires more fields. The control API must not, and must report no difference for it.
    @Test(arguments: [Profile.documented, .server]) func pausingAJobNeedsOnlyItsStatus(_ profile: Profile) throws {
        let test = try TestWorld { $0.profile = profile }
        let made = test.control(
            "POST", "jobs", ["spec": "0 0 9 * * *", "startDate": "2026-01-02T09:00:00+00:00", "timezone": "UTC"])
        let job = try #require(made.json["id"]?.intValue, "\(made.text)")
        #expect(test.control("PUT", "jobs/\(job)", ["status": "inactive"]).status == 200)
        #expect(test.get(job)["status"] == "inactive")
        #expect(test.control("GET", "differences").json["differences"] == [])
    }

    @Test func aPendingRetryIsListedAsTheNextRun() throws {
        let test = try TestWorld()
        let job = test.job(["spec": "0 9 * * *", "executorId": .int(test.webhook()), "retryMax": 2])
        try test.advance(by: "PT9H2S") { _ in false }
        let next = test.explain(job)["next"]?[0]
        #expect(next == "2026-01-01T09:00:05Z")
        #expect(next == test.control("GET", "schedule").json["runs"]?[0]?["at"])
    }

    @Test(.without("deleted-executors-work")) func aManualRunWithoutAWebhookReportsWhyItFailed() throws {
        let test = try TestWorld()
        let executor = test.webhook()
        let job = test.job(["spec": "0 9 * * *", "executorId": .int(executor)])
        let script: JSON = ["outcomes": [["result": "failure"]]]
        #expect(test.control("PUT", "executors/\(executor)/outcomes", script).status == 200)
        #expect(test.control("POST", "jobs/\(job)/run").json["reason"] == "it is scripted to fail")
        #expect(test.control("DELETE", "executors/\(executor)/outcomes").status == 204)
        test.call("DELETE", "/executors/\(executor)", ["deletedBy": "t"])
        #expect(test.control("POST", "jobs/\(job)/run").json["reason"] == "its executor was deleted")
    }

    /// A path that a user pastes from a hint must lead to the same world.
    @Test func pathsInHintsIncludeTheWorldsPrefix() throws {
        let test = try TestWorld {
            $0.clock = .real
            $0.baseURL = "http://127.0.0.1:7070/worlds/a"
        }
        let refusal = test.control("POST", "clock/advance", ["by": "P1D"])
        #expect(refusal.status == 409)
        #expect(refusal.json["hint"]?.stringValue?.contains("PUT /worlds/a/__admin/clock") == true, "\(refusal.text)")
    }

    @Test(.documented) func webhookRetriesCountAgainstTheQuotaUnderAttemptsArePaid() throws {
        let test = try TestWorld { $0.quirks = ["attempts-are-paid": true] }
        let left = { test.call("GET", "/accounts/123/execution-count").data["executionCount"]?.intValue ?? 0 }
        let before = left()
        test.job(["startDate": "2026-01-01T09:00:00Z", "executorId": .int(test.webhook()), "retryMax": 3])
        try test.advance(by: "PT10H") { _ in false }
        #expect(before - left() == 4)
    }
}
