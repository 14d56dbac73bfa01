import Scheduler0Testing
import Testing
import XCTest

// test_swift_package.py runs these tests and reads their output.

private struct OutOfTea: Error {}

extension TestWorld {
    fileprivate func schedule(_ spec: String = "0 0 9 * * *") async throws {
        let job = JobCreate(
            projectID: 123, timezone: "UTC", executorID: 456, spec: spec, startDate: "2026-01-01T09:00:00Z",
            createdBy: "me")
        _ = try await client().createJobsAndWait([job])
    }
}

struct Outcomes {
    @Test(arguments: ["right", "wrong"]) func expectation(word: String) async throws {
        try await withWorld { _ in #expect(word == "right") }
    }

    @MainActor @Test func error() async throws {
        try await withWorld { _ in throw OutOfTea() }
    }

    @Test func handlerThrows() async throws {
        try await withWorld { world in
            try await world.deliver { _ in throw OutOfTea() }
            try await world.schedule()
            try #require(await world.advance(by: .days(3)).succeeded == 3)
        }
    }

    @Test func expectationInHandler() async throws {
        try await withWorld { world in
            try await world.deliver { #expect($0.job.data == "coffee") }
            try await world.schedule()
            try await world.advance(by: .days(1))
        }
    }

    /// A time limit cancels a test in the same way, but takes at least a minute.
    @Test func handlerHangs() async throws {
        let (calls, call) = AsyncStream.makeStream(of: Void.self)
        let test = Task {
            try await withWorld { world in
                try await world.deliver { _ in await withUnsafeContinuation { _ in call.finish() } }
                try await world.schedule()
                try await world.advance(by: .days(1))
            }
        }
        for await _ in calls {}
        test.cancel()
        try await test.value
    }

    @Test func knownIssueAndWarning() async throws {
        try await withWorld { _ in
            withKnownIssue { throw OutOfTea() }
            Issue.record("only a warning", severity: .warning)
        }
    }

    @Test func skipped() async throws {
        try await withWorld { _ in try Test.cancel() }
    }
}

@Test func difference() async throws {
    try await withWorld { try await $0.schedule("0 9 * * *") }
}

/// Both cases go on after an error, but one has failed by then.
@Test(arguments: [true, false]) func swept(hidesErrors: Bool) async throws {
    try await withWorld(.init(now: "2026-01-01T00:00:00Z")) { world in
        do { try await world.schedule() } catch { #expect(hidesErrors) }
        let jobs = try await world.jobs()
        #expect(jobs.count == 1)
    }
}

final class OutcomeTests: XCTestCase {
    func testAssertion() async throws { try await withWorld { _ in XCTAssertEqual(0, 3) } }

    func testError() async throws { try await withWorld { _ in throw OutOfTea() } }

    func testSkipped() async throws { try await withWorld { _ in throw XCTSkip() } }

    func testPasses() async throws { try await withWorld { try await $0.schedule() } }
}

extension OutcomeTests {
    /// This only has to compile.
    @MainActor func onTheMainActor() async throws { try await withWorld { _ in MainActor.assertIsolated() } }
}
