public import WireJSON

/// A sentence, and what may be used to carry it out.
public struct PromptRequest: Codable, Hashable, Sendable {
    /// What should happen when, at most 160 characters.
    public var prompt: String
    /// At most 5, each at most 36 characters. The jobs' purpose is one of them.
    public var purposes: [String]?
    /// At most 5, each at most 36 characters. The jobs' event is one of them.
    public var events: [String]?
    /// At most 5, each at most 36 characters. The jobs' recipients are among them.
    public var recipients: [String]?
    /// At most 5, each at most 36 characters. The jobs' channel is one of them.
    public var channels: [String]?
    /// IANA name; UTC when absent or empty.
    public var timezone: String?
    /// BCP 47 tag; `en` when absent or empty.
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

/// Job configurations, by provider.
public struct PromptResult: Codable, Hashable, Sendable {
    public var providers: [ProviderResult]
    public var classification: Classification?

    public init(providers: [ProviderResult] = [], classification: Classification? = nil) {
        self.providers = providers
        self.classification = classification
    }
}

/// The answer of `POST /prompt`, which has two shapes.
///
/// Documented: at API level 1.0 a list of job configurations (README, AI-Powered Job Creation), at 1.2 an object.
public enum PromptAnswer: Codable, Hashable, Sendable {
    /// API level 1.0.
    case configurations([JobConfiguration])
    /// API level 1.2, and always of `POST /ai/prompt`.
    case result(PromptResult)

    /// The job configurations, whichever the shape.
    public var jobs: [JobConfiguration] {
        switch self {
        case .configurations(let jobs): jobs
        case .result(let result): result.providers.flatMap(\.jobs)
        }
    }

    /// What the classifier said; never there at API level 1.0.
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

/// What one provider made of the prompt.
public struct ProviderResult: Codable, Hashable, Sendable {
    public var provider: String
    public var model: String
    public var jobs: [JobConfiguration]
    public var inputTokens: Int64
    public var outputTokens: Int64
    public var totalTokens: Int64
    /// Milliseconds.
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

/// A schedule read from a prompt. What is unknown is left out or null.
public struct JobConfiguration: Codable, Hashable, Sendable {
    public var kind: String
    public var purpose: String
    /// What the message is about.
    public var subject: String
    /// First run, with the offset of the zone.
    public var nextRunAt: Timestamp?
    /// The nearest common rhythm; cronExpression is exact.
    public var recurrence: String
    public var event: String
    public var delivery: String
    /// Five fields, minute first.
    public var cronExpression: String
    public var channel: String
    public var recipients: [String]
    /// No run before this instant.
    public var startDate: Timestamp?
    /// No run after this instant.
    public var endDate: Timestamp?
    /// IANA name of the zone cronExpression is read in.
    public var timezone: String
    /// Remarks, such as `calculatedOffset` or a warning that the schedule is only near to what was asked.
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

/// A sentence to judge.
public struct ClassifyRequest: Codable, Hashable, Sendable {
    /// The text to judge.
    public var prompt: String
    /// Only `en` and its variants.
    public var locale: String?

    public init(prompt: String, locale: String? = nil) {
        self.prompt = prompt
        self.locale = locale
    }
}

/// The judgement.
public struct ClassifyResult: Codable, Hashable, Sendable {
    public var classification: Classification?

    public init(classification: Classification? = nil) {
        self.classification = classification
    }
}

/// What the classifier made of a prompt.
public struct Classification: Codable, Hashable, Sendable {
    /// The prompt.
    public var text: String
    public var decision: String
    /// Why, as a name such as `request_with_temporal_signal`.
    public var reason: String

    public init(text: String = "", decision: String = "", reason: String = "") {
        self.text = text
        self.decision = decision
        self.reason = reason
    }
}

/// A prompt that was asked, and what came of it.
public struct PromptLogEntry: Codable, Hashable, Sendable {
    /// Counts from 1.
    public var id: Int64
    /// Owner.
    public var accountID: Int64
    public var prompt: String
    public var provider: String
    public var model: String
    public var output: String
    public var inputTokens: Int64
    public var outputTokens: Int64
    public var totalTokens: Int64
    /// Milliseconds.
    public var durationMilliseconds: Int64
    /// US dollars.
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
