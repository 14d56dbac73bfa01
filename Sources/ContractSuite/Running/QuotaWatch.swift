import ContractReport
import Synchronization
import WireJSON

/// Notices when a scenario has used up the execution quota of the user's account, which a plain key cannot read.
struct QuotaWatch: Sendable {
    static let message = "the account's execution quota is exhausted, and the server has deactivated its jobs"

    let test: TestContext

    /// Runs checks that spend executions. Once the quota is exhausted, it is the cause of each failure.
    static func watching(_ checks: @escaping Scenario.Checks) -> Scenario.Checks {
        { test async throws(Stop) in
            guard test.maySpendExecutions, !test.callers.ownsHome else { return try await checks(test) }
            let watch = QuotaWatch(test: test)
            var watched = test
            watched.explainFailure = { await watch.explainFailure() }
            try await checks(watched)
            _ = await watch.isExhausted()
        }
    }

    private func explainFailure() async {
        guard await isExhausted() else { return }
        let recorder = test.recorder
        if let other = recorder.state.withLock({ $0.seen.obstacle }) { recorder.ignore(cause: other.finding.cause.id) }
        recorder.change { $0.outage = Self.message }
        _ = recorder.obstruct(
            cause: "the execution quota is exhausted", Self.message,
            advice: "have the operator add executions, and see docs/reference/quotas.md for how to start the jobs again"
        )
    }

    /// The server makes an account's jobs inactive in the name of `system`.
    private func isExhausted() async -> Bool {
        let reader = RowReader(
            recorder: test.recorder, account: String(test.home.account), timeout: test.options.timeout)
        let newest = await reader.list("jobs") { _ in true } ?? []
        let isExhausted = newest.contains {
            $0["createdBy"] == .string(test.author) && $0["status"] == "inactive" && $0["modifiedBy"] == "system"
        }
        return test.recorder.state.withLock { state in
            if isExhausted { state.aftermath.hasExhaustedQuota = true }
            return state.aftermath.hasExhaustedQuota
        }
    }
}
