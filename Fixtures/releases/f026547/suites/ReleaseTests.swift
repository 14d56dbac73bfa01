// A user's tests, written for the Swift package 0.9.2. Never edit this file.
import Scheduler0Testing
import Testing

@Suite struct ReleaseTests {
    @Test func aWeek() async throws {
        try await withWorld { world in
            let prompt = "Send the report 0900 daily"
            _ = try await world.client().scheduleFromPrompt(.init(prompt: prompt, createdBy: "app"))
            #expect(try await world.advance(by: .days(7)).succeeded == 7)
        }
    }
}
