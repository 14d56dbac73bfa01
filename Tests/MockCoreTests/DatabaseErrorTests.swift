import CivilTime
import Foundation
import MockCore
import MockEngine
import TestTraits
import Testing
import WireJSON

/// A query that fails must not look like one that found nothing.
@Suite struct DatabaseErrorTests {
    private let world: World
    private let created: HTTPResponse
    private let webhook: Delivery

    /// Creates a job that is about to run, and then closes the database, so that every query fails.
    init() throws {
        let folder = FileManager.default.temporaryDirectory.appendingPathComponent(UUID().uuidString)
        try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
        defer { try? FileManager.default.removeItem(at: folder) }
        let test = try TestWorld(database: folder.path + "/world.db")
        #expect(test.control("PUT", "faults/webhook-early", [:]).status == 200)
        let job: JSON = ["projectId": 123, "timezone": "UTC", "spec": "5 0 0 * * *", "executorId": 456]
        let due = test.call("POST", "/jobs", [job])
        webhook = try #require(try test.world.dueWebhooks(after: due).first)
        created = due
        world = test.world
        try world.closeDatabase()
    }

    @Test(.without("first-run-at-once")) func aReadThatDecidesSomethingThrows() {
        #expect(throws: DatabaseError.self) { try world.dueWebhooks(after: created) }
        #expect(throws: DatabaseError.self) { try world.earlyWebhook(before: created) }
        #expect(throws: DatabaseError.self) { try world.earlyOutcomes() }
        #expect(throws: DatabaseError.self) { try world.webhookTargets() }
        #expect(throws: DatabaseError.self) { try world.retryMax(of: webhook) }
        #expect(throws: DatabaseError.self) { try world.isBeforeMidnight(webhook) }
        #expect(throws: DatabaseError.self) { try world.readClockOverview() }
    }

    @Test(.without("first-run-at-once")) func aReadForAHintLogsItsError() {
        let hints: [String: (World) -> Void] = [
            "the next run": { _ = $0.nextRun },
            "the jobs": { _ = $0.describeJobs(first: 1) },
            "the jobs that the quota stopped": { _ = $0.quotaNotice },
            "the notices about workers": { _ = $0.workerNotices },
            "the scripted outcomes": { _ = $0.unsentWebhookNotices },
            "the notices about webhooks": { _ = $0.unsentWebhookNotices },
            "the clock": { _ = $0.clockOverview },
        ]
        for (subject, read) in hints {
            read(world)
            let logged = world.takeFailures().first { $0.hasPrefix("cannot read \(subject): ") }
            #expect(logged?.contains("the database is closed") == true, "\(subject)")
        }
    }
}
