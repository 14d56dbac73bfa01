import CivilTime
import MockServer
import Scheduler0API
import Scheduler0Client

func runOneWeek() async throws {
    try await MockServer.withServer { server in
        let world = try server.world("consumer")
        try await world.freeze(at: Instant(rfc3339: "2026-01-01T00:00:00Z"))
        let scheduler0 = try Scheduler0(
            baseURL: world.baseURL, authentication: .key("api-key", secret: "api-secret"), account: 123)
        _ = try await scheduler0.createJobsAndWait([
            JobCreate(projectID: 123, timezone: "UTC", executorID: 456, spec: "0 0 9 * * *", createdBy: "me")
        ])
        print("fired", try await world.advance(by: .days(7)).fired)
    }
}

try await runOneWeek()
