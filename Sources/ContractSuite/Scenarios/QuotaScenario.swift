import Scheduler0API
import Scheduler0Client
import WireJSON

/// Checks for a 429 once an account's monthly AI quotas are exhausted. Read in source: server-behaviour 9.4.
enum QuotaScenario {
    static let scenario = Scenario("quotas", "429 when the monthly AI quota is exhausted") { test async throws(Stop) in
        guard let admin = test.callers.admin else { return test.skip("quotas end", because: SkipReason.noAdmin) }
        guard test.callers.mayHarm else { return test.skip("quotas end", because: SkipReason.harmful) }
        guard test.callers.accounts != nil else { return test.skip("quotas end", because: SkipReason.noOwnAccount) }
        guard let party = try await test.emptyAccount(for: .quotas, tokens: 5_000) else { return }
        guard
            try await test.check(
                "a local executor can be registered", nil, { try await test.localExecutor(of: party.client) }) != nil
        else {
            return
        }
        let prompt: JSON = ["prompt": .string(PromptScenario.sentence), "createdBy": .string(test.author)]
        let conversation: JSON = [
            "messages": [["speaker": "Ann", "timestamp": "2026-03-02T09:00:00Z", "message": "Hello"]]
        ]
        for (path, body, others) in [
            (
                "/ai/prompt/classify", prompt,
                [
                    ("/ai/prompt/classify", "classifyPrompt", prompt),
                    ("/prompt/classify", "classifyPromptIntent", prompt),
                    ("/ai/suggestions/analyze", "analyzeSuggestions", conversation),
                    ("/suggestions/analyze", "analyzeConversation", conversation),
                ]
            ),
            (
                "/ai/prompt", prompt,
                [
                    ("/ai/prompt", "createJobsFromPrompt", prompt), ("/prompt", "createJobConfigurations", prompt),
                    ("/ai/schedule", "scheduleFromPrompt", prompt),
                ]
            ),
        ] {
            guard
                try await test.check(
                    "\(path) accepts 1000 requests a month", nil,
                    {
                        try await useUp(path, body, party, test)
                    }) != nil
            else { continue }
            for (other, operation, body) in others {
                try await test.check("\(other) says that the month is used up", operation) {
                    let answer = try await test.raw("POST", other, body, as: .client(party.client))
                    try test.expect(answer, status: 429, "monthly")
                    try test.expectEqual(answer.header("X-RateLimit-Remaining"), "0", "X-RateLimit-Remaining")
                    try test.expectEqual(answer.header("X-RateLimit-Limit"), "1000", "X-RateLimit-Limit")
                }
            }
        }
        try await test.check("the AI usage shows the exhausted quotas", "getAIUsage") {
            let usage = try await admin.getAIUsage(party.account)
            for (name, use) in [("prompts", usage.prompt), ("classifications", usage.classify)] {
                try test.expectEqual(use?.used, 1000, "\(name) used:")
                try test.expectEqual(use?.remaining, 0, "\(name) remaining:")
            }
        }
    }

    /// Exhausts a quota with 1,000 requests, eight at a time.
    private static func useUp(_ path: String, _ body: JSON, _ party: Caller, _ test: TestContext) async throws {
        try await withThrowingTaskGroup(of: Int.self) { group in
            for index in 0..<1000 {
                if index >= 8, let status = try await group.next() { try test.expectEqual(status, 200, "status") }
                group.addTask { try await test.raw("POST", path, body, as: .client(party.client)).status }
            }
            for try await status in group { try test.expectEqual(status, 200, "status") }
        }
    }
}
