import Scheduler0API
import Scheduler0Client
import Synchronization
import WireJSON

/// Checks for a 429 once an account's monthly AI quotas are exhausted. Read in source: server-behaviour 9.4.
enum QuotaScenario {
    static let scenario = Scenario("quotas", "429 when the monthly AI quota is exhausted") { test async throws(Stop) in
        guard let admin = test.callers.admin else { return test.skip("quotas end", because: SkipReason.noAdmin) }
        if let reason = test.permissions.objection(to: .cluster) { return test.skip("quotas end", because: reason) }
        guard test.callers.accounts != nil else { return test.skip("quotas end", because: SkipReason.noOwnAccount) }
        guard let party = try await test.emptyAccount(for: .quotas, tokens: 5_000) else { return }
        guard
            try await test.check(
                "a local executor can be registered", nil, { try await test.localExecutor(of: party.client) }) != nil
        else {
            return
        }
        let prompt: JSON = [
            "prompt": .string(PromptScenario.sentence), "createdBy": .string(test.author),
            "project": ["name": .string(test.unique())],
        ]
        let conversation: JSON = [
            "messages": [["speaker": "Ann", "timestamp": "2026-03-02T09:00:00Z", "message": "Hello"]]
        ]
        var exhaustedCount = 0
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
            exhaustedCount += 1
            for (other, operation, body) in others {
                try await test.check("\(other) says that the month is used up", operation) {
                    if operation == "scheduleFromPrompt" { await QueueLead(test).lower() }
                    let answer = try await test.raw("POST", other, body, as: .client(party.client))
                    expectExhaustedQuota(test)
                    try test.expect(answer, status: 429, "monthly")
                    try test.expectEqual(answer.header("X-RateLimit-Remaining"), "0", "X-RateLimit-Remaining")
                    try test.expectEqual(answer.header("X-RateLimit-Limit"), "1000", "X-RateLimit-Limit")
                }
            }
        }
        try await test.check("the AI usage shows the exhausted quotas", "getAIUsage") {
            guard exhaustedCount == 2 else { throw test.skipped(because: "a quota could not be exhausted") }
            let usage = try await test.counter {
                try await admin.getAIUsage(party.account)
            } until: {
                $0.prompt?.used ?? 0 >= 1000 && $0.classify?.used ?? 0 >= 1000
            }
            for (name, use) in [("prompts", usage.prompt), ("classifications", usage.classify)] {
                try test.expectEqual(use?.used, 1000, "\(name) used:")
                try test.expectEqual(use?.remaining, 0, "\(name) remaining:")
            }
        }
    }

    /// Elsewhere an exhausted quota skips a check that fails. Here it is the subject.
    private static func expectExhaustedQuota(_ test: TestContext) {
        test.recorder.state.withLock { if $0.seen.exhaustion == SkipReason.noAIQuota { $0.seen.exhaustion = nil } }
    }

    /// Exhausts a quota with 1,000 requests, eight at a time.
    private static func useUp(_ path: String, _ body: JSON, _ party: Caller, _ test: TestContext) async throws {
        defer { expectExhaustedQuota(test) }
        // On the real server, an account's first prompts fail if they overlap.
        try test.expectEqual(await test.raw("POST", path, body, as: .client(party.client)).status, 200, "status")
        try await withThrowingTaskGroup(of: Int.self) { group in
            for index in 0..<999 {
                if index >= 8, let status = try await group.next() { try test.expectEqual(status, 200, "status") }
                group.addTask { try await test.raw("POST", path, body, as: .client(party.client)).status }
            }
            for try await status in group { try test.expectEqual(status, 200, "status") }
        }
    }
}
