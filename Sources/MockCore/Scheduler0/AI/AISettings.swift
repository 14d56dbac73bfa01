import CivilTime
import HTTPSyntax
import WireJSON

/// `/ai/settings` and `/account/ai-settings`. Documented: README, AI Provider Settings. Read in source: server-behaviour 9.5.
enum AISettings {
    static let handlers: [String: Handler] = ["getAISettings": get, "updateAISettings": update]

    /// The snake_case names of the fields that hold the providers' keys.
    private static let keyNames = [
        "openai_api_key", "anthropic_api_key", "bedrock_access_key_id", "bedrock_secret_key", "openrouter_api_key",
    ]

    private static func get(_ request: Request) throws -> HTTPResponse {
        let account = try request.accountID
        let stored = try StoredAISettings.find(account, request.db)
        var members = ObjectBuilder(request.api.quirks)
        members.add("account_id", account)
        if !request.api.meets(.settingsWithoutModel) {
            members.add("provider", stored?.provider ?? stored?.activeModels.first?["provider"]?.stringValue ?? "")
            members.add("model", stored?.model ?? stored?.activeModels.first?["model"]?.stringValue ?? "")
        }
        let models = stored?.activeModels ?? []
        if !(models.isEmpty && request.has(.zeroDates)) { members.add("active_models", .array(models)) }
        for name in keyNames where stored?.keys[name] != nil { members.add(name, "•") }
        if let region = stored?.region, !region.isEmpty { members.add("bedrock_region", region) }
        members.add("date_created", orNull: stored?.dateCreated)
        members.add("date_modified", ifSet: stored?.dateModified)
        return .success(members.json)
    }

    private static func update(_ request: Request) throws -> HTTPResponse {
        if request.body == nil { try request.api.refuse(.trailingTextIgnored, .settingsBodyRequired) }
        let json = try (try? request.streamedBody?.get()) ?? request.json()
        if json.isNull { throw Problem.bodyRequired(second: nil) }
        let fields = try Fields(json, structName: "AISettings")
        let account = try request.accountID
        let old = try StoredAISettings.find(account, request.db)
        var keys = old?.keys ?? [:]
        for name in keyNames {
            if let key = try text(name, fields, request) { keys[name] = key }
        }
        let models = try models(fields, keys: keys, request)
        let provider = try topLevel("provider", fields, request)
        let model = try topLevel("model", fields, request)
        if let provider { try check(provider: provider, model: model ?? "", place: 0, keys: keys) }
        try request.db.run(
            """
            INSERT OR REPLACE INTO ai_settings (account_id, provider, model, active_models, openai_api_key,
                anthropic_api_key, bedrock_access_key_id, bedrock_secret_key, openrouter_api_key, bedrock_region,
                date_created, date_modified) VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)
            """,
            SQLArguments(
                [account, provider ?? old?.provider, model ?? old?.model, JSON.array(models).text]
                    + keyNames.map { keys[$0] as any StoredValue }
                    + [try text("bedrock_region", fields, request) ?? "", old?.dateCreated ?? request.now, request.now])
        )
        return .success(["message": "AI settings saved"])
    }

    /// Python sends camelCase, the other clients snake_case. Documented: sdk-behaviour 7.4.
    private static func text(_ name: String, _ fields: Fields, _ request: Request) throws -> String? {
        if let text = try fields.text(name) { return text }
        guard let text = try fields.text(camelCase(name)) else { return nil }
        return isIgnored(camelCase(name), request) ? nil : text
    }

    private static func topLevel(_ name: String, _ fields: Fields, _ request: Request) throws -> String? {
        guard let text = try fields.text(name) else { return nil }
        let drops = "the real server drops a top-level \(name)"
        return request.api.meets(.settingsWithoutModel, at: "/\(name)", drops) ? nil : text
    }

    private static func isIgnored(_ name: String, _ request: Request) -> Bool {
        request.api.meets(.snakeCaseSettingsOnly, at: "/\(name)", "the real server ignores \(name)")
    }

    private static func camelCase(_ name: String) -> String {
        let words = name.split(separator: "_")
        return words.dropFirst().reduce(String(words[0])) { $0 + $1.prefix(1).uppercased() + $1.dropFirst() }
    }

    /// Validates each entry completely before the next, which decides the error for a list with several mistakes.
    private static func models(_ fields: Fields, keys: [String: String], _ request: Request) throws -> [JSON] {
        var value = fields.value("active_models")
        if value == nil, let other = fields.value("activeModels"), !isIgnored("activeModels", request) { value = other }
        guard let value else { return [] }
        guard case .array(let elements) = value else {
            throw Problem.wrongType(found: value.goKind, goType: "[]models.AIModel", field: "AISettings.active_models")
        }
        return try elements.enumerated().map { index, element in
            let item = try Fields(element, structName: "AIModel")
            guard let provider = try item.text("provider") else {
                throw Problem.settingsInvalid("active_models[\(index)]: provider is required")
            }
            guard let model = try item.text("model") else {
                throw Problem.settingsInvalid("active_models[\(index)]: model is required")
            }
            try check(provider: provider.trimmed, model: model.trimmed, place: index, keys: keys)
            let sent: JSON = ["provider": .string(provider), "model": .string(model)]
            let trimmed: JSON = ["provider": .string(provider.trimmed), "model": .string(model.trimmed)]
            return sent != trimmed && request.api.meets(.modelNamesKeepSpaces) ? sent : trimmed
        }
    }

    /// Read in source: server-behaviour 9.5, PUT body. An empty model means the provider's default (README).
    private static func check(provider: String, model: String, place: Int, keys: [String: String]) throws {
        let provider = provider.lowercased()
        let isKnown =
            model.isEmpty
            ? AIModels.knows(provider: provider) : AIModels.knows(provider: provider, model: model.lowercased())
        guard isKnown else {
            throw Problem.settingsInvalid(
                "active_models[\(place)]: model \"\(model)\" is not approved for provider \"\(provider)\"; "
                    + "use GET /api/v1/ai/models for the approved list")
        }
        guard hasKey(provider, keys) else {
            throw Problem.settingsInvalid(
                "active_models[\(place)]: no API key set for provider \"\(provider)\"; "
                    + "supply the key in the same request or set it first")
        }
    }

    private static func hasKey(_ provider: String, _ keys: [String: String]) -> Bool {
        switch provider {
        case "platform": true
        case "bedrock": keys["bedrock_access_key_id"] != nil && keys["bedrock_secret_key"] != nil
        default: keys["\(provider)_api_key"] != nil
        }
    }
}

/// A row of `ai_settings`.
struct StoredAISettings {
    let provider: String?
    let model: String?
    let activeModels: [JSON]
    let keys: [String: String]
    let region: String?
    let dateCreated: Instant
    let dateModified: Instant?

    private enum Column: Int, SelectedColumn {
        case provider, model, activeModels, openaiAPIKey, anthropicAPIKey, bedrockAccessKeyID, bedrockSecretKey
        case openrouterAPIKey, bedrockRegion, dateCreated, dateModified
    }

    private static let columns = Column.list
    private static let keyColumns = [
        Column.openaiAPIKey, .anthropicAPIKey, .bedrockAccessKeyID, .bedrockSecretKey, .openrouterAPIKey,
    ].reduce(into: [String: Column]()) { $0[$1.sqlName] = $1 }

    static func find(_ account: Int64, _ db: Database) throws -> StoredAISettings? {
        try db.first(
            "SELECT \(columns) FROM ai_settings WHERE account_id = ?", [account], StoredAISettings.init)
    }

    private init(_ row: Row) {
        let row = row.named(Column.self)
        provider = row[.provider]
        model = row[.model]
        activeModels = (try? JSON.parse(row[.activeModels] as String))?.arrayValue ?? []
        keys = Self.keyColumns.compactMapValues { row[$0] as String? }
        region = row[.bedrockRegion]
        dateCreated = row[.dateCreated]
        dateModified = row[.dateModified]
    }

    /// The models that handle prompts, in the order in which they are tried.
    var models: [AIModel] {
        let active = activeModels.compactMap { entry in
            entry["provider"]?.stringValue.map {
                AIModel(provider: $0.trimmed, named: entry["model"]?.stringValue?.trimmed)
            }
        }
        return active.isEmpty ? provider.map { [AIModel(provider: $0, named: model)] } ?? [] : active
    }
}

struct AIModel {
    let provider: String
    let model: String

    /// Without a name, the provider's default model is used.
    init(provider: String, named name: String?) {
        self.provider = provider
        model = name.flatMap { $0.isEmpty ? nil : $0 } ?? AIModels.defaultModel(of: provider)
    }

    /// The account's models in the order in which they are tried, or the platform's default model if it has none.
    static func all(of account: Int64, _ db: Database) throws -> [AIModel] {
        let chosen = try StoredAISettings.find(account, db)?.models ?? []
        return chosen.isEmpty ? [AIModel(provider: "platform", named: nil)] : chosen
    }
}
