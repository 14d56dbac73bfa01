// A user's tests, written for the Swift package 0.5.0. Never edit this file.
import Foundation
import Scheduler0Testing
import Testing

@Suite struct ReleaseTests {
    private let start = Date(timeIntervalSince1970: 1_780_272_000)

    @Test func aWeek() async throws {
        try await withWorld(.init(now: start)) { world in
            try await world.deliverRequests(path: "/hooks/due", secret: "hush") { request in
                let payload = try JSONDecoder().decode(WebhookPayload.self, from: Data(request.body))
                let isOurs = request.target == "/hooks/due" && request.header("X-Webhook-Secret") == "hush"
                return isOurs && payload.runs.map(\.job.data) == ["ada"] ? 204 : 400
            }
            let job = JobCreate(
                projectID: 123, timezone: "Europe/Paris", executorID: 456, spec: "@every 24h", data: "ada",
                startDate: start + 3600, createdBy: "app")
            try await world.client(transport: HTTPTransport()).createJobsAndWait([job])
            let days: Int = 7
            #expect(try await world.advance(by: .days(days)).succeeded == 7)
        }
    }

    @Test func standardTypes() async throws {
        let tokyo = try #require(TimeZone(identifier: "Asia/Tokyo"))
        #expect(Timestamp(start, in: tokyo) == "2026-06-01T09:00:00+09:00")
        try await withWorld(.init(faults: [.lateRun(by: Duration.seconds(30))])) { world in
            try await world.freeze(at: start)
            let job = JobCreate(projectID: 123, timezone: tokyo, executorID: 456, startDate: start + 60, createdBy: "me")
            try await world.client().createJobsAndWait([job])
            #expect(try await world.advance(to: start + 60).fired == 0)
            #expect(try await world.advance(by: Duration.seconds(30)).fired == 1)
            try await world.run(world.client().getJob(1).id)
            #expect(try await world.sink("quickstart").wait(for: 2, within: Duration.seconds(60)).count == 2)
        }
    }

    @Test func aFakesError() {
        let refusal = Scheduler0Error.Refusal(status: 503, message: "busy", headers: [HeaderField("Retry-After", "2")])
        #expect(refusal.header("retry-after") == "2")
    }
}
