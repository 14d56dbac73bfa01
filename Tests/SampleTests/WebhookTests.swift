import Foundation
import Scheduler0Testing
import TestTraits
import Testing

/// What a web service needs to receive webhooks.
@Suite(.alone) struct WebhookTests {
    private let daily = JobCreate(
        projectID: 123, timezone: "UTC", executorID: 456, spec: "0 0 9 * * *", createdBy: "me")

    @MainActor @Test(arguments: [TestWorld.Profile.documented, .server], [1, 3])
    func aRequestHasOneRunForEachJob(profile: TestWorld.Profile, jobCount: Int) async throws {
        var requests: [TestWorld.WebhookRequest] = []
        try await withWorld(.init(profile: profile)) { world in
            try await world.deliverRequests(path: "/due?a=b%20c", secret: "hush") { @MainActor request in
                requests.append(request)
                return 204
            }
            try await world.api.updateExecutor(
                456, .init(modifiedBy: "me", type: .webhookURL, payloadAggregation: true))
            var job = daily
            job.startDate = "2026-01-01T09:00:00Z"
            try await world.api.createJobsAndWait(Array(repeating: job, count: jobCount))
            try await world.advance(by: .days(1))
            #expect(try await world.api.testInvokeExecutor(456).success)
        }
        let payloads = try requests.map { try JSONDecoder().decode(WebhookPayload.self, from: Data($0.body)) }
        try #require(payloads.map(\.runs.count) == [jobCount, 1])
        #expect(payloads[0].runs.map(\.job.id) == Array(1...Int64(jobCount)))
        #expect(payloads[0].runs[0].lastExecutionDateTime == nil)
        #expect(try JSONDecoder().decode([WebhookPayload].self, from: JSONEncoder().encode(payloads)) == payloads)
        let request = requests[0]
        #expect(
            [request.method, request.target, request.header("x-webhook-secret")] == ["POST", "/due?a=b%20c", "hush"])
    }

    @Test(arguments: [(204, 204), (401, 401), (0, 500), (100, 500), (Int.max, 500)])
    func theReturnedStatusIsTheResponse(returned: Int, expected: Int) async throws {
        try await withWorld { world in
            try await world.deliverRequests { _ in returned }
            try await world.api.createJobsAndWait([daily])
            #expect(try await world.advance(by: .days(1)).succeeded == (expected < 400 ? 1 : 0))
            #expect(try await world.deliveries().map(\.status) == [expected])
        }
    }

    @Test(arguments: [
        "{}", "[]", "null", #"{"id":1}"#, #"{"job":null}"#, #"{"job":{}}"#, #"{"job":{"data":"a"}}"#,
        #"{"aggregated":true}"#, #"{"aggregated":true,"jobs":[]}"#,
        #"{"aggregated":true,"jobs":[{"job":{"id":1}},{}]}"#,
        #"{"total":1,"jobs":[{"id":1}]}"#,
    ]) func anotherBodyIsNoPayload(body: String) {
        #expect(throws: DecodingError.self) { try JSONDecoder().decode(WebhookPayload.self, from: Data(body.utf8)) }
    }
}
