public import WireJSON

/// A search for good times to send a message. The server uses its default for each setting that is nil.
public struct SendTimeRequest: Codable, Hashable, Sendable {
    /// There must be 1 to 100 recipients, each with a time zone.
    public var recipients: [SendTimeParty]
    public var sender: SendTimeParty?
    public var message = Message()
    public var constraints = Constraints()
    public var preferences = Preferences()
    public var groupPolicy = GroupPolicy()
    public var options = Options()
    public var holidayPolicy = HolidayPolicy()
    public var availability: [Availability] = []
    /// The server returns this unchanged in ``SendTimes/metadata``.
    public var metadata: JSON?

    public init(recipients: [SendTimeParty], sender: SendTimeParty? = nil) {
        self.recipients = recipients
        self.sender = sender
    }

    private enum CodingKeys: String, CodingKey {
        case recipients, sender, message, constraints, preferences, options, availability, metadata
        case groupPolicy = "group_policy"
        case holidayPolicy = "holiday_policy"
    }

    public struct Message: Codable, Hashable, Sendable {
        /// The text may have at most 10,000 bytes. The server checks only its length.
        public var text: String?
        /// The priority is `urgent`, `high`, `normal` (the default) or `low`.
        public var priority: String?

        public init(text: String? = nil, priority: String? = nil) {
            self.text = text
            self.priority = priority
        }
    }

    /// Rules that exclude times from the search.
    public struct Constraints: Codable, Hashable, Sendable {
        public var earliestSendAt: Timestamp?
        /// The end of the search, which overrides `searchHorizonDays`. It must be later than `earliestSendAt`.
        public var latestSendAt: Timestamp?
        /// The minimum delay after the reference time. The default is 0.
        public var minimumDelaySeconds: Int64?
        /// Whether to exclude times outside working hours. The default is false.
        public var workingHoursOnly: Bool?
        /// Whether to exclude weekends. The default is true.
        public var avoidWeekends: Bool?
        /// Whether to exclude the dates of `holidayPolicy`. The default is false.
        public var avoidHolidays: Bool?
        /// Whether to exclude quiet hours. The default is true.
        public var respectQuietHours: Bool?
        /// Whether to exclude the busy intervals of `availability`. The default is false.
        public var requireCalendarFree: Bool?

        private enum CodingKeys: String, CodingKey {
            case earliestSendAt = "earliest_send_at"
            case latestSendAt = "latest_send_at"
            case minimumDelaySeconds = "minimum_delay_seconds"
            case workingHoursOnly = "working_hours_only"
            case avoidWeekends = "avoid_weekends"
            case avoidHolidays = "avoid_holidays"
            case respectQuietHours = "respect_quiet_hours"
            case requireCalendarFree = "require_calendar_free"
        }
    }

    /// Preferences raise or lower a time's score, but exclude no time.
    public struct Preferences: Codable, Hashable, Sendable {
        /// The windows are in each recipient's local time.
        public var preferredRecipientWindows: [TimeOfDayWindow]?
        public var avoidRecipientWindows: [TimeOfDayWindow]?
        /// Whether times within the sender's working hours score higher. The default is true.
        public var preferSenderRecipientOverlap: Bool?

        private enum CodingKeys: String, CodingKey {
            case preferredRecipientWindows = "preferred_recipient_windows"
            case avoidRecipientWindows = "avoid_recipient_windows"
            case preferSenderRecipientOverlap = "prefer_sender_recipient_overlap"
        }
    }

    /// How many recipients a time must suit.
    public struct GroupPolicy: Codable, Hashable, Sendable {
        /// The strategy is `all_recipients` (the default), `primary_recipients`, `majority` or `best_effort`.
        public var strategy: String?
        /// The share of the recipients that a time must suit, from 0 to 1.
        public var minimumRecipientCoverage: Double?

        private enum CodingKeys: String, CodingKey {
            case strategy
            case minimumRecipientCoverage = "minimum_recipient_coverage"
        }
    }

    public struct Options: Codable, Hashable, Sendable {
        /// The time that the search treats as now. The default is the server's current time.
        public var referenceTime: Timestamp?
        /// The number of times to suggest, from 1 to 10. The default is 3.
        public var suggestionCount: Int64?
        /// The interval between the times that are considered: 5, 10, 15, 30 (the default) or 60 minutes.
        public var candidateIntervalMinutes: Int64?
        /// How many days ahead to search. The default is 7, and a value above 30 counts as 30.
        public var searchHorizonDays: Int64?
        /// Whether the response includes ``SendTimes/sendNow``. The default is true.
        public var evaluateSendNow: Bool?
        /// Whether to avoid suggestions that are close to a better one. The default is true.
        public var diversifySuggestions: Bool?
        /// How far apart `diversifySuggestions` tries to keep the suggestions. The default is 120.
        public var minimumSuggestionSpacingMinutes: Int64?
        /// Whether each suggestion includes ``SendTimeSuggestion/scoreBreakdown``. The default is false.
        public var includeScoreBreakdown: Bool?
        /// Whether the response includes ``SendTimes/rejectedSummary``. The default is false.
        public var includeRejectedSummary: Bool?

        private enum CodingKeys: String, CodingKey {
            case referenceTime = "reference_time"
            case suggestionCount = "suggestion_count"
            case candidateIntervalMinutes = "candidate_interval_minutes"
            case searchHorizonDays = "search_horizon_days"
            case evaluateSendNow = "evaluate_send_now"
            case diversifySuggestions = "diversify_suggestions"
            case minimumSuggestionSpacingMinutes = "minimum_suggestion_spacing_minutes"
            case includeScoreBreakdown = "include_score_breakdown"
            case includeRejectedSummary = "include_rejected_summary"
        }
    }

    public struct HolidayPolicy: Codable, Hashable, Sendable {
        /// The holidays as `YYYY-MM-DD`. They are compared with each recipient's local date.
        public var dates: [String]?
    }

    /// The intervals in which the sender or a recipient is busy.
    public struct Availability: Codable, Hashable, Sendable {
        /// The ``SendTimeParty/id`` of the sender or a recipient.
        public var participantID: String
        public var busyIntervals: [Interval]

        public init(participantID: String, busyIntervals: [Interval]) {
            self.participantID = participantID
            self.busyIntervals = busyIntervals
        }

        private enum CodingKeys: String, CodingKey {
            case participantID = "participant_id"
            case busyIntervals = "busy_intervals"
        }
    }

    public struct Interval: Codable, Hashable, Sendable {
        public var start: Timestamp?
        public var end: Timestamp?

        public init(start: Timestamp, end: Timestamp) {
            self.start = start
            self.end = end
        }
    }
}

/// The sender or a recipient of a message.
public struct SendTimeParty: Codable, Hashable, Sendable {
    /// The IANA name of the time zone, such as `Europe/Paris`.
    public var timezone: String
    /// Identifies this party in the response. Recipients default to `recipient_0`, `recipient_1` and so on.
    public var id: String?
    /// The strategy `primary_recipients` considers the recipients whose role is `primary`.
    public var role: String?
    /// The default is Monday to Friday, 09:00 to 17:00.
    public var workingHours: TimeOfDayWindow?
    public var quietHours: TimeOfDayWindow?

    public init(
        timezone: String, id: String? = nil, role: String? = nil, workingHours: TimeOfDayWindow? = nil,
        quietHours: TimeOfDayWindow? = nil
    ) {
        self.timezone = timezone
        self.id = id
        self.role = role
        self.workingHours = workingHours
        self.quietHours = quietHours
    }

    private enum CodingKeys: String, CodingKey {
        case timezone, id, role
        case workingHours = "working_hours"
        case quietHours = "quiet_hours"
    }
}

/// Part of a day in local time. It may cross midnight, but the real server treats such working hours as empty.
public struct TimeOfDayWindow: Codable, Hashable, Sendable {
    /// The start and the end are written as `HH:MM`.
    public var start: String
    public var end: String
    /// The days of the week, from `MON` to `SUN`. Only working hours use them.
    public var days: [String]?

    public init(start: String, end: String, days: [String]? = nil) {
        self.start = start
        self.end = end
        self.days = days
    }
}
