/// The AI models that an account uses, and its keys for their providers. The server masks the keys.
public struct AISettings: Codable, Hashable, Sendable {
    public var accountID: Int64
    public var provider: String?
    public var model: String?
    /// The server tries the first model first, and uses the others as fallbacks.
    public var activeModels: [ActiveModel]
    public var openAIAPIKey: String?
    public var anthropicAPIKey: String?
    public var bedrockAccessKeyID: String?
    public var bedrockSecretKey: String?
    public var bedrockRegion: String?
    public var openRouterAPIKey: String?
    public var dateCreated: Timestamp?
    public var dateModified: Timestamp?

    public init(
        accountID: Int64 = 0, provider: String? = nil, model: String? = nil, activeModels: [ActiveModel] = [],
        openAIAPIKey: String? = nil, anthropicAPIKey: String? = nil, bedrockAccessKeyID: String? = nil,
        bedrockSecretKey: String? = nil, bedrockRegion: String? = nil, openRouterAPIKey: String? = nil,
        dateCreated: Timestamp? = nil, dateModified: Timestamp? = nil
    ) {
        self.accountID = accountID
        self.provider = provider
        self.model = model
        self.activeModels = activeModels
        self.openAIAPIKey = openAIAPIKey
        self.anthropicAPIKey = anthropicAPIKey
        self.bedrockAccessKeyID = bedrockAccessKeyID
        self.bedrockSecretKey = bedrockSecretKey
        self.bedrockRegion = bedrockRegion
        self.openRouterAPIKey = openRouterAPIKey
        self.dateCreated = dateCreated
        self.dateModified = dateModified
    }

    private enum CodingKeys: String, CodingKey {
        case provider, model
        case accountID = "account_id"
        case activeModels = "active_models"
        case openAIAPIKey = "openai_api_key"
        case anthropicAPIKey = "anthropic_api_key"
        case bedrockAccessKeyID = "bedrock_access_key_id"
        case bedrockSecretKey = "bedrock_secret_key"
        case bedrockRegion = "bedrock_region"
        case openRouterAPIKey = "openrouter_api_key"
        case dateCreated = "date_created"
        case dateModified = "date_modified"
    }
}

/// A change to an account's AI settings. Omitted fields keep their values, except `bedrockRegion`, which is cleared.
public struct AISettingsUpdate: Codable, Hashable, Sendable {
    /// The provider, for API level 1.0, whose settings have one provider and one model.
    public var provider: String?
    /// The model of `provider`. If this is empty, the server uses the provider's default model.
    public var model: String?
    /// Replaces the stored list of models, of which the server tries the first one first. Each entry needs a provider
    /// and a model that `GET /ai/models` lists.
    public var activeModels: [ActiveModel]?
    /// If this is nil or empty, the server keeps the stored key.
    public var openAIAPIKey: String?
    /// If this is nil or empty, the server keeps the stored key.
    public var anthropicAPIKey: String?
    /// If this is nil or empty, the server keeps the stored key.
    public var bedrockAccessKeyID: String?
    /// If this is nil or empty, the server keeps the stored key.
    public var bedrockSecretKey: String?
    /// If this is nil or empty, the server clears the stored region.
    public var bedrockRegion: String?
    /// If this is nil or empty, the server keeps the stored key.
    public var openRouterAPIKey: String?

    public init(
        provider: String? = nil, model: String? = nil, activeModels: [ActiveModel]? = nil, openAIAPIKey: String? = nil,
        anthropicAPIKey: String? = nil, bedrockAccessKeyID: String? = nil, bedrockSecretKey: String? = nil,
        bedrockRegion: String? = nil, openRouterAPIKey: String? = nil
    ) {
        self.provider = provider
        self.model = model
        self.activeModels = activeModels
        self.openAIAPIKey = openAIAPIKey
        self.anthropicAPIKey = anthropicAPIKey
        self.bedrockAccessKeyID = bedrockAccessKeyID
        self.bedrockSecretKey = bedrockSecretKey
        self.bedrockRegion = bedrockRegion
        self.openRouterAPIKey = openRouterAPIKey
    }

    private enum CodingKeys: String, CodingKey {
        case provider, model
        case activeModels = "active_models"
        case openAIAPIKey = "openai_api_key"
        case anthropicAPIKey = "anthropic_api_key"
        case bedrockAccessKeyID = "bedrock_access_key_id"
        case bedrockSecretKey = "bedrock_secret_key"
        case bedrockRegion = "bedrock_region"
        case openRouterAPIKey = "openrouter_api_key"
    }
}

/// A provider, and the model of that provider to which prompts are sent.
public struct ActiveModel: Codable, Hashable, Sendable {
    public var provider: String
    public var model: String

    public init(provider: String = "", model: String = "") {
        self.provider = provider
        self.model = model
    }
}

/// A model that the server allows accounts to use.
public struct ModelInfo: Codable, Hashable, Sendable {
    /// The name that identifies the model in the AI settings.
    public var id: String
    public var displayName: String
    /// Whether this is its provider's default model.
    public var isDefault: Bool

    public init(id: String = "", displayName: String = "", isDefault: Bool = false) {
        self.id = id
        self.displayName = displayName
        self.isDefault = isDefault
    }

    private enum CodingKeys: String, CodingKey {
        case id
        case displayName = "display_name"
        case isDefault = "default"
    }
}

/// The models that accounts may use, keyed by the provider's name.
public typealias ModelCatalogue = [String: [ModelInfo]]
