import App
import Hummingbird
import HummingbirdTesting
import Scheduler0Testing
import Synchronization
import Testing
import Tracing

/// The qualified names of the manual. They only have to compile.
typealias OurTypes = (CivilTime.Span, Scheduler0API.Executor, Scheduler0API.Node)
typealias OtherTypes = (any Tracing.Span, any _Concurrency.Executor)

/// Runs the manual's service for a day, with three users whose webhooks are aggregated.
private func day(
    secret: String = "hush", _ options: TestWorld.Options = .init()
) async throws -> (statuses: [Int?], users: [String]) {
    try await withWorld(options) { world in
        let reminded = Mutex<[String]>([])
        let app = makeApp(scheduler0: world.client(), secret: "hush", now: world.now) { user in
            try await world.mustSucceed("remind")
            reminded.withLock { $0.append(user) }
        }
        try await world.api.updateExecutor(456, .init(modifiedBy: "me", type: .webhookURL, payloadAggregation: true))
        try await app.test(.router) { client in
            try await world.deliverRequests(path: "/hooks/due", secret: secret) { try await client.status(of: $0) }
            for user in ["ada", "bob", "eve"] { try await client.execute(uri: "/reminders/\(user)", method: .post) }
            try await world.advance(by: .days(1))
        }
        return (try await world.deliveries().map(\.status), reminded.withLock { $0 })
    }
}

@Test func anAggregatedWebhookRemindsEachUserOnce() async throws {
    let (statuses, users) = try await day()
    #expect(statuses == [200] && users == ["ada", "bob", "eve"])
}

@Test func aWrongSecretFailsTheRun() async throws {
    let (statuses, users) = try await day(secret: "wrong", .init(acceptDifferences: ["webhook-failed"]))
    #expect(Set(statuses) == [401] && users.isEmpty)
}

@Test func aDeclaredCallFailsBehindTheRouter() async throws {
    #expect(try await day(.init(variant: "dependency-fails:remind")).statuses == [500, 200])
}
