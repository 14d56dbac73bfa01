import ContractReport

/// Checks that a series of refused prompts costs and creates nothing. It has no prompt of its own, since that could
/// reach a model. Observed: observed 11 (E7).
struct RefusedPrompts {
    private let operationID: String
    private let account: Int64
    private let test: TestContext
    /// The counters before the series, if they lag and every prompt so far has seemed to be refused at no cost.
    private var start: AccountView?

    private static let title = "a refusal costs nothing"

    init(_ operationID: String, in account: Int64, _ test: TestContext) async {
        (self.operationID, self.account, self.test) = (operationID, account, test)
        let isAccepted = test.options.baseline?.lists("\(test.scenario): \(Self.title)") == true
        if test.hasLaggingCounter, !test.isCached, !isAccepted { start = try? await settledCounters() }
    }

    /// Runs the check of a prompt that must be refused, and then checks its cost.
    mutating func check(_ title: String, _ body: () async throws -> Void) async throws(Stop) {
        let rows = operationID == "scheduleFromPrompt" ? ["projects"] : []
        let parts = AccountView.aiCounters(of: account) + rows.map(AccountView.Part.list)
        var before = await AccountView(parts, of: account, test)
        var isFree = false
        try await test.check(title, operationID, body)
        try await test.check("\(Self.title) (\(title))", operationID) {
            // A counter can show an earlier prompt late, so its change counts only if the refusal repeats it twice.
            for repeats in 0...2 {
                let request = test.recorder.last
                guard request?.exchange.status ?? 0 >= 400 else { throw test.skipped(because: SkipReason.notRefused) }
                let after = await AccountView(parts, of: account, test)
                if before.isEmpty || after.isEmpty { throw test.skipped(because: SkipReason.unreadableAccount) }
                let changes = try await after.changes(since: before)
                isFree = changes.isEmpty
                if isFree || changes.contains(where: { $0.aspect == "new" }) || repeats == 2 {
                    return test.report(changes, by: request)
                }
                try await Task.sleep(for: test.hasLaggingCounter ? Counter.lag : .milliseconds(500))
                before = await AccountView(parts, of: account, test)
                try? await body()
            }
        }
        if !isFree { start = nil }
    }

    /// Ends the series. Counters that lag show its cost only now.
    func checkLateCost() async throws(Stop) {
        guard let start else { return }
        let request = test.recorder.last
        try await test.check("a refused \(operationID) is not charged later", operationID) {
            try await test.report(settledCounters().changes(since: start), by: request)
        }
    }

    private func settledCounters() async throws -> AccountView {
        try await AccountView.letAICountersSettle(of: account, test)
        return await AccountView(AccountView.aiCounters(of: account), of: account, test)
    }
}
