package import WireJSON

/// An error response to a request for send times.
///
/// Read in source: server-behaviour 10.5, Validation errors, in this order.
package struct SendTimeProblem: Error, Hashable, Sendable {
    package let status: Int
    package let message: String
    /// The `data` field of the response.
    package let data: JSON

    private init(_ code: String, _ field: String, _ message: String) {
        status = 400
        self.message = message
        data = ["code": .string(code), "message": .string(message), "field": .string(field)]
    }

    static let missingRecipients = Self("MISSING_RECIPIENTS", "recipients", "at least one recipient is required")
    static let tooManyRecipients = Self(
        "TOO_MANY_RECIPIENTS", "recipients", "a maximum of 100 recipients is allowed")
    static let senderTimezone = Self(
        "INVALID_TIMEZONE", "sender.timezone", "sender has an invalid IANA timezone")
    static func missingTimezone(_ place: Int, _ name: String) -> Self {
        Self("MISSING_TIMEZONE", "recipients[\(place)].timezone", "recipient \(name) is missing a timezone")
    }
    static func invalidTimezone(_ place: Int, _ name: String) -> Self {
        Self("INVALID_TIMEZONE", "recipients[\(place)].timezone", "recipient \(name) has an invalid IANA timezone")
    }
    static let candidateInterval = Self(
        "UNSUPPORTED_CANDIDATE_INTERVAL", "options.candidate_interval_minutes",
        "candidate_interval_minutes must be one of 5, 10, 15, 30, or 60")
    static let suggestionCount = Self(
        "INVALID_SUGGESTION_COUNT", "options.suggestion_count", "suggestion_count must be between 1 and 10")
    static let searchHorizon = Self(
        "INVALID_SEARCH_HORIZON", "options.search_horizon_days", "search_horizon_days must be at least 1")
    static let referenceTime = Self(
        "INVALID_REFERENCE_TIME", "options.reference_time", "reference_time must be an RFC3339 timestamp")
    static let earliest = Self(
        "INVALID_SEARCH_WINDOW", "constraints.earliest_send_at", "earliest_send_at must be an RFC3339 timestamp")
    static let latest = Self(
        "INVALID_SEARCH_WINDOW", "constraints.latest_send_at", "latest_send_at must be an RFC3339 timestamp")
    static let emptyWindow = Self(
        "INVALID_SEARCH_WINDOW", "constraints.latest_send_at", "latest_send_at must be later than earliest_send_at")
    static let coverage = Self(
        "INVALID_RECIPIENT_COVERAGE", "group_policy.minimum_recipient_coverage",
        "minimum_recipient_coverage must be between 0.0 and 1.0")
    static let messageTooLong = Self("MESSAGE_TOO_LONG", "message.text", "message text exceeds 10000 characters")
    static func tooManyBusyIntervals(_ place: Int) -> Self {
        Self(
            "TOO_MANY_BUSY_INTERVALS", "availability[\(place)].busy_intervals",
            "a maximum of 1000 busy intervals is allowed for each participant")
    }

    /// This limit is the mock's own. The real server does not limit a search that sets `latest_send_at`.
    static func searchTooLarge(candidates: Int64) -> Self {
        Self(
            "INVALID_SEARCH_WINDOW", "constraints.latest_send_at",
            "latest_send_at is too far away: \(candidates) candidate times; choose an earlier one, "
                + "or raise candidate_interval_minutes")
    }

    /// Reports a field of the wrong type in the wording of Go's JSON decoder.
    init(_ mismatch: FieldMismatch) {
        status = 422
        message = mismatch.goMessage
        data = .string(message)
    }
}

extension FieldMismatch {
    /// `json: cannot unmarshal string into Go struct field SendTimeOptions.options.suggestion_count of type int`.
    fileprivate var goMessage: String {
        let kinds = ["integer": "number", "boolean": "bool"]
        let start = "json: cannot unmarshal \(kinds[found] ?? found) into Go"
        // Go omits array indices from the path.
        let path = field.split(separator: ".").map { $0.prefix { $0 != "[" } }
        guard let key = path.last else { return "\(start) value of type models.SendTimeRequest" }
        let owner = Self.goStruct(path.dropLast().last ?? "request")
        return "\(start) struct field \(owner).\(path.joined(separator: ".")) of type \(goType(key))"
    }

    private func goType(_ key: Substring) -> String {
        switch expected {
        case "a string": "string"
        case "a boolean": "bool"
        case "an integer": "int"
        case "a number": "float64"
        case "an array": key == "days" || key == "dates" ? "[]string" : "[]models.\(Self.goStruct(key))"
        default: key == "metadata" ? "map[string]interface {}" : "models.\(Self.goStruct(key))"
        }
    }

    /// Observed for recipients, the message and the options. The other names follow their pattern.
    private static func goStruct(_ key: Substring) -> String {
        if key == "sender" || key == "recipients" { return "SendTimeParticipant" }
        return "SendTime" + key.split(separator: "_").map { $0.prefix(1).uppercased() + $0.dropFirst() }.joined()
    }
}
