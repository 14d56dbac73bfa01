import Scheduler0Testing
import Testing
import XCTest

// test_swift_package.py runs these tests and reads their output.

private struct OutOfTea: Error {}

extension TestWorld {
    fileprivate func schedule(_ spec: String = "0 0 9 * * *", with scheduler: Scheduler0? = nil) async throws {
        let job = JobCreate(
            projectID: 123, timezone: "UTC", executorID: 456, spec: spec, startDate: "2026-01-01T09:00:00Z",
            createdBy: "me")
        _ = try await (scheduler ?? client()).createJobsAndWait([job])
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

/// The start does not match the spec, which is only a warning by default.
@Test func difference() async throws {
    try await withWorld { try await $0.schedule("0 0 10 * * *") }
}

@Test func forgottenPath() async throws {
    try await withWorld { world in
        try await world.deliver(to: "\(world.baseURL)/hooks/due")
        try await world.schedule()
        #expect(try await world.advance(by: .days(7)).succeeded == 7)
    }
}

/// Both cases go on after an error, but one has failed by then.
@Test(arguments: [true, false]) func swept(hidesErrors: Bool) async throws {
    try await withWorld(.init(now: "2026-01-01T00:00:00Z")) { world in
        do { try await world.schedule() } catch { #expect(hidesErrors) }
        let jobs = try await world.jobs()
        #expect(jobs.count == 1)
    }
}

@MainActor @Test(arguments: ["hides", "throws", "detaches"]) func mailer(style: String) async throws {
    try await withWorld(.init(now: "2026-01-01T00:00:00Z")) { world in
        var sent = 0
        let send = { @MainActor @Sendable in
            try await world.mustSucceed("mailer.send", error: OutOfTea())
            sent += 1
        }
        try await world.deliver { _ in
            switch style {
            case "hides": _ = await Task { try await send() }.result
            case "detaches": _ = await Task.detached { try await send() }.result
            default: try await send()
            }
        }
        try await send()
        try await world.schedule(with: world.api)
        try await world.advance(by: .days(1))
        #expect(sent == 2)
    }
}

@Test func declaredCallUnderVariant() async throws {
    try await withWorld(.init(variant: "dependency-fails:send")) { world in
        try await world.deliver { _ in try await world.mustSucceed("send") }
        try await world.schedule(with: world.api)
        try await world.advance(by: .days(1))
        #expect(try await world.deliveries().first?.status == 500)
    }
}

/// The handler runs only if the deletion has failed.
@Test func cancelsSilently() async throws {
    try await withWorld(.init(now: "2026-01-01T00:00:00Z")) { world in
        try await world.deliver { _ in throw OutOfTea() }
        try await world.schedule(with: world.api)
        try? await world.client().deleteJob(1, deletedBy: "me")
        try await world.advance(by: .days(1))
    }
}

@Test(arguments: 1...40) func manyAtOnce(_: Int) async throws {
    try await withWorld { world in
        try await world.deliver { _ in }
        try await world.schedule()
        #expect(try await world.advance(by: .days(1)).succeeded == 1)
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
