public import WireJSON

/// A prompt to turn into job configurations, with the values that those jobs may use.
public struct PromptRequest: Codable, Hashable, Sendable {
    /// A sentence of at most 160 characters that says what should happen and when.
    public var prompt: String
    /// The purposes that a job may have. You can give up to 5, each of at most 36 characters.
    public var purposes: [String]?
    /// The events that a job may have. You can give up to 5, each of at most 36 characters.
    public var events: [String]?
    /// The recipients that a job may have. You can give up to 5, each of at most 36 characters.
    public var recipients: [String]?
    /// The channels that a job may use. You can give up to 5, each of at most 36 characters.
    public var channels: [String]?
    /// The IANA name of the time zone. If this is nil or empty, the server uses UTC.
    public var timezone: String?
    /// A BCP 47 language tag. If this is nil or empty, the server uses `en`.
    public var locale: String?

    public init(
        prompt: String, purposes: [String]? = nil, events: [String]? = nil, recipients: [String]? = nil,
        channels: [String]? = nil, timezone: String? = nil, locale: String? = nil
    ) {
        self.prompt = prompt
        self.purposes = purposes
        self.events = events
        self.recipients = recipients
        self.channels = channels
        self.timezone = timezone
        self.locale = locale
    }
}

/// The job configurations that a prompt produced, grouped by provider.
public struct PromptResult: Codable, Hashable, Sendable {
    public var providers: [ProviderResult]
    public var classification: Classification?

    public init(providers: [ProviderResult] = [], classification: Classification? = nil) {
        self.providers = providers
        self.classification = classification
    }
}

/// The response of `POST /prompt`, whose shape depends on the API level.
///
/// It is a list of job configurations at API level 1.0, and an object at level 1.2.
public enum PromptAnswer: Codable, Hashable, Sendable {
    /// The shape at API level 1.0.
    case configurations([JobConfiguration])
    /// The shape at API level 1.2. `POST /ai/prompt` always returns this shape.
    case result(PromptResult)

    /// The job configurations from either shape.
    public var jobs: [JobConfiguration] {
        switch self {
        case .configurations(let jobs): jobs
        case .result(let result): result.providers.flatMap(\.jobs)
        }
    }

    /// The classifier's result for the prompt. It is always nil at API level 1.0.
    public var classification: Classification? {
        switch self {
        case .configurations: nil
        case .result(let result): result.classification
        }
    }

    public init(from decoder: any Decoder) throws {
        if (try? decoder.unkeyedContainer()) != nil {
            self = .configurations(try [ListedConfiguration](from: decoder).map(\.configuration))
        } else {
            self = .result(try PromptResult(from: decoder))
        }
    }

    public func encode(to encoder: any Encoder) throws {
        switch self {
        case .configurations(let jobs): try jobs.map(ListedConfiguration.init).encode(to: encoder)
        case .result(let result): try result.encode(to: encoder)
        }
    }
}

/// The job configurations that one provider produced from the prompt, and the tokens and time that it used.
public struct ProviderResult: Codable, Hashable, Sendable {
    public var provider: String
    public var model: String
    public var jobs: [JobConfiguration]
    public var inputTokens: Int64
    public var outputTokens: Int64
    public var totalTokens: Int64
    public var durationMilliseconds: Int64

    public init(
        provider: String = "", model: String = "", jobs: [JobConfiguration] = [], inputTokens: Int64 = 0,
        outputTokens: Int64 = 0, totalTokens: Int64 = 0, durationMilliseconds: Int64 = 0
    ) {
        self.provider = provider
        self.model = model
        self.jobs = jobs
        self.inputTokens = inputTokens
        self.outputTokens = outputTokens
        self.totalTokens = totalTokens
        self.durationMilliseconds = durationMilliseconds
    }

    private enum CodingKeys: String, CodingKey {
        case provider, model, jobs, inputTokens, outputTokens, totalTokens
        case durationMilliseconds = "durationMs"
    }
}

/// A schedule that was parsed from a prompt. Values that the server could not determine are nil or empty.
public struct JobConfiguration: Codable, Hashable, Sendable {
    public var kind: String
    public var purpose: String
    /// What the message is about.
    public var subject: String
    /// The time of the first run, with the offset of `timezone`.
    public var nextRunAt: Timestamp?
    /// The closest common recurrence, such as daily. For the exact schedule, use `cronExpression`.
    public var recurrence: String
    public var event: String
    public var delivery: String
    /// A cron spec of five fields, with the minute first.
    public var cronExpression: String
    public var channel: String
    public var recipients: [String]
    /// The job does not run before this time.
    public var startDate: Timestamp?
    /// The job does not run after this time.
    public var endDate: Timestamp?
    /// The IANA name of the time zone in which `cronExpression` is evaluated.
    public var timezone: String
    /// Extra information, such as `calculatedOffset` or a warning that the schedule only approximates the prompt.
    public var metadata: JSON?
    var origin = Origin()

    private enum CodingKeys: String, CodingKey {
        case kind, purpose, subject, nextRunAt, recurrence, event, delivery, cronExpression, channel, recipients
        case startDate, endDate, timezone, metadata
    }

    public init(
        kind: String = "", purpose: String = "", subject: String = "", nextRunAt: Timestamp? = nil,
        recurrence: String = "", event: String = "", delivery: String = "", cronExpression: String = "",
        channel: String = "", recipients: [String] = [], startDate: Timestamp? = nil, endDate: Timestamp? = nil,
        timezone: String = "", metadata: JSON? = nil
    ) {
        self.kind = kind
        self.purpose = purpose
        self.subject = subject
        self.nextRunAt = nextRunAt
        self.recurrence = recurrence
        self.event = event
        self.delivery = delivery
        self.cronExpression = cronExpression
        self.channel = channel
        self.recipients = recipients
        self.startDate = startDate
        self.endDate = endDate
        self.timezone = timezone
        self.metadata = metadata
    }
}

/// A request to classify whether a sentence asks for a schedule.
public struct ClassifyRequest: Codable, Hashable, Sendable {
    public var prompt: String
    /// The server supports only `en` and its variants, such as `en-GB`.
    public var locale: String?

    public init(prompt: String, locale: String? = nil) {
        self.prompt = prompt
        self.locale = locale
    }
}

/// The response to a ``ClassifyRequest``.
public struct ClassifyResult: Codable, Hashable, Sendable {
    public var classification: Classification?

    public init(classification: Classification? = nil) {
        self.classification = classification
    }
}

/// The classifier's decision on whether a prompt asks for a schedule.
public struct Classification: Codable, Hashable, Sendable {
    /// The prompt that was classified.
    public var text: String
    public var decision: String
    /// A code that explains the decision, such as `request_with_temporal_signal`.
    public var reason: String

    public init(text: String = "", decision: String = "", reason: String = "") {
        self.text = text
        self.decision = decision
        self.reason = reason
    }
}

/// A row of the prompt log, with a prompt and its result.
public struct PromptLogEntry: Codable, Hashable, Sendable {
    /// The server assigns IDs, starting at 1.
    public var id: Int64
    public var accountID: Int64
    public var prompt: String
    public var provider: String
    public var model: String
    public var output: String
    public var inputTokens: Int64
    public var outputTokens: Int64
    public var totalTokens: Int64
    public var durationMilliseconds: Int64
    public var estimatedCostUSD: Double
    public var status: String
    public var error: String?
    public var dateCreated: Timestamp?

    public init(
        id: Int64 = 0, accountID: Int64 = 0, prompt: String = "", provider: String = "", model: String = "",
        output: String = "", inputTokens: Int64 = 0, outputTokens: Int64 = 0, totalTokens: Int64 = 0,
        durationMilliseconds: Int64 = 0, estimatedCostUSD: Double = 0, status: String = "", error: String? = nil,
        dateCreated: Timestamp? = nil
    ) {
        self.id = id
        self.accountID = accountID
        self.prompt = prompt
        self.provider = provider
        self.model = model
        self.output = output
        self.inputTokens = inputTokens
        self.outputTokens = outputTokens
        self.totalTokens = totalTokens
        self.durationMilliseconds = durationMilliseconds
        self.estimatedCostUSD = estimatedCostUSD
        self.status = status
        self.error = error
        self.dateCreated = dateCreated
    }

    private enum CodingKeys: String, CodingKey {
        case id, prompt, provider, model, output, status, error
        case accountID = "account_id"
        case inputTokens = "input_tokens"
        case outputTokens = "output_tokens"
        case totalTokens = "total_tokens"
        case durationMilliseconds = "duration_ms"
        case estimatedCostUSD = "estimated_cost_usd"
        case dateCreated = "date_created"
    }
}
