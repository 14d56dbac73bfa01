public import WireJSON

/// The result of a ``SendTimeRequest``. The best suggestion is first, and those close to a better one are last.
public struct SendTimes: Codable, Hashable, Sendable {
    public var requestID: String
    public var referenceTime: Timestamp?
    public var suggestions: [SendTimeSuggestion]
    public var search: JSON?
    public var policy: JSON?
    public var engine: JSON?
    public var rejectedSummary: JSON?
    public var noSuggestion: JSON?
    public var sendNow: JSON?
    public var warnings: [JSON]
    public var metadata: JSON?

    public init(
        requestID: String = "", referenceTime: Timestamp? = nil, suggestions: [SendTimeSuggestion] = [],
        search: JSON? = nil, policy: JSON? = nil, engine: JSON? = nil, rejectedSummary: JSON? = nil,
        noSuggestion: JSON? = nil, sendNow: JSON? = nil, warnings: [JSON] = [], metadata: JSON? = nil
    ) {
        self.requestID = requestID
        self.referenceTime = referenceTime
        self.suggestions = suggestions
        self.search = search
        self.policy = policy
        self.engine = engine
        self.rejectedSummary = rejectedSummary
        self.noSuggestion = noSuggestion
        self.sendNow = sendNow
        self.warnings = warnings
        self.metadata = metadata
    }

    private enum CodingKeys: String, CodingKey {
        case suggestions, search, policy, engine, warnings, metadata
        case requestID = "request_id"
        case referenceTime = "reference_time"
        case rejectedSummary = "rejected_summary"
        case noSuggestion = "no_suggestion"
        case sendNow = "send_now"
    }
}

/// A good time to send.
public struct SendTimeSuggestion: Codable, Hashable, Sendable {
    public var id: String
    public var sendAt: Timestamp?
    /// A description of the time for display, such as `Tomorrow morning`.
    public var label: String
    public var score: Double
    public var rank: Int64
    public var reason: String
    public var senderLocal: JSON?
    public var recipientLocalTimes: [RecipientLocalTime]
    public var coverage: JSON?
    public var scoreBreakdown: JSON?
    public var flags: [String]

    public init(
        id: String = "", sendAt: Timestamp? = nil, label: String = "", score: Double = 0, rank: Int64 = 0,
        reason: String = "", senderLocal: JSON? = nil, recipientLocalTimes: [RecipientLocalTime] = [],
        coverage: JSON? = nil, scoreBreakdown: JSON? = nil, flags: [String] = []
    ) {
        self.id = id
        self.sendAt = sendAt
        self.label = label
        self.score = score
        self.rank = rank
        self.reason = reason
        self.senderLocal = senderLocal
        self.recipientLocalTimes = recipientLocalTimes
        self.coverage = coverage
        self.scoreBreakdown = scoreBreakdown
        self.flags = flags
    }

    private enum CodingKeys: String, CodingKey {
        case id, label, score, rank, reason, coverage, flags
        case sendAt = "send_at"
        case senderLocal = "sender_local"
        case recipientLocalTimes = "recipient_local_times"
        case scoreBreakdown = "score_breakdown"
    }
}

/// A suggested time in one recipient's time zone.
public struct RecipientLocalTime: Codable, Hashable, Sendable {
    public var recipientID: String
    public var datetime: Timestamp?
    public var timezone: String
    public var day: String
    public var time: String
    public var withinWorkingHours: Bool
    public var withinQuietHours: Bool
    public var isWeekend: Bool
    public var isHoliday: Bool

    public init(
        recipientID: String = "", datetime: Timestamp? = nil, timezone: String = "", day: String = "",
        time: String = "", withinWorkingHours: Bool = false, withinQuietHours: Bool = false, isWeekend: Bool = false,
        isHoliday: Bool = false
    ) {
        self.recipientID = recipientID
        self.datetime = datetime
        self.timezone = timezone
        self.day = day
        self.time = time
        self.withinWorkingHours = withinWorkingHours
        self.withinQuietHours = withinQuietHours
        self.isWeekend = isWeekend
        self.isHoliday = isHoliday
    }

    private enum CodingKeys: String, CodingKey {
        case datetime, timezone, day, time
        case recipientID = "recipient_id"
        case withinWorkingHours = "within_working_hours"
        case withinQuietHours = "within_quiet_hours"
        case isWeekend = "is_weekend"
        case isHoliday = "is_holiday"
    }
}
