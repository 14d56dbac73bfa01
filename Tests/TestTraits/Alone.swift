import Foundation
package import Testing

/// Runs a suite's tests one at a time, while no other test runs. A suite needs this if it awaits or measures anything.
///
/// Swift Testing starts all tests at once, on one thread per core. A synchronous test keeps its thread until it ends,
/// so a test that awaits a socket would wait for minutes behind the others. Synchronous suites need no trait: they run
/// first, in parallel. `TidyTests` fails if a suite needs this trait and lacks it.
package struct Alone: SuiteTrait, TestScoping {
    /// A suite's scope encloses the time limits of its tests, so the wait for its turn does not count against them.
    package func provideScope(
        for test: Test, testCase: Test.Case?, performing function: @Sendable () async throws -> Void
    ) async throws {
        if Self.hasTurn { return try await function() }
        await Turns.shared.wait()
        defer { Task { await Turns.shared.pass() } }
        try await Self.$hasTurn.withValue(true) {
            try await ParallelizationTrait.serialized.provideScope(for: test, testCase: testCase, performing: function)
        }
    }

    /// Whether an enclosing suite has the turn already.
    @TaskLocal private static var hasTurn = false
}

extension SuiteTrait where Self == Alone {
    package static var alone: Alone { Alone() }
}

/// The queue of the suites that run alone.
private actor Turns {
    static let shared = Turns()

    private var isTaken = false
    private var waiting: [CheckedContinuation<Void, Never>] = []

    func wait() async {
        if isTaken { return await withCheckedContinuation { waiting.append($0) } }
        isTaken = true
        await waitUntilProcessIsIdle()
    }

    func pass() {
        if waiting.isEmpty { isTaken = false } else { waiting.removeFirst().resume() }
    }

    /// Swift Testing does not say which tests are running. The suites without this trait only compute, so they have
    /// ended when the process stops using the CPU.
    private func waitUntilProcessIsIdle() async {
        var usedSeconds: Double
        repeat {
            let start = clock()
            try? await Task.sleep(for: .milliseconds(200))
            usedSeconds = Double(clock() - start) / Double(CLOCKS_PER_SEC)
        } while usedSeconds > 0.002
    }
}
