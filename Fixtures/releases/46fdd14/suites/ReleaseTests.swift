// A user's tests, written for the Swift package 0.9.0. Never edit this file.
import Scheduler0Testing
import Testing

@Suite struct ReleaseTests {
    @Test func aWeek() async throws {
        try await withWorld { world in
            let prompt = "Remind me to stretch every 4 hours from 9:00 to 5:00"
            _ = try await world.client().scheduleFromPrompt(.init(prompt: prompt, createdBy: "app"))
            #expect(try await world.advance(by: .days(7)).succeeded == 21)
        }
    }
}
