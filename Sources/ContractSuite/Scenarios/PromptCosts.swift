import ContractReport
import Scheduler0API
import Scheduler0Client

/// Checks how many tokens a prompt costs. It also counts from before the first prompt, to recognise a late charge.
struct PromptCosts {
    private let test: TestContext
    private let total: Counter?

    init(_ test: TestContext) async {
        self.test = test
        total = try? await Self.tokensSpent(test.unrecorded, settles: false)
    }

    /// - Parameter answered: The number of prompts that have been answered since this value was created.
    func check(_ title: String, cost: Int64, afterPrompts answered: Int64, _ send: () async throws -> Void)
        async throws(Stop)
    {
        try await test.check(title, "getAccountTokens") {
            guard test.callers.admin != nil else { throw test.skipped(because: SkipReason.noAdmin) }
            var counter = try await Self.tokensSpent(test, settles: false)
            func mismatch(_ spent: Int64) -> Mismatch {
                Mismatch(
                    expected: "a cost of \(cost)", found: "\(spent)", about: .value("tokens"),
                    formerExpected: "tokens \(0 &- counter.before)")
            }
            // The real server charges nothing, and no wait would change that.
            let mayBeFree = test.recorder.isExcused(
                Finding(
                    operationID: "getAccountTokens", exchange: test.recorder.last?.exchange,
                    expectation: mismatch(0).expectation),
                in: Check(name: title, scenario: test.scenario, outcome: .failed))
            if await total?.mayLag(behind: mayBeFree || cost == 0 ? [0, answered] : [answered]) == true {
                counter = try await Self.tokensSpent(test, settles: true)
            }
            try await send()
            let spent = try await counter.change(expecting: mayBeFree ? 0 : cost)
            if spent == cost { return }
            // A server that seemed to charge nothing may only be late. Its total must then be exact.
            if spent > cost, let total, total.before == counter.before,
                try await total.change(expecting: answered + cost) == answered + cost
            {
                return
            }
            throw mismatch(spent)
        }
    }

    private static func tokensSpent(_ test: TestContext, settles: Bool) async throws -> Counter {
        try await Counter(test, settles: settles) {
            try await 0 &- (test.callers.admin?.getAccountTokens(test.home.account).tokens ?? 0)
        }
    }
}
