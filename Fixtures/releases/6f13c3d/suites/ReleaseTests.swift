// A user's tests, written for the Swift package 0.7.0. Never edit this file.
import Foundation
import Scheduler0Testing
import Testing

@Suite struct ReleaseTests {
    private let start = Date(timeIntervalSince1970: 1_780_272_000)

    @Test func aWeek() async throws {
        try await withWorld(.init(now: start)) { world in
            let job = JobCreate(
                projectID: 123, timezone: "UTC", executorID: 456, spec: "@every 720h", startDate: start + 3600,
                endDate: start + 10 * 86_400, createdBy: "app")
            try await world.client().createJobsAndWait([job])
            #expect(try await world.advance(by: .days(7)).succeeded == 1)
            #expect(try await world.client().getJob(1).status == .active)
            #expect(try await world.advance(by: .days(7)).succeeded == 0)
            #expect(try await world.client().getJob(1).status == .inactive)
        }
    }
}
