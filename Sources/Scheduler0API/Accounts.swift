/// An owner of projects, executors, jobs and credentials.
public struct Account: Codable, Hashable, Sendable {
    /// The server assigns IDs, starting at 1. Account 1 is the System account.
    public var id: Int64
    public var name: String
    /// The real server sends null for an account without features, which decodes as an empty list.
    public var features: [AccountFeature]
    public var dateCreated: Timestamp?
    public var dateModified: Timestamp?

    public init(
        id: Int64 = 0, name: String = "", features: [AccountFeature] = [], dateCreated: Timestamp? = nil,
        dateModified: Timestamp? = nil
    ) {
        self.id = id
        self.name = name
        self.features = features
        self.dateCreated = dateCreated
        self.dateModified = dateModified
    }
}

/// The body of a request that creates or renames an account.
public struct AccountName: Codable, Hashable, Sendable {
    public var name: String

    public init(name: String) {
        self.name = name
    }
}

/// An optional capability of an account, such as a higher limit. The real server has no others.
public enum Feature: Int64, CaseIterable, Sendable {
    case retryMaxByFive = 1
    case payloadOneMegabyte = 2
    case executions100KPerMonth = 3
    case executionLogs90Days = 4
    case teamMembers = 5
    case classify100KPerMonth = 6
    case prompts100KPerMonth = 7

    public var name: String {
        switch self {
        case .retryMaxByFive: "increased_retry_max_by_five"
        case .payloadOneMegabyte: "increased_job_payload_size_to_1mb"
        case .executions100KPerMonth: "increased_number_of_job_executions_100_k_per_month"
        case .executionLogs90Days: "increased_execution_logs_90_days_retention"
        case .teamMembers: "team_members"
        case .classify100KPerMonth: "increased_number_of_classify_requests_100_k_per_month"
        case .prompts100KPerMonth: "increased_number_of_prompt_requests_100_k_per_month"
        }
    }
}

/// A feature that an account has.
public struct AccountFeature: Codable, Hashable, Sendable {
    public var accountID: Int64
    public var featureID: Int64
    /// The feature's name, as in ``Feature/name``.
    public var feature: String

    public init(accountID: Int64 = 0, featureID: Int64 = 0, feature: String = "") {
        self.accountID = accountID
        self.featureID = featureID
        self.feature = feature
    }

    private enum CodingKeys: String, CodingKey {
        case feature
        case accountID = "accountId"
        case featureID = "featureId"
    }
}

/// Identifies the feature to add to an account or remove from it.
public struct FeatureChoice: Codable, Hashable, Sendable {
    /// One of the IDs that `GET /features` lists.
    public var featureID: Int64

    public init(featureID: Int64) {
        self.featureID = featureID
    }

    private enum CodingKeys: String, CodingKey {
        case featureID = "featureId"
    }
}

/// An optional capability of an account, as `GET /features` lists it.
public struct FeatureDescription: Codable, Hashable, Sendable {
    /// The ID, from 1 to 7, is the raw value of a ``Feature``.
    public var id: Int64
    public var name: String
    public var dateCreated: Timestamp?
    public var dateModified: Timestamp?

    public init(id: Int64 = 0, name: String = "", dateCreated: Timestamp? = nil, dateModified: Timestamp? = nil) {
        self.id = id
        self.name = name
        self.dateCreated = dateCreated
        self.dateModified = dateModified
    }
}

/// An account's remaining quota of runs and tokens.
public struct ExecutionCount: Codable, Hashable, Sendable {
    /// The ID of this quota record, not of the account.
    public var id: Int64
    public var accountID: Int64
    /// The number of runs that remain until `nextResetDate`.
    public var executionCount: Int64
    /// The number of tokens that remain. A prompt costs one token.
    public var tokens: Int64
    public var dateCreated: Timestamp?
    public var dateModified: Timestamp?
    public var nextResetDate: Timestamp?

    public init(
        id: Int64 = 0, accountID: Int64 = 0, executionCount: Int64 = 0, tokens: Int64 = 0,
        dateCreated: Timestamp? = nil, dateModified: Timestamp? = nil, nextResetDate: Timestamp? = nil
    ) {
        self.id = id
        self.accountID = accountID
        self.executionCount = executionCount
        self.tokens = tokens
        self.dateCreated = dateCreated
        self.dateModified = dateModified
        self.nextResetDate = nextResetDate
    }

    private enum CodingKeys: String, CodingKey {
        case id, executionCount, tokens, dateCreated, dateModified, nextResetDate
        case accountID = "accountId"
    }
}

/// The number of executions to add to an account's remaining quota.
public struct ExecutionCountIncrease: Codable, Hashable, Sendable {
    public var count: Int64

    public init(count: Int64) {
        self.count = count
    }
}

/// An account's remaining quota of executions after an increase.
public struct NewExecutionCount: Codable, Hashable, Sendable {
    public var newExecutionCount: Int64

    public init(newExecutionCount: Int64 = 0) {
        self.newExecutionCount = newExecutionCount
    }
}

/// The number of tokens that an account has left. A prompt costs one token.
public struct TokenBalance: Codable, Hashable, Sendable {
    public var tokens: Int64

    public init(tokens: Int64 = 0) {
        self.tokens = tokens
    }
}

/// The number of tokens to add to an account's balance.
public struct TokenTopUp: Codable, Hashable, Sendable {
    public var amount: Int64

    public init(amount: Int64) {
        self.amount = amount
    }
}

/// An account's token balance after tokens were added.
public struct NewTokenBalance: Codable, Hashable, Sendable {
    public var newBalance: Int64

    public init(newBalance: Int64 = 0) {
        self.newBalance = newBalance
    }
}

/// How much of its monthly AI quotas an account has used.
public struct AIUsage: Codable, Hashable, Sendable {
    public var accountID: Int64
    public var periodStart: Timestamp?
    public var nextResetDate: Timestamp?
    public var prompt: QuotaUse?
    public var classify: QuotaUse?
    public var estimatedCostUSD: Double

    public init(
        accountID: Int64 = 0, periodStart: Timestamp? = nil, nextResetDate: Timestamp? = nil, prompt: QuotaUse? = nil,
        classify: QuotaUse? = nil, estimatedCostUSD: Double = 0
    ) {
        self.accountID = accountID
        self.periodStart = periodStart
        self.nextResetDate = nextResetDate
        self.prompt = prompt
        self.classify = classify
        self.estimatedCostUSD = estimatedCostUSD
    }

    private enum CodingKeys: String, CodingKey {
        case periodStart, nextResetDate, prompt, classify
        case accountID = "accountId"
        case estimatedCostUSD = "estimatedCostUsd"
    }
}

/// The use of one AI quota in the current month, counted in requests.
public struct QuotaUse: Codable, Hashable, Sendable {
    /// The number of requests that are allowed each month.
    public var limit: Int64
    public var used: Int64
    public var remaining: Int64

    public init(limit: Int64 = 0, used: Int64 = 0, remaining: Int64 = 0) {
        self.limit = limit
        self.used = used
        self.remaining = remaining
    }
}
