// A user's tests, written for the Swift package 0.11.0. Never edit this file.
import Scheduler0Testing
import Testing

@Suite struct ReleaseTests {
    @Test func aWeekBeginsWithAScriptedFailure() async throws {
        try await withWorld { world in
            let prompt = "Please send the report every day at 9am."
            _ = try await world.client().scheduleFromPrompt(.init(prompt: prompt, createdBy: "app"))
            try await world.outcomes(456, [.failure], then: .live)
            #expect(try await world.advance(by: .days(7)).failed == 1)
            try await world.endOutcomes(456)
            let sent = try await world.delivery(#require(await world.deliveries().first))
            #expect(sent.request.header("Content-Type") == "application/json")
        }
    }
}
