internal import CivilTime
internal import WireJSON

/// A request for send times, with defaults filled in. A value of the right type that cannot be parsed is treated as
/// absent.
///
/// Read in source: server-behaviour 10.5, the table of the request. Fields that it does not name are ignored.
struct SendTimeRequest {

    let sender: Party?
    let recipients: [Party]
    let message: Message
    let constraints: Constraints
    let preferences: Preferences
    let groupPolicy: GroupPolicy
    let options: Options
    /// `YYYY-MM-DD`.
    let holidays: Set<String>
    let availability: [Availability]
    let metadata: JSON?

    init(_ body: JSON, windows: TimeWindowReader) throws(FieldMismatch) {
        let fields = try FieldReader(body, path: "")
        sender = try fields.reader("sender").map { party throws(FieldMismatch) in
            try Party(party, standardID: "sender", windows)
        }
        recipients = try fields.readers("recipients").enumerated().map { party throws(FieldMismatch) in
            try Party(party.element, standardID: "recipient_\(party.offset)", windows)
        }
        message = try Message(fields.group("message"))
        constraints = try Constraints(fields.group("constraints"))
        preferences = try Preferences(fields.group("preferences"), windows)
        groupPolicy = try GroupPolicy(fields.group("group_policy"))
        options = try Options(fields.group("options"))
        holidays = Set(try fields.group("holiday_policy").strings("dates"))
        availability = try fields.readers("availability").map { entry throws(FieldMismatch) in
            try Availability(entry)
        }
        metadata = try fields.reader("metadata").flatMap { $0.object.isEmpty ? .none : .some(.object($0.object)) }
    }

    /// The sender or a recipient, with their working hours and quiet hours.
    struct Party {
        /// The ID from the request. By default it is `sender`, or numbered by position: `recipient_0`.
        let id: String
        let givenID: String?
        let displayName: String?
        let timezone: String
        let hasKnownZone: Bool
        /// UTC where `timezone` names no zone.
        let zone: Zone
        let isPrimary: Bool
        let workingHours: TimeWindow
        let hasDefaultHours: Bool
        let quietHours: TimeWindow?

        init(_ fields: FieldReader, standardID: String, _ windows: TimeWindowReader) throws(FieldMismatch) {
            givenID = try fields.string("id").flatMap { $0.isEmpty ? nil : $0 }
            displayName = try fields.string("display_name").flatMap { $0.isEmpty ? nil : $0 }
            id = givenID ?? standardID
            timezone = try fields.string("timezone") ?? ""
            let known = Zone(identifier: timezone)
            hasKnownZone = known != nil
            zone = known ?? .utc
            isPrimary = try fields.string("role") == "primary"
            let hours = try windows.workingHours(fields.reader("working_hours"))
            workingHours = hours ?? .officeHours
            hasDefaultHours = hours == nil
            quietHours = try windows.window(fields.reader("quiet_hours"))
        }
    }

    struct Message {
        let textBytes: Int
        let priority: Priority

        init(_ fields: FieldReader) throws(FieldMismatch) {
            textBytes = try fields.string("text")?.utf8.count ?? 0
            priority = Priority(rawValue: try fields.string("priority")?.lowercased() ?? "") ?? .normal
        }
    }

    enum Priority: String {
        case urgent, high, normal, low
    }

    struct Constraints {
        /// About 292 years, which is Go's longest duration.
        private static let longestDelaySeconds = Int64.max / 1_000_000_000

        /// RFC 3339, not yet checked.
        let earliest: String?
        let latest: String?
        let minimumDelay: Span
        let worksOnly: Bool
        let avoidsWeekends: Bool
        let avoidsHolidays: Bool
        let respectsQuietHours: Bool
        let requiresFreeCalendar: Bool

        init(_ fields: FieldReader) throws(FieldMismatch) {
            earliest = try fields.string("earliest_send_at")
            latest = try fields.string("latest_send_at")
            let delay = try fields.integer("minimum_delay_seconds") ?? 0
            minimumDelay = .seconds(min(max(delay, -Self.longestDelaySeconds), Self.longestDelaySeconds))
            worksOnly = try fields.bool("working_hours_only") ?? false
            avoidsWeekends = try fields.bool("avoid_weekends") ?? true
            avoidsHolidays = try fields.bool("avoid_holidays") ?? false
            respectsQuietHours = try fields.bool("respect_quiet_hours") ?? true
            requiresFreeCalendar = try fields.bool("require_calendar_free") ?? false
        }
    }

    struct Preferences {
        /// In the local time of each recipient.
        let preferredWindows: [TimeWindow]
        let avoidedWindows: [TimeWindow]
        let prefersOverlap: Bool

        init(_ fields: FieldReader, _ windows: TimeWindowReader) throws(FieldMismatch) {
            preferredWindows = try windows.list(fields.readers("preferred_recipient_windows"))
            avoidedWindows = try windows.list(fields.readers("avoid_recipient_windows"))
            prefersOverlap = try fields.bool("prefer_sender_recipient_overlap") ?? true
        }
    }

    struct GroupPolicy {
        let strategy: Strategy
        /// The share of recipients that must be reachable.
        let minimumCoverage: Double?

        init(_ fields: FieldReader) throws(FieldMismatch) {
            strategy = Strategy(rawValue: try fields.string("strategy") ?? "") ?? .allRecipients
            minimumCoverage = try fields.number("minimum_recipient_coverage")
        }
    }

    enum Strategy: String {
        case allRecipients = "all_recipients"
        case primaryRecipients = "primary_recipients"
        case majority
        case bestEffort = "best_effort"
    }

    struct Options {
        /// An RFC 3339 timestamp that is not yet validated. The response echoes it unchanged.
        let referenceTime: String?
        let suggestionCount: Int64
        let intervalMinutes: Int64
        let horizonDays: Int64
        let evaluatesSendNow: Bool
        let diversifies: Bool
        let minimumSpacing: Span
        let explainsScores: Bool
        let summarizesRejections: Bool

        init(_ fields: FieldReader) throws(FieldMismatch) {
            // Go clients send an empty string for an unset field.
            referenceTime = try fields.string("reference_time").flatMap { $0.isEmpty ? nil : $0 }
            suggestionCount = try fields.integer("suggestion_count") ?? 3
            intervalMinutes = try fields.integer("candidate_interval_minutes") ?? 30
            horizonDays = try fields.integer("search_horizon_days") ?? 7
            evaluatesSendNow = try fields.bool("evaluate_send_now") ?? true
            diversifies = try fields.bool("diversify_suggestions") ?? true
            minimumSpacing = .minutes(try fields.integer("minimum_suggestion_spacing_minutes") ?? 120)
            explainsScores = try fields.bool("include_score_breakdown") ?? false
            summarizesRejections = try fields.bool("include_rejected_summary") ?? false
        }
    }

    struct Availability {
        let participantID: String
        /// The number of intervals in the request, including invalid ones.
        let intervalCount: Int
        let busy: BusyCalendar

        init(_ fields: FieldReader) throws(FieldMismatch) {
            participantID = try fields.string("participant_id") ?? ""
            let intervals = try fields.readers("busy_intervals")
            intervalCount = intervals.count
            busy = BusyCalendar(
                try intervals.map { interval throws(FieldMismatch) in
                    let start = Instant(rfc3339: try interval.string("start") ?? "") ?? .epoch
                    let end = Instant(rfc3339: try interval.string("end") ?? "") ?? .epoch
                    return start..<max(start, end)
                })
        }
    }
}
