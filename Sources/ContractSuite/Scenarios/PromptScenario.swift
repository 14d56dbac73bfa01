import ContractReport
import Scheduler0API
import Scheduler0Client
import WireJSON

/// Checks that prompts are turned into job configurations, at `/ai/prompt` and `/prompt` and in both response formats.
/// Read in source: server-behaviour 10.1, 10.2.
enum PromptScenario {
    static let scenario = Scenario("prompts", "job configurations from sentences, and the classifier") {
        test async throws(Stop) in
        guard test.callers.ownsHome else { return test.skip("prompts are answered", because: SkipReason.noOwnAccount) }
        try await answers(test)
        for (path, operation) in [("/ai/prompt", "createJobsFromPrompt"), ("/prompt", "createJobConfigurations")] {
            try await refusals(path, operation, test)
            try await balance(path, operation, test)
        }
        try await classify(test)
    }

    static let sentence = "Remind me to send the report every day at 7am"
    static let question = "What is the capital of France?"

    private static func answers(_ test: TestContext) async throws(Stop) {
        let client = test.client
        let request = PromptRequest(
            prompt: sentence, purposes: ["reports"], recipients: ["me@example.com"], channels: ["email"],
            timezone: "Europe/Berlin")
        if test.mayLag(behind: .prompts) {
            try? await Counter.settle { await (try? promptsUsed(test.unrecorded), PromptCosts(test)) }
        }
        let usage = try? await Counter(test, settles: false) { try await promptsUsed(test.unrecorded) }
        let costs = await PromptCosts(test)
        let jobsBefore = try? await jobCount(test.unrecorded)
        let answered: Void? = try await test.check("a sentence becomes a job configuration", "createJobsFromPrompt") {
            let result = try await client.createJobsFromPrompt(request)
            let provider = try test.require(result.providers.first, "a provider's result")
            try test.expectEqual(provider.totalTokens, provider.inputTokens + provider.outputTokens, "totalTokens")
            try configuration(try test.require(provider.jobs.first, "a job configuration"), test)
        }
        try await test.check("an answered prompt counts once in the AI usage", "getAIUsage") {
            guard answered != nil, let usage else { throw test.skipped(because: "needs an answered prompt") }
            let used = try await usage.change(expecting: 1, deadline: test.shortDeadline)
            // The report needs a response to show.
            _ = try await promptsUsed(test)
            try test.expectEqual(used, 1, "more prompts used:")
        }
        try await test.check("a prompt creates no job", "listJobs") {
            guard answered != nil, let jobsBefore else { throw test.skipped(because: "needs an answered prompt") }
            try test.expectEqual(await jobCount(test), jobsBefore, "as many jobs as before:")
        }
        let answeredAtOldPath: Void? = try await test.check(
            "the old path answers with the same jobs", "createJobConfigurations"
        ) {
            let answer = try await client.createJobConfigurations(request)
            try configuration(try test.require(answer.jobs.first, "a job configuration"), test)
            if case .configurations = answer {
                let first = test.recorder.last?.json?["data"]?[0]
                try test.expect(
                    first?["jobs"]?[0]?["cronExpression"] == first?["cronExpression"],
                    "each element also a result of its own")
            }
        }
        try await test.check("a prompt's cronExpression is a valid spec", "createJobs") {
            let job = try test.require(
                try await client.createJobsFromPrompt(request).providers.first?.jobs.first, "a job configuration")
            let fixture = try await JobFixture(test)
            var create = fixture.job()
            create.spec = job.cronExpression
            let made = try await test.made(by: client, [create])
            try test.expectEqual(made.first?.spec, job.cronExpression, "spec")
        }
        let count: Int64 = answeredAtOldPath == nil ? 2 : 3
        try await costs.check("an answered prompt costs one token", cost: 1, afterPrompts: count) {
            _ = try await client.createJobsFromPrompt(request)
        }
        try await costs.check("a prompt that is a question costs no token", cost: 0, afterPrompts: count + 1) {
            try await test.refused(422) { () throws(Scheduler0Error) in
                try await client.createJobsFromPrompt(PromptRequest(prompt: question))
            }
        }
        // The status of a blank prompt has a check of its own.
        try await costs.check("a blank prompt costs no token", cost: 0, afterPrompts: count + 1) {
            _ = try await test.raw("POST", "/ai/prompt", ["prompt": " "])
        }
    }

    private static func promptsUsed(_ test: TestContext) async throws -> Int64 {
        try await test.callers.admin?.getAIUsage(test.home.account).prompt?.used ?? 0
    }

    private static func jobCount(_ test: TestContext) async throws -> Int64 {
        try await test.client.listJobs(.init(limit: 1)).total
    }

    private static func configuration(_ job: JobConfiguration, _ test: TestContext) throws {
        test.expectField(job.cronExpression, "0 7 * * *", "cronExpression")
        test.expectField(job.timezone, "Europe/Berlin", "timezone")
        try test.expect(["daily", "every day"].contains(job.recurrence), "a daily recurrence", found: job.recurrence)
    }

    private static func refusals(_ path: String, _ operation: String, _ test: TestContext) async throws(Stop) {
        let long = String(repeating: "a", count: 37)
        var refused = await RefusedPrompts(operation, in: test.home.account, test)
        for (title, body, word) in [
            ("no prompt", [:], "prompt"), ("a blank prompt", ["prompt": " "], "prompt"),
            ("161 characters", ["prompt": .string(String(repeating: "a", count: 161))], "160"),
            ("six purposes", ["prompt": .string(sentence), "purposes": ["a", "b", "c", "d", "e", "f"]], "purposes"),
            ("a long event", ["prompt": .string(sentence), "events": [.string(long)]], "36"),
            ("a long recipient", ["prompt": .string(sentence), "recipients": [.string(long)]], "36"),
            ("six channels", ["prompt": .string(sentence), "channels": ["a", "b", "c", "d", "e", "f"]], "channels"),
            ("an unknown timezone", ["prompt": .string(sentence), "timezone": "Mars/Olympus"], "Mars/Olympus"),
        ] as [(String, JSON, String)] {
            try await refused.check("\(title) at \(path) is refused") {
                try test.expect(try await test.raw("POST", path, body), status: 400, word)
            }
        }
        try await refused.check("a question at \(path) is refused, with the reason") {
            let answer = try await test.raw("POST", path, ["prompt": .string(question)])
            try test.expect(answer, status: 422)
            if answer.isDocumentedError { return }
            try test.expectEqual(
                answer.data["classification"]?["text"]?.stringValue, question, "the text that was classified:")
            let decision = answer.data["classification"]?["decision"]?.stringValue
            try test.expect(["reject", "clarify"].contains(decision), "reject or clarify", found: decision)
        }
        try await refused.checkLateCost()
        try await test.check("a prompt that is a number at \(path) is refused", operation) {
            try test.expect(try await test.raw("POST", path, ["prompt": 7]), status: 422, "prompt")
        }
        try await test.check("responses at \(path) count the quota down in their headers", operation) {
            let answer = try await test.raw("POST", path, ["prompt": .string(sentence)])
            try test.expect(answer, status: 200)
            for name in ["X-RateLimit-Limit", "X-RateLimit-Remaining", "X-RateLimit-Reset"] {
                try test.expect(
                    answer.header(name).flatMap { Int64($0) } != nil, "a number in \(name)", found: answer.header(name))
            }
            let next = try await test.raw("POST", path, ["prompt": .string(sentence)])
            let left = [answer, next].compactMap { $0.header("X-RateLimit-Remaining").flatMap { Int64($0) } }
            try test.expectEqual(left.last, left.first.map { $0 - 1 }, "one less in X-RateLimit-Remaining:")
        }
    }

    /// Checks that an account without tokens gets a 402.
    private static func balance(_ path: String, _ operation: String, _ test: TestContext) async throws(Stop) {
        guard let poor = try await test.emptyAccount(for: .poor) else { return }
        try await test.check("without tokens there is no answer at \(path)", operation) {
            let answer = try await test.raw("POST", path, ["prompt": .string(sentence)], as: .client(poor.client))
            try test.expect(answer, status: 402, "credits")
        }
    }

    private static func classify(_ test: TestContext) async throws(Stop) {
        let client = test.client
        let rejected = try await test.check("a request is allowed, a question is not", "classifyPrompt") {
            let yes = try await client.classifyPrompt(ClassifyRequest(prompt: sentence))
            try test.expectEqual(yes.classification?.decision, "allow", "the decision on a request")
            try test.expectEqual(yes.classification?.text, sentence, "the text")
            let no = try await client.classifyPrompt(ClassifyRequest(prompt: question, locale: "en-GB"))
            try test.expectEqual(no.classification?.decision, "reject", "the decision on a question")
            return no
        }
        if let rejected {
            try await test.check("the old path classifies alike", "classifyPromptIntent") {
                try test.expectEqual(
                    await client.classifyPromptIntent(ClassifyRequest(prompt: question)), rejected,
                    "the same at the old path:")
            }
        }
        for (path, operation) in [
            ("/ai/prompt/classify", "classifyPrompt"), ("/prompt/classify", "classifyPromptIntent"),
        ] {
            for (body, word) in [([:], "prompt"), (["prompt": .string(sentence), "locale": "fr"], "fr")]
                as [(JSON, String)]
            {
                try await test.check("\(path) refuses \(body.text)", operation) {
                    try test.expect(try await test.raw("POST", path, body), status: 400, word)
                }
            }
        }
    }
}
