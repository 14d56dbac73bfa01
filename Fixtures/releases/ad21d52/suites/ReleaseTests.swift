// A user's tests, written for the Swift package 0.2.0. Never edit this file.
import Foundation
import Scheduler0Testing
import Testing

@Suite struct ReleaseTests {
    private let daily = JobCreate(projectID: 123, timezone: "UTC", executorID: 456, spec: "0 0 9 * * *", data: "tea")

    @Test func aWeek() async throws {
        try await withWorld { world in
            _ = try await world.client().createJobsAndWait([daily])
            try await world.sink("quickstart").respond(with: 500, 200)
            let week = try await world.advance(by: .days(7))
            #expect(week.fired == 7 && week.succeeded == 6 && week.failed == 1)
            #expect(try await world.sink("quickstart").wait(for: 7).last?.method == "POST")
            #expect(try await world.jobs().map(\.next) == ["2026-01-08T09:00:00Z"])
        }
    }

    @Test func aHandlerDecidesTheStatus() async throws {
        try await withWorld { world in
            let job = TestWorld.JobID(try await world.api.createJobsAndWait([daily])[0].id)
            try await world.deliver(path: "/due", secret: "hush") { webhook in
                #expect([webhook.target, webhook.secret, webhook.job.data] == ["/due", "hush", "tea"])
            }
            #expect(try await world.run(job).state == .success)
            try await world.deliver { _ in throw TestWorld.Rejection(status: 401) }
            try await world.run(job)
            try await world.deliver { _ in throw CancellationError() }
            try await world.run(job)
            #expect(try await world.deliveries().map(\.status) == [200, 401, 500])
        }
    }

    @Test func aResetRestoresTheOptions() async throws {
        let start: Timestamp = "2026-06-01T00:00:00Z"
        try await withWorld(.init(now: start, faults: [.status(503).times(1)])) { world in
            for _ in 1...2 {
                #expect(try await world.now() == start.date)
                await #expect(throws: Scheduler0Error.self) { try await world.client().listJobs() }
                _ = try await world.client().createJobsAndWait([daily])
                #expect(try await world.advance(by: .days(1)).fired == 1)
                try await world.reset()
            }
        }
    }

    @Test func faultsAndDifferences() async throws {
        try await withWorld { world in
            var job = daily
            job.spec = "0 9 * * *"
            _ = try await world.client().createJobs([job])
            #expect(try await world.requests().map(\.status) == [202])
            #expect(try await world.differences().map(\.name).contains("cron-seconds-first"))
            try await world.fault(.missedRun)
            #expect(try await world.advance(by: .days(1)).fired == 0)
            try await world.endFaults()
            #expect(try await world.advance(by: .days(1)).fired == 1)
            let error = await #expect(throws: TestWorld.Failure.self) { try await world.call("POST", "jobs/9/run") }
            #expect(error?.status == 404)
        }
    }
}
