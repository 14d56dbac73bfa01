import MockCore
import Testing
import WireJSON

/// Checks that the usage agrees with the prompt log, the ledger and the faults. Read in source: server-behaviour 10.6.
@Suite struct AIUsageTests {
    private let test: TestWorld

    init() throws { test = try TestWorld() }

    private var usage: JSON { test.call("GET", "/accounts/123/ai/usage").data }

    private func prompt() -> Int { test.call("POST", "/ai/prompt", ["prompt": "Remind me every day at 9am"]).status }

    @Test func theCostIsTheChargeWithoutItsMarkupAndIsSummedByPeriod() throws {
        #expect([prompt(), prompt()] == [200, 200])
        let row = try #require(test.call("GET", "/ai/prompt-requests").data["requests"]?[0])
        let micros = try 3 * #require(row["input_tokens"]?.intValue) + 15 * #require(row["output_tokens"]?.intValue)
        #expect(row["estimated_cost_usd"] == .double(Double(micros) / 1e6))
        #expect(usage["estimatedCostUsd"] == .double(Double(2 * micros) / 1e6))
        let charge = test.call("GET", "/internal/accounts/123/ledger").data["ledger"]?[0]?["amountMicros"]
        #expect(charge == .int(-(micros * 12 + 9) / 10))
        try test.advance(by: "31d")
        _ = test.control("PUT", "faults/models-fail")
        #expect(prompt() == 500)
        #expect(usage["estimatedCostUsd"] == 0)
    }

    @Test(
        arguments: [
            (["times": 1], [0, 0], [429, 200]), (["after": 1], [1000, 1000], [200, 429]),
            (["where": ["path": "/ai/prompt/classify"]], [1000, 0], [200, 200]),
        ] as [(JSON, [JSON], [Int])])
    func theUsageShowsTheFaultWithoutUsingItUp(parameters: JSON, remaining: [JSON], statuses: [Int]) {
        _ = test.control("PUT", "faults/ai-quota-used", parameters)
        #expect(["prompt", "classify"].compactMap { usage[$0]?["remaining"] } == remaining)
        #expect(test.call("GET", "/accounts/123/prompt-count").data["requestCount"] == remaining[0])
        #expect([prompt(), prompt()] == statuses)
    }
}
