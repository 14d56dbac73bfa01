import Scheduler0API
import Scheduler0Client
import Synchronization

/// Counts the executions that the home account uses from now on.
extension Counter {
    /// Skips the current check if others may use the quota too, or if several nodes each hold a share of it.
    static func quota(_ test: TestContext, settles: Bool?) async throws -> Counter {
        guard test.callers.ownsHome, let admin = test.callers.admin else {
            throw test.skipped(because: SkipReason.noOwnAccount)
        }
        guard (try? await test.unrecorded.callers.admin?.listNodes())?.count ?? 1 == 1 else {
            throw test.skipped(because: "several nodes share the execution quota")
        }
        if test.isCached { throw test.skipped(because: SkipReason.cached) }
        return try await Counter(test, settles: settles) {
            try await 0 &- admin.getExecutionCount(test.home.account).executionCount
        }
    }

    /// Like `quota`, but it leaves the current check alone and does not wait.
    static func quotaIfCountable(_ test: TestContext) async -> Counter? {
        defer { test.recorder.state.withLock { $0.seen.skipReason = nil } }
        return try? await quota(test.unrecorded, settles: false)
    }
}
