/// The target that runs a job: a webhook, a cloud function or a local process. The server returns an executor's secrets
/// only in the response that creates it.
public struct Executor: Codable, Hashable, Sendable {
    /// The server assigns IDs, starting at 1.
    public var id: Int64
    public var accountID: Int64
    public var name: String
    public var description: String?
    public var tags: [String]
    public var type: ExecutorType?
    /// The provider of a cloud function: `aws`, `azure` or `gcp`.
    public var cloudProvider: String
    public var region: String
    public var cloudResourceURL: String
    /// This is set only in the response that creates the executor.
    public var cloudAPIKey: String?
    /// This is set only in the response that creates the executor.
    public var cloudAPISecret: String?
    public var webhookURL: String
    /// The HTTP method of the webhook requests.
    public var webhookMethod: String
    /// The server sends this with each webhook, in the header `X-Webhook-Secret`. It is set only in the response that
    /// creates the executor.
    public var webhookSecret: String?
    /// The command line that a local executor runs for each job.
    public var command: String
    /// The folder in which the command runs.
    public var workingDirectory: String
    /// Whether jobs that are due in the same second are sent in one request.
    public var payloadAggregation: Bool
    public var dateCreated: Timestamp?
    public var dateModified: Timestamp?
    public var createdBy: String?
    public var modifiedBy: String?
    public var deletedBy: String?

    public init(
        id: Int64 = 0, accountID: Int64 = 0, name: String = "", description: String? = nil, tags: [String] = [],
        type: ExecutorType? = nil, cloudProvider: String = "", region: String = "", cloudResourceURL: String = "",
        cloudAPIKey: String? = nil, cloudAPISecret: String? = nil, webhookURL: String = "", webhookMethod: String = "",
        webhookSecret: String? = nil, command: String = "", workingDirectory: String = "",
        payloadAggregation: Bool = false, dateCreated: Timestamp? = nil, dateModified: Timestamp? = nil,
        createdBy: String? = nil, modifiedBy: String? = nil, deletedBy: String? = nil
    ) {
        self.id = id
        self.accountID = accountID
        self.name = name
        self.description = description
        self.tags = tags
        self.type = type
        self.cloudProvider = cloudProvider
        self.region = region
        self.cloudResourceURL = cloudResourceURL
        self.cloudAPIKey = cloudAPIKey
        self.cloudAPISecret = cloudAPISecret
        self.webhookURL = webhookURL
        self.webhookMethod = webhookMethod
        self.webhookSecret = webhookSecret
        self.command = command
        self.workingDirectory = workingDirectory
        self.payloadAggregation = payloadAggregation
        self.dateCreated = dateCreated
        self.dateModified = dateModified
        self.createdBy = createdBy
        self.modifiedBy = modifiedBy
        self.deletedBy = deletedBy
    }

    private enum CodingKeys: String, CodingKey {
        case id, name, description, tags, type, cloudProvider, region, webhookMethod, webhookSecret, command,
            payloadAggregation, dateCreated, dateModified, createdBy, modifiedBy, deletedBy
        case accountID = "accountId"
        case cloudResourceURL = "cloudResourceUrl"
        case cloudAPIKey = "cloudApiKey"
        case cloudAPISecret = "cloudApiSecret"
        case webhookURL = "webhookUrl"
        case workingDirectory = "workingDir"
    }
}

/// An executor to create. Which fields are required depends on its type.
public struct ExecutorCreate: Codable, Hashable, Sendable {
    public var name: String
    public var type: ExecutorType
    /// The server records this name as the executor's creator.
    public var createdBy: String
    public var description: String?
    public var tags: [String]?
    /// The provider of a cloud function: `aws`, `azure` or `gcp`.
    public var cloudProvider: String?
    public var region: String?
    public var cloudResourceURL: String?
    public var cloudAPIKey: String?
    public var cloudAPISecret: String?
    public var webhookURL: String?
    /// The HTTP method of the webhook requests.
    public var webhookMethod: String?
    /// The server sends this with each webhook, in the header `X-Webhook-Secret`.
    public var webhookSecret: String?
    /// The command line that a local executor runs for each job.
    public var command: String?
    public var workingDirectory: String?
    /// Whether jobs that are due in the same second are sent in one request.
    public var payloadAggregation: Bool?

    public init(
        name: String, type: ExecutorType, createdBy: String, description: String? = nil, tags: [String]? = nil,
        cloudProvider: String? = nil, region: String? = nil, cloudResourceURL: String? = nil,
        cloudAPIKey: String? = nil, cloudAPISecret: String? = nil, webhookURL: String? = nil,
        webhookMethod: String? = nil, webhookSecret: String? = nil, command: String? = nil,
        workingDirectory: String? = nil, payloadAggregation: Bool? = nil
    ) {
        self.name = name
        self.type = type
        self.createdBy = createdBy
        self.description = description
        self.tags = tags
        self.cloudProvider = cloudProvider
        self.region = region
        self.cloudResourceURL = cloudResourceURL
        self.cloudAPIKey = cloudAPIKey
        self.cloudAPISecret = cloudAPISecret
        self.webhookURL = webhookURL
        self.webhookMethod = webhookMethod
        self.webhookSecret = webhookSecret
        self.command = command
        self.workingDirectory = workingDirectory
        self.payloadAggregation = payloadAggregation
    }

    private enum CodingKeys: String, CodingKey {
        case name, type, createdBy, description, tags, cloudProvider, region, webhookMethod, webhookSecret, command,
            payloadAggregation
        case cloudResourceURL = "cloudResourceUrl"
        case cloudAPIKey = "cloudApiKey"
        case cloudAPISecret = "cloudApiSecret"
        case webhookURL = "webhookUrl"
        case workingDirectory = "workingDir"
    }
}

/// A change to an executor. Cloud fields, webhook fields and secrets keep their stored values if they are nil or empty.
/// The real server replaces all other fields, so send those again even if they have not changed.
public struct ExecutorUpdate: Codable, Hashable, Sendable {
    /// The server records this name as the author of the change.
    public var modifiedBy: String
    public var name: String?
    public var type: ExecutorType?
    public var description: String?
    public var tags: [String]?
    /// The provider of a cloud function: `aws`, `azure` or `gcp`.
    public var cloudProvider: String?
    public var region: String?
    public var cloudResourceURL: String?
    public var cloudAPIKey: String?
    public var cloudAPISecret: String?
    public var webhookURL: String?
    /// The HTTP method of the webhook requests.
    public var webhookMethod: String?
    /// The server sends this with each webhook, in the header `X-Webhook-Secret`.
    public var webhookSecret: String?
    /// The command line that a local executor runs for each job.
    public var command: String?
    public var workingDirectory: String?
    /// Whether jobs that are due in the same second are sent in one request.
    public var payloadAggregation: Bool?

    public init(
        modifiedBy: String, name: String? = nil, type: ExecutorType? = nil, description: String? = nil,
        tags: [String]? = nil, cloudProvider: String? = nil, region: String? = nil, cloudResourceURL: String? = nil,
        cloudAPIKey: String? = nil, cloudAPISecret: String? = nil, webhookURL: String? = nil,
        webhookMethod: String? = nil, webhookSecret: String? = nil, command: String? = nil,
        workingDirectory: String? = nil, payloadAggregation: Bool? = nil
    ) {
        self.modifiedBy = modifiedBy
        self.name = name
        self.type = type
        self.description = description
        self.tags = tags
        self.cloudProvider = cloudProvider
        self.region = region
        self.cloudResourceURL = cloudResourceURL
        self.cloudAPIKey = cloudAPIKey
        self.cloudAPISecret = cloudAPISecret
        self.webhookURL = webhookURL
        self.webhookMethod = webhookMethod
        self.webhookSecret = webhookSecret
        self.command = command
        self.workingDirectory = workingDirectory
        self.payloadAggregation = payloadAggregation
    }

    private enum CodingKeys: String, CodingKey {
        case modifiedBy, name, type, description, tags, cloudProvider, region, webhookMethod, webhookSecret, command,
            payloadAggregation
        case cloudResourceURL = "cloudResourceUrl"
        case cloudAPIKey = "cloudApiKey"
        case cloudAPISecret = "cloudApiSecret"
        case webhookURL = "webhookUrl"
        case workingDirectory = "workingDir"
    }
}
