public import Scheduler0API

// Newer servers have the AI operations under /ai, and older servers have them at other paths (sdk-behaviour 7.1). Each
// method here tries the newer path first, and falls back to the older one if the server has no such route.
extension Scheduler0 {
    /// Turns a sentence into job configurations. It works with both older and newer servers.
    public func prompt(_ prompt: PromptRequest, account: Int64? = nil) async throws(Scheduler0Error) -> PromptAnswer {
        try await newer {
            () throws(Scheduler0Error) in
            .result(try await createJobsFromPrompt(prompt, account: account))
        } older: {
            () throws(Scheduler0Error) in
            try await createJobConfigurations(prompt, account: account)
        }
    }

    /// Classifies whether a sentence asks for a schedule. It works with both older and newer servers.
    public func classify(
        _ prompt: ClassifyRequest, account: Int64? = nil
    ) async throws(Scheduler0Error) -> ClassifyResult {
        try await newer {
            () throws(Scheduler0Error) in
            try await classifyPrompt(prompt, account: account)
        } older: {
            () throws(Scheduler0Error) in
            try await classifyPromptIntent(prompt, account: account)
        }
    }

    /// Finds commitments and requests in a conversation. It works with both older and newer servers.
    public func analyze(
        _ conversation: AnalysisRequest, account: Int64? = nil
    ) async throws(Scheduler0Error) -> Analysis {
        try await newer {
            () throws(Scheduler0Error) in
            try await analyzeSuggestions(conversation, account: account)
        } older: {
            () throws(Scheduler0Error) in
            try await analyzeConversation(conversation, account: account)
        }
    }

    /// Reads the account's AI settings. It works with both older and newer servers.
    public func aiSettings(account: Int64? = nil) async throws(Scheduler0Error) -> AISettings {
        try await newer {
            () throws(Scheduler0Error) in
            try await getAISettings(account: account)
        } older: {
            () throws(Scheduler0Error) in
            try await getAccountAISettings(account: account)
        }
    }

    /// Changes the account's AI settings. It works with both older and newer servers.
    public func changeAISettings(_ change: AISettingsUpdate, account: Int64? = nil) async throws(Scheduler0Error) {
        _ = try await newer {
            () throws(Scheduler0Error) in
            try await updateAISettings(change, account: account)
        } older: {
            () throws(Scheduler0Error) in
            try await updateAccountAISettings(change, account: account)
        }
    }

    private func newer<Value>(
        _ newer: () async throws(Scheduler0Error) -> Value, older: () async throws(Scheduler0Error) -> Value
    ) async throws(Scheduler0Error) -> Value {
        do throws(Scheduler0Error) {
            return try await newer()
        } catch {
            // The response for an unknown route has no JSON envelope, whereas the one for a missing resource has.
            guard case .refused(let refusal) = error, [404, 405].contains(refusal.status), refusal.detail == nil else {
                throw error
            }
            return try await older()
        }
    }
}
