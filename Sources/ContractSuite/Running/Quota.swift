import Scheduler0API
import Scheduler0Client
import Synchronization

/// Counts the executions that the home account uses from now on.
struct Quota: Sendable {
    private let test: TestContext
    private let admin: Scheduler0
    private let before: Int64

    /// Skips the current check if others may use the quota too, or if several nodes each hold a share of it.
    init(_ test: TestContext) async throws {
        guard test.callers.ownsHome, let admin = test.callers.admin else {
            throw test.skipped(because: SkipReason.noOwnAccount)
        }
        guard (try? await test.unrecorded.callers.admin?.listNodes())?.count ?? 1 == 1 else {
            throw test.skipped(because: "several nodes share the execution quota")
        }
        if test.isCached { throw test.skipped(because: SkipReason.cached) }
        self.test = test
        self.admin = admin
        before = try await admin.getExecutionCount(test.home.account).executionCount
    }

    /// Like the initialiser, but it leaves the current check alone.
    static func ifCountable(_ test: TestContext) async -> Quota? {
        defer { test.recorder.state.withLock { $0.seen.skipReason = nil } }
        return try? await Quota(test.unrecorded)
    }

    /// Waits briefly for `minimum` executions to be used, and returns how many are.
    func spent(atLeast minimum: Int64 = 0) async throws -> Int64 {
        try await test.poll(deadline: test.shortDeadline) {
            try await before &- admin.getExecutionCount(test.home.account).executionCount
        } until: {
            $0 >= minimum
        }
    }
}
