// A user's tests, written for the Swift package 0.10.1. Never edit this file.
import Scheduler0Testing
import Testing

@Suite struct ReleaseTests {
    @Test func aCrowdedWeek() async throws {
        try await withWorld { world in
            let prompt = "Please send the report every day at 9am."
            for _ in 1...40 { _ = try await world.client().scheduleFromPrompt(.init(prompt: prompt, createdBy: "app")) }
            try await world.fault(.webhookTwice)
            #expect(try await world.advance(by: .days(7)).succeeded == 280)
        }
    }
}
