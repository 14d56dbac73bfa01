public import WireJSON

/// A conversation in which the server should look for commitments and requests.
public struct AnalysisRequest: Codable, Hashable, Sendable {
    public var messages: [ConversationMessage]
    public var conversationID: String?
    /// If this is nil, the participants are the speakers of the messages.
    public var participants: [Person]?
    public var options: AnalysisOptions?

    public init(
        messages: [ConversationMessage], conversationID: String? = nil, participants: [Person]? = nil,
        options: AnalysisOptions? = nil
    ) {
        self.messages = messages
        self.conversationID = conversationID
        self.participants = participants
        self.options = options
    }

    private enum CodingKeys: String, CodingKey {
        case messages, participants, options
        case conversationID = "conversation_id"
    }
}

/// Options for the analysis of a conversation.
public struct AnalysisOptions: Codable, Hashable, Sendable {
    public var referenceTime: Timestamp?
    /// The server supports only `en` and its variants, such as `en-GB`.
    public var locale: String?
    /// The time zone of speakers who have none of their own. The default is `America/Toronto`.
    public var defaultTimezone: String?
    /// A suggestion with less confidence than this counts as low in confidence. The default is 0.65.
    public var minimumConfidence: Double?
    public var includeLowConfidence: Bool?
    public var includeResolvedObligations: Bool?
    /// The time of day at which something is due if the message names only a day. The default is `09:00`.
    public var defaultDueTime: String?
    /// The time of day of a deadline if the message names only a day. The default is `17:00`.
    public var defaultDeadlineTime: String?

    public init(
        referenceTime: Timestamp? = nil, locale: String? = nil, defaultTimezone: String? = nil,
        minimumConfidence: Double? = nil, includeLowConfidence: Bool? = nil, includeResolvedObligations: Bool? = nil,
        defaultDueTime: String? = nil, defaultDeadlineTime: String? = nil
    ) {
        self.referenceTime = referenceTime
        self.locale = locale
        self.defaultTimezone = defaultTimezone
        self.minimumConfidence = minimumConfidence
        self.includeLowConfidence = includeLowConfidence
        self.includeResolvedObligations = includeResolvedObligations
        self.defaultDueTime = defaultDueTime
        self.defaultDeadlineTime = defaultDeadlineTime
    }

    private enum CodingKeys: String, CodingKey {
        case locale
        case referenceTime = "reference_time"
        case defaultTimezone = "default_timezone"
        case minimumConfidence = "minimum_confidence"
        case includeLowConfidence = "include_low_confidence"
        case includeResolvedObligations = "include_resolved_obligations"
        case defaultDueTime = "default_due_time"
        case defaultDeadlineTime = "default_deadline_time"
    }
}

/// One message of a conversation.
public struct ConversationMessage: Codable, Hashable, Sendable {
    public var speaker: Person
    /// When the message was sent, in ISO 8601 format.
    public var timestamp: Timestamp
    /// The text of the message. The server skips a message whose text is blank.
    public var message: String?
    /// If this is nil, the server assigns an ID such as `msg_001`.
    public var id: String?

    public init(speaker: Person, timestamp: Timestamp, message: String? = nil, id: String? = nil) {
        self.speaker = speaker
        self.timestamp = timestamp
        self.message = message
        self.id = id
    }
}

/// A participant in a conversation.
public struct Person: Codable, Hashable, Sendable {
    public var id: String?
    public var displayName: String?
    public var name: String?
    public var timezone: String?

    public init(id: String? = nil, displayName: String? = nil, name: String? = nil, timezone: String? = nil) {
        self.id = id
        self.displayName = displayName
        self.name = name
        self.timezone = timezone
    }

    private enum CodingKeys: String, CodingKey {
        case id, name, timezone
        case displayName = "display_name"
    }
}

/// The suggestions and obligations that the server found in a conversation.
public struct Analysis: Codable, Hashable, Sendable {
    public var requestID: String
    public var conversationID: String?
    public var analyzedAt: Timestamp?
    public var suggestions: [Suggestion]
    public var obligations: [Obligation]
    public var warnings: [AnalysisWarning]
    public var engine: JSON?

    public init(
        requestID: String = "", conversationID: String? = nil, analyzedAt: Timestamp? = nil,
        suggestions: [Suggestion] = [], obligations: [Obligation] = [], warnings: [AnalysisWarning] = [],
        engine: JSON? = nil
    ) {
        self.requestID = requestID
        self.conversationID = conversationID
        self.analyzedAt = analyzedAt
        self.suggestions = suggestions
        self.obligations = obligations
        self.warnings = warnings
        self.engine = engine
    }

    private enum CodingKeys: String, CodingKey {
        case suggestions, obligations, warnings, engine
        case requestID = "request_id"
        case conversationID = "conversation_id"
        case analyzedAt = "analyzed_at"
    }
}

/// A commitment, a request or a pending reply that the server found in a conversation.
public struct Suggestion: Codable, Hashable, Sendable {
    public var id: String
    public var type: String
    public var status: String
    public var actor: SuggestionActor?
    public var requestedBy: SuggestionActor?
    public var participants: [SuggestionActor]
    public var action: JSON?
    public var object: JSON?
    public var temporal: SuggestedTime?
    public var recommendedAction: JSON?
    public var confidence: Double
    /// One sentence that explains the suggestion.
    public var reason: String
    public var evidence: [JSON]
    public var ruleIDs: [String]
    public var explanation: JSON?
    /// The time of the message in which the suggestion was found.
    public var createdAt: Timestamp?

    public init(
        id: String = "", type: String = "", status: String = "", actor: SuggestionActor? = nil,
        requestedBy: SuggestionActor? = nil, participants: [SuggestionActor] = [], action: JSON? = nil,
        object: JSON? = nil, temporal: SuggestedTime? = nil, recommendedAction: JSON? = nil, confidence: Double = 0,
        reason: String = "", evidence: [JSON] = [], ruleIDs: [String] = [], explanation: JSON? = nil,
        createdAt: Timestamp? = nil
    ) {
        self.id = id
        self.type = type
        self.status = status
        self.actor = actor
        self.requestedBy = requestedBy
        self.participants = participants
        self.action = action
        self.object = object
        self.temporal = temporal
        self.recommendedAction = recommendedAction
        self.confidence = confidence
        self.reason = reason
        self.evidence = evidence
        self.ruleIDs = ruleIDs
        self.explanation = explanation
        self.createdAt = createdAt
    }

    private enum CodingKeys: String, CodingKey {
        case id, type, status, actor, participants, action, object, temporal, confidence, reason, evidence, explanation
        case requestedBy = "requested_by"
        case recommendedAction = "recommended_action"
        case ruleIDs = "rule_ids"
        case createdAt = "created_at"
    }
}

/// A person whom a suggestion refers to.
public struct SuggestionActor: Codable, Hashable, Sendable {
    public var id: String?
    public var displayName: String?

    public init(id: String? = nil, displayName: String? = nil) {
        self.id = id
        self.displayName = displayName
    }

    private enum CodingKeys: String, CodingKey {
        case id
        case displayName = "display_name"
    }
}

/// The time at which a suggestion is due.
public struct SuggestedTime: Codable, Hashable, Sendable {
    /// The phrase from which the time was read, or nil if the time was inferred.
    public var sourceText: String?
    public var type: String
    public var dueAt: Timestamp?
    public var timezone: String
    public var precision: String
    public var isInferred: Bool
    /// The rule by which the time was inferred: `later_today` or `next_business_day`.
    public var inferencePolicy: String?
    public var ambiguous: Bool

    public init(
        sourceText: String? = nil, type: String = "", dueAt: Timestamp? = nil, timezone: String = "",
        precision: String = "", isInferred: Bool = false, inferencePolicy: String? = nil, ambiguous: Bool = false
    ) {
        self.sourceText = sourceText
        self.type = type
        self.dueAt = dueAt
        self.timezone = timezone
        self.precision = precision
        self.isInferred = isInferred
        self.inferencePolicy = inferencePolicy
        self.ambiguous = ambiguous
    }

    private enum CodingKeys: String, CodingKey {
        case type, timezone, precision, ambiguous
        case sourceText = "source_text"
        case dueAt = "due_at"
        case isInferred = "is_inferred"
        case inferencePolicy = "inference_policy"
    }
}

/// What remains to be done about a suggestion.
public struct Obligation: Codable, Hashable, Sendable {
    public var id: String
    public var status: String
    public var suggestionID: String
    public var type: String
    public var dueAt: Timestamp?

    public init(
        id: String = "", status: String = "", suggestionID: String = "", type: String = "", dueAt: Timestamp? = nil
    ) {
        self.id = id
        self.status = status
        self.suggestionID = suggestionID
        self.type = type
        self.dueAt = dueAt
    }

    private enum CodingKeys: String, CodingKey {
        case id, status, type
        case suggestionID = "suggestion_id"
        case dueAt = "due_at"
    }
}

/// A warning about a part of the conversation that the server skipped or could not read.
public struct AnalysisWarning: Codable, Hashable, Sendable {
    public var messageID: String?
    public var code: String
    public var reason: String?

    public init(messageID: String? = nil, code: String = "", reason: String? = nil) {
        self.messageID = messageID
        self.code = code
        self.reason = reason
    }

    private enum CodingKeys: String, CodingKey {
        case code, reason
        case messageID = "message_id"
    }
}
