// A user's tests, written for the Swift package 0.10.0. Never edit this file.
import Scheduler0Testing
import Testing

@Suite struct ReleaseTests {
    @Test func aWeek() async throws {
        try await withWorld { world in
            try await world.fault(.webhookTwice)
            let prompt = "Please send up to 10 emails every day at 9am."
            _ = try await world.client().scheduleFromPrompt(.init(prompt: prompt, createdBy: "app"))
            #expect(try await world.advance(by: .days(7)).succeeded == 7)
        }
    }
}
