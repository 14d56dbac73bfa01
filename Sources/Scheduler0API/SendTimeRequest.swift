public import WireJSON

/// A search for good times to send a message. What is not set has the server's default.
public struct SendTimeRequest: Codable, Hashable, Sendable {
    /// 1 to 100, each with a timezone.
    public var recipients: [SendTimeParty]
    public var sender: SendTimeParty?
    public var message = Message()
    public var constraints = Constraints()
    public var preferences = Preferences()
    public var groupPolicy = GroupPolicy()
    public var options = Options()
    public var holidayPolicy = HolidayPolicy()
    public var availability: [Availability] = []
    /// Comes back as sent.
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
        /// At most 10,000 bytes; not read otherwise.
        public var text: String?
        /// `urgent`, `high`, `normal` (default) or `low`.
        public var priority: String?

        public init(text: String? = nil, priority: String? = nil) {
            self.text = text
            self.priority = priority
        }
    }

    /// What rules a time out.
    public struct Constraints: Codable, Hashable, Sendable {
        public var earliestSendAt: Timestamp?
        /// Later than earliestSendAt; takes the place of the search horizon.
        public var latestSendAt: Timestamp?
        /// Counted from the reference time.
        public var minimumDelaySeconds: Int64?
        /// Default false.
        public var workingHoursOnly: Bool?
        /// Default true.
        public var avoidWeekends: Bool?
        /// Default false; needs a holidayPolicy.
        public var avoidHolidays: Bool?
        /// Default true.
        public var respectQuietHours: Bool?
        /// Default false: availability rules nothing out.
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

    /// What makes a time better or worse.
    public struct Preferences: Codable, Hashable, Sendable {
        /// In the local time of each recipient.
        public var preferredRecipientWindows: [TimeOfDayWindow]?
        public var avoidRecipientWindows: [TimeOfDayWindow]?
        /// Default true.
        public var preferSenderRecipientOverlap: Bool?

        private enum CodingKeys: String, CodingKey {
            case preferredRecipientWindows = "preferred_recipient_windows"
            case avoidRecipientWindows = "avoid_recipient_windows"
            case preferSenderRecipientOverlap = "prefer_sender_recipient_overlap"
        }
    }

    /// How many recipients a time must suit.
    public struct GroupPolicy: Codable, Hashable, Sendable {
        /// `all_recipients` (default), `primary_recipients`, `majority` or `best_effort`.
        public var strategy: String?
        /// 0 to 1.
        public var minimumRecipientCoverage: Double?

        private enum CodingKeys: String, CodingKey {
            case strategy
            case minimumRecipientCoverage = "minimum_recipient_coverage"
        }
    }

    public struct Options: Codable, Hashable, Sendable {
        /// The "now" of the search; the server's clock if absent.
        public var referenceTime: Timestamp?
        /// 1 to 10; default 3.
        public var suggestionCount: Int64?
        /// 5, 10, 15, 30 (default) or 60.
        public var candidateIntervalMinutes: Int64?
        /// Default 7; more than 30 counts as 30.
        public var searchHorizonDays: Int64?
        /// Default true.
        public var evaluateSendNow: Bool?
        /// Default true.
        public var diversifySuggestions: Bool?
        /// Default 120.
        public var minimumSuggestionSpacingMinutes: Int64?
        /// Default false.
        public var includeScoreBreakdown: Bool?
        /// Default false.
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
        /// `YYYY-MM-DD`, the local dates of the recipients.
        public var dates: [String]?
    }

    /// When someone is taken.
    public struct Availability: Codable, Hashable, Sendable {
        /// Id of the sender or a recipient.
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
    /// IANA name.
    public var timezone: String
    /// What answers call it.
    public var id: String?
    /// `primary` counts for the strategy `primary_recipients`.
    public var role: String?
    /// Default Monday to Friday, 09:00 to 17:00.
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

/// Part of a day in local time, which may cross midnight.
public struct TimeOfDayWindow: Codable, Hashable, Sendable {
    /// `HH:MM`.
    public var start: String
    public var end: String
    /// `MON` to `SUN`; for working hours only.
    public var days: [String]?

    public init(start: String, end: String, days: [String]? = nil) {
        self.start = start
        self.end = end
        self.days = days
    }
}
