// A user's tests, written for the Swift package 0.4.0. Never edit this file.
import Foundation
import Scheduler0Testing
import Testing

@Suite struct ReleaseTests {
    @Test func aWeek() async throws {
        let job: JSON = ["id": "tea", "func": "tasks:tea", "trigger": "cron", "hour": 12]
        try await withWorld(.init(seed: .document(["flaskJobs": [job]]))) { world in
            let week = try await world.advance(by: .days(7))
            #expect(week.succeeded == 7)
            #expect(try await world.advance(by: .seconds(5)).fired == 0)
            #expect(try await world.functionCalls().count == 7)
        }
    }

    @Test func aConfiguredScheduler() async throws {
        let job: JSON = [
            "id": "tea", "func": "tasks:tea", "trigger": "cron", "hour": 12, "args": ["green"],
            "jobstore": "durable", "executor": "slow",
        ]
        var options = TestWorld.Options(seed: .document(["flaskJobs": [job]]))
        options.flask.prefix = "/cron"
        options.flask.timezone = "Asia/Tokyo"
        options.flask.auth = "ada:tea"
        options.flask.jobDefaults = ["maxInstances": 2]
        options.flask.jobStores = ["durable"]
        options.flask.executors = ["slow"]
        try await withWorld(options) { world in
            try await world.function("tasks:tea", result: .raises, message: "no water", delay: .hours(36))
            #expect(try await world.advance(by: .days(2)).failed == 2)
            let call = try #require(try await world.functionCalls("tasks:tea").first)
            #expect(call.at == "2026-01-01T03:00:00Z")
            #expect(call.args == ["green"])
            #expect(call.jobID.description == "flask:tea")
        }
    }

    @Test func aNewerServer() async throws {
        try await withWorld(.init(faults: [.preciseDates, .newField])) { world in
            let project = try await world.client().getProject(123)
            #expect(project.id == 123)
            try await world.checkDecoded(project)
        }
    }
}
