import Scheduler0Testing
import TestTraits
import Testing

@Suite(.alone) struct StubTests {
    private func createJob(in world: TestWorld) async throws {
        try await world.call("POST", "jobs", ["spec": "0 0 9 * * *", "startDate": "2026-01-01T09:00:00Z"])
    }

    @Test func aRequestAndADeliveryHaveHeadersAndBodies() async throws {
        try await withWorld { world in
            try await createJob(in: world)
            try await world.advance(by: .days(1))
            let webhook = try await world.delivery(#require(await world.deliveries().first))
            #expect(webhook.request.body["job"]?["id"] == 1)
            #expect(webhook.response?.body == ["received": true])

            try await world.fault(.status(502, body: "<p>down").headers(["Content-Type": "text/html"]))
            await #expect(throws: Scheduler0Error.self) { try await world.client().listJobs() }
            let exchange = try await world.request(#require(await world.requests().last))
            #expect(exchange.request.header("X-Account-ID") == "123")
            #expect(exchange.response?.header("Content-Type") == "text/html")
            #expect(exchange.response?.body == "<p>down")
        }
    }

    @Test func tasksMoveByHand() async throws {
        try await withWorld { world in
            try await world.tasks(.after, delay: .seconds(1))
            try await world.tasks(.manual)
            let job = JobCreate(projectID: 123, timezone: "UTC", executorID: 456, spec: "0 0 9 * * *", createdBy: "me")
            try await world.moveTask(world.api.createJobs([job]), to: .failed, output: "full")
            try await world.moveTask(world.api.createJobs([job]), to: .success)
            #expect(try await world.jobs().count == 1)
        }
    }

    @Test func outcomesReplaceWebhooksUntilTheyEnd() async throws {
        try await withWorld { world in
            try await createJob(in: world)
            try await world.outcomes(456, [.init(.failure, times: 2, delay: .seconds(1)), .success], then: .timeout)
            #expect(try await world.advance(by: .days(4)).failed == 3)
            try await world.endOutcomes(456)
            try await world.advance(by: .days(1))
            #expect(try await world.deliveries().count == 1)
        }
    }

    @Test func promptsAreStubbed() async throws {
        try await withWorld { world in
            try await world.prompts([
                .init("Envía*", jobs: [["cronExpression": "0 9 * * 1"]]), .init("*", decision: .reject),
            ])
            _ = try await world.api.scheduleFromPrompt(.init(prompt: "Envía el informe", createdBy: "me"))
            #expect(try await world.jobs().count == 1)
        }
    }
}
