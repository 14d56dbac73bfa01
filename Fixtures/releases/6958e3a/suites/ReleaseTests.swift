// A user's tests, written for the Swift package 0.3.0. Never edit this file.
import Foundation
import Scheduler0Testing
import Testing

@Suite struct ReleaseTests {
    private let daily = JobCreate(projectID: 123, timezone: "UTC", executorID: 456, spec: "0 0 9 * * *")

    @Test func aWeek() async throws {
        try await withWorld { world in
            _ = try await world.client().createJobsAndWait([daily])
            #expect(try await world.advance(by: .days(6), waitForWorkers: true).succeeded == 6)
            #expect(try await world.advance(to: "2026-01-08T00:00:00Z", waitForWorkers: true).succeeded == 1)
        }
    }

    @Test func aDecodedProject() async throws {
        try await withWorld(.init(seed: .document(["extends": "full"]))) { world in
            let project = try await world.client().getProject(5_000_000_021)
            try await world.checkDecoded(project)
            let failure = await #expect(throws: TestWorld.Failure.self) {
                try await world.checkDecoded(["id": project.id], request: 1, ignore: ["accountId"])
            }
            #expect(["/data/name", "accountId"].map { failure?.description.contains($0) } == [true, false])
        }
    }

    @Test func aLease() async throws {
        var options = TestWorld.Options()
        options.leaseTTL = .minutes(90)
        try await withWorld(options) { world in
            let settings = try await world.call("GET", "settings")
            #expect(settings["leaseTtl"] == "PT1H30M")
        }
    }

    @Test func aDocumentedError() async throws {
        try await withWorld(.init(faults: [.status(404, documented: true)])) { world in
            await #expect(throws: Scheduler0Error.self) { try await world.client().getProject(123) }
            let requests = try await world.requests()
            #expect(requests.map(\.status) == [404])
        }
    }
}
