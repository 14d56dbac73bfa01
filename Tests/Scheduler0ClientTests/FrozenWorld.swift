import CivilTime
import MockServer
import Scheduler0API
import Scheduler0Client

extension WorldHandle {
    /// An operator's client that shares no connection with another.
    func operatorClient() throws -> Scheduler0 {
        try Scheduler0(
            baseURL: baseURL, authentication: .operator(username: "username", password: "password"), account: 123,
            transport: HTTPTransport())
    }
}

func withFrozenWorld(_ test: (WorldHandle, Scheduler0) async throws -> Void) async throws {
    try await MockServer.withServer { server in
        let world = try server.world("frozen")
        try await world.freeze(at: Instant(rfc3339: "2026-01-01T00:00:00Z"))
        try await test(world, world.operatorClient())
    }
}

let dailyJob = JobCreate(projectID: 123, timezone: "UTC", executorID: 456, spec: "0 0 9 * * *", createdBy: "me")
