import Scheduler0API
import Scheduler0Client
import WireJSON

/// Checks an account's AI models and provider keys, which must be masked. Read in source: server-behaviour 9.5, 9.6.
enum AISettingsScenario {
    static let scenario = Scenario("ai-settings", "the model catalogue and an account's AI settings") {
        test async throws(Stop) in
        let client = test.client
        try await test.check("every provider has one default model", "listAIModels") {
            let catalogue = try await client.listAIModels()
            try test.expectEqual(
                Set(catalogue.keys), ["anthropic", "bedrock", "openai", "openrouter", "platform"], "providers")
            for (provider, models) in catalogue {
                try test.expectEqual(models.count { $0.isDefault }, 1, "default models of \(provider):")
                try test.expectEqual(Set(models.map(\.id)).count, models.count, "different models of \(provider):")
            }
        }
        guard test.callers.ownsHome else {
            return test.skip("settings are written", "updateAISettings", because: SkipReason.noOwnAccount)
        }
        for (path, title) in [("/ai/settings", "new"), ("/account/ai-settings", "old")] {
            try await settings(path, title, test)
        }
        try await test.check("the old path returns the same settings", "getAccountAISettings") {
            try await test.expectSame("the same at the old path:", by: Comparison("/ai/settings", test)) {
                try await client.getAISettings()
            } and: {
                try await client.getAccountAISettings()
            }
        }
        try await typed(test)
        // A key cannot be removed, and the checks above need a provider without one.
        guard let other = test.callers.other else { return }
        var elsewhere = test
        elsewhere.callers.home = other
        try await test.check("the fallback models are stored in their order", "updateAISettings") {
            let body: JSON = ["openai_api_key": "first", "active_models": UpdatedFields.models]
            try test.expect(await elsewhere.raw("PUT", "/ai/settings", body), status: 200)
            let stored = try test.expect(await elsewhere.raw("GET", "/ai/settings"), status: 200).data
            try expectModels(UpdatedFields.models, in: stored, test)
        }
        try await UpdatedFields.aiSettings(elsewhere).check()
    }

    private static func expectModels(_ models: JSON, in settings: JSON, _ test: TestContext) throws {
        if Comparison("/ai/settings", test)["active_models"].agree(settings["active_models"], models) { return }
        try test.expectEqual(settings["active_models"], models, "active_models")
    }

    private static func settings(_ path: String, _ title: String, _ test: TestContext) async throws(Stop) {
        let operation = path == "/ai/settings" ? "updateAISettings" : "updateAccountAISettings"
        for key in ["openai_api_key", "openaiApiKey"] {
            try await test.check("a key is stored and masked (\(title) path, \(key))", operation) {
                let secret = test.unique("sk-suite")
                test.recorder.keepSecret(secret, "an AI key, shown")
                let body: JSON = .object(
                    JSONObject([
                        (key: key, value: .string(secret)),
                        (key: "active_models", value: [["provider": "openai", "model": "gpt-4o"]]),
                    ]))
                try test.expect(try await test.raw("PUT", path, body), status: 200)
                let read = try test.expect(try await test.raw("GET", path), status: 200).data
                try test.expectEqual(read["openai_api_key"]?.stringValue, "•", "the key, masked:")
                try expectModels(body.field("active_models"), in: read, test)
            }
        }
        for (name, model, word) in [
            ("without provider", ["model": "gpt-4o"], "provider"), ("without model", ["provider": "openai"], "model"),
            ("of an unknown model", ["provider": "openai", "model": "abacus"], "abacus"),
            ("of a provider without key", ["provider": "openrouter", "model": "openai/gpt-4.1-mini"], "key"),
        ] as [(String, JSON, String)] {
            try await test.check("a choice \(name) is refused (\(title) path)", operation) {
                let body: JSON = ["active_models": [model]]
                try test.expect(try await test.raw("PUT", path, body), status: 422, word)
                let read = try await test.raw("GET", path)
                try test.expectEqual(
                    read.data["active_models"]?[0]?["model"]?.stringValue, "gpt-4o", "the choice as it was:")
            }
        }
    }

    private static func typed(_ test: TestContext) async throws(Stop) {
        let client = test.client
        try await test.check(
            "an update keeps omitted keys, and clears omitted models and the region", "updateAISettings"
        ) {
            _ = try await client.updateAISettings(
                AISettingsUpdate(
                    activeModels: [
                        ActiveModel(provider: "platform", model: "global.anthropic.claude-sonnet-4-5-20250929-v1:0")
                    ],
                    bedrockRegion: "eu-central-1"))
            let read = try await client.getAISettings()
            try test.expectEqual(read.accountID, test.home.account, "account_id")
            try test.expectEqual(read.openAIAPIKey, "•", "the key, still there:")
            try test.expectEqual(read.bedrockRegion, "eu-central-1", "bedrock_region")
            try test.expectEqual(read.activeModels.first?.provider, "platform", "the first provider:")

            _ = try await client.updateAISettings(AISettingsUpdate())
            let cleared = try await client.getAISettings()
            try test.expectEqual(cleared.activeModels, [], "active_models")
            try test.expect((cleared.bedrockRegion ?? "").isEmpty, "no region", found: cleared.bedrockRegion)
        }
    }
}
