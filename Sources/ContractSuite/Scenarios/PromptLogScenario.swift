import Scheduler0API
import Scheduler0Client
import WireJSON

/// The log of prompts. Read in source: server-behaviour 10.6.
enum PromptLogScenario {
    static let scenario = Scenario("prompt-log", "prompts are logged") { test async throws(Stop) in
        guard test.callers.ownsHome else { return test.skip("prompts are logged", because: SkipReason.noOwnAccount) }
        let client = test.client
        let mark = test.unique("log")
        let bystander = try await Bystander.watching(test)
        var werePromptsSent = false
        try await test.check("an answered and a refused prompt are logged", "listPromptRequests") {
            _ = try await client.createJobsFromPrompt(PromptRequest(prompt: PromptScenario.sentence))
            _ = try await client.createJobsFromPrompt(
                PromptRequest(prompt: "Remind me to read \(mark) every day at 7am"))
            try await test.refused(422) { () throws(Scheduler0Error) in
                try await client.createJobsFromPrompt(PromptRequest(prompt: "What is \(mark)?"))
            }
            werePromptsSent = true
            let log = try await client.listPromptRequests(.init(search: mark))
            try test.expectEqual(log.total, 2, "entries")
            try test.expectEqual(
                log.items.map(\.status), ["skipped_intent", "success"], "their states, the newest first:")
            try test.expect(log.items.allSatisfy { $0.accountID == test.home.account }, "entries of the account only")
            let answered = try test.require(log.items.last, "an entry")
            test.expectField(answered.prompt, "Remind me to read \(mark) every day at 7am", "the prompt")
            try test.expect(answered.output.contains("0 7 * * *"), "the answer in the output", found: answered.output)
            try test.expectEqual(
                answered.totalTokens, answered.inputTokens + answered.outputTokens, "total_tokens")
        }
        try await bystander?.checkThatNothingChanged(by: "prompts") {
            _ = try await client.createJobsFromPrompt(
                PromptRequest(prompt: "Remind me to read \(test.unique()) every day at 7am"))
            try await test.refused(422) { () throws(Scheduler0Error) in
                try await client.createJobsFromPrompt(PromptRequest(prompt: "What is \(test.unique())?"))
            }
        }
        try await test.check("the log is filtered, ordered and paged", "listPromptRequests") {
            guard werePromptsSent else { throw test.skipped(because: "needs answered prompts") }
            let up = try await client.listPromptRequests(.init(search: mark, direction: .ascending))
            try test.expectEqual(up.items.map(\.status), ["success", "skipped_intent"], "the oldest first:")
            let some = try await client.listPromptRequests(.init(status: "success", search: mark))
            try test.expectEqual(some.items.map(\.status), ["success"], "one of the states:")
            let entry = try test.require(some.items.first, "an entry")
            for query in [
                PromptLogQuery(provider: entry.provider, search: mark), .init(model: entry.model, search: mark),
                .init(search: mark, start: "2000-01-01T00:00:00Z"),
            ] {
                let same = try await client.listPromptRequests(query)
                if same.items.contains(where: { $0.id == entry.id }) { continue }
                throw Mismatch(
                    expected: "entry \(entry.id), which matches the filter", found: "none",
                    formerExpected: "entry \(entry.id) for \(query)")
            }
            for query in [
                PromptLogQuery(provider: "nobody", search: mark), .init(model: "abacus", search: mark),
                .init(search: mark, start: "2999-01-01T00:00:00Z"), .init(search: mark, end: "2000-01-01T00:00:00Z"),
            ] {
                let total = try await client.listPromptRequests(query).total
                if total == 0 { continue }
                throw Mismatch(
                    expected: "no entry, since none matches the filter", found: "\(total)",
                    formerExpected: "entries for \(query): 0")
            }
            let page = try await client.listPromptRequests(.init(limit: 1, offset: 1, search: mark))
            try test.expectEqual(
                page.items.map(\.id), [try test.require(up.items.first?.id, "an entry")], "the second page:")
            try test.expectEqual(page.total, 2, "total")
            try test.expectEqual(page.limit, 1, "limit")
            try test.expectEqual(page.offset, 1, "offset")
        }
        try await test.check("a page of the log has no more entries than its limit", "listPromptRequests") {
            guard werePromptsSent else { throw test.skipped(because: "needs answered prompts") }
            try test.expectEqual(await client.listPromptRequests(.init(limit: 1)).items.count, 1, "entries:")
        }
        let sizes = test.recorder.pageSizes(of: "ai/prompt-requests")
        for (query, limit) in [
            ("", sizes.standard), ("?limit=0", sizes.standard), ("?limit=abc", sizes.standard),
            ("?limit=1000", min(sizes.maximum, 1_000)), ("?limit=7", 7),
        ] {
            try await test.check("/ai/prompt-requests\(query) is a page of \(limit)", "listPromptRequests") {
                let data = try test.expect(try await test.raw("GET", "/ai/prompt-requests\(query)"), status: 200).data
                try test.expectEqual(data["limit"]?.intValue, limit, "limit")
            }
        }
        try await test.check("the old path returns the same log", "listAccountPromptRequests") {
            try await test.expectSame("the same log:", by: Comparison("/ai/prompt-requests", test)) {
                try await client.listPromptRequests(.init(search: mark))
            } and: {
                try await client.listAccountPromptRequests(.init(search: mark))
            }
        }
    }
}
