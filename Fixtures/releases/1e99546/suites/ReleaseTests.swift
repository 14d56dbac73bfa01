// A user's tests, written for the Swift package 0.8.0. Never edit this file.
import Scheduler0Testing
import Testing

@Suite struct ReleaseTests {
    @Test func aWeek() async throws {
        try await withWorld { world in
            let prompt = "Remind me to stretch every day from December 28 to January 3 at 8pm"
            _ = try await world.client().scheduleFromPrompt(.init(prompt: prompt, createdBy: "app"))
            #expect(try await world.advance(by: .days(7)).succeeded == 3)
        }
    }
}
