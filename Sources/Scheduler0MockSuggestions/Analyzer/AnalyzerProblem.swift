/// Why a conversation was not analyzed.
///
/// Documented: server-behaviour 10.4 for `noMessages` and `unsupportedLocale`. The other cases stand for the real
/// server's analyzer and JSON decoding errors. Their messages are the mock's own, and say what to correct.
package enum AnalyzerProblem: Error, Hashable, Sendable {
    case noMessages
    /// `options.locale` is not an English locale.
    case unsupportedLocale(String)
    /// A field has the wrong JSON type. `field` is its path.
    case wrongType(field: String, expected: String, found: String)
    /// A required field of a message or a participant is missing.
    case missingField(String)
    /// A timestamp is not an ISO 8601 date-time.
    case invalidTimestamp(field: String, text: String)
    /// A zone that is not in the IANA database.
    case unknownTimeZone(field: String, name: String)
    /// A time of day that is not `HH:MM`.
    case invalidTimeOfDay(field: String, text: String)
    /// A confidence outside 0 to 1.
    case confidenceOutOfRange(Double)
    /// The request exceeds one of the mock's size limits.
    case limitExceeded(field: String, limit: Int, unit: String)

    /// The stage at which the real server would detect the problem, which decides the HTTP status.
    package enum Stage: Hashable, Sendable {
        /// Decoding of the JSON text (422).
        case decoding
        /// Checks before the analysis (400).
        case validation
        /// The analyzer itself (503, `suggestion analyzer: status <N>: <text>`).
        case analysis
    }

    package var stage: Stage {
        switch self {
        case .wrongType: .decoding
        case .noMessages, .unsupportedLocale, .limitExceeded: .validation
        case .missingField, .invalidTimestamp, .unknownTimeZone, .invalidTimeOfDay, .confidenceOutOfRange: .analysis
        }
    }

    /// A machine-readable code. The real server sends only `UNSUPPORTED_LOCALE`.
    package var code: String {
        switch self {
        case .noMessages: "NO_MESSAGES"
        case .unsupportedLocale: "UNSUPPORTED_LOCALE"
        case .wrongType: "INVALID_FIELD_TYPE"
        case .missingField: "MISSING_FIELD"
        case .invalidTimestamp: "INVALID_TIMESTAMP"
        case .unknownTimeZone: "INVALID_TIMEZONE"
        case .invalidTimeOfDay: "INVALID_TIME_OF_DAY"
        case .confidenceOutOfRange: "INVALID_CONFIDENCE"
        case .limitExceeded: "LIMIT_EXCEEDED"
        }
    }

    /// The field at fault; nil when it is the request as a whole.
    package var field: String? {
        switch self {
        case .noMessages: "messages"
        case .unsupportedLocale: "options.locale"
        case .wrongType(let field, _, _): field.isEmpty ? nil : field
        case .missingField(let field), .invalidTimestamp(let field, _), .unknownTimeZone(let field, _),
            .invalidTimeOfDay(let field, _), .limitExceeded(let field, _, _):
            field
        case .confidenceOutOfRange: "options.minimum_confidence"
        }
    }

    package var message: String {
        switch self {
        case .noMessages: "at least one message is required"
        case .unsupportedLocale(let locale):
            "unsupported locale \"\(locale)\": suggestions analysis currently only supports English (en*)"
        case .wrongType(let field, let expected, let found):
            "\(field.isEmpty ? "the request body" : field) must be \(expected), but is \(Self.withArticle(found))"
        case .missingField(let field): "\(field) is required"
        case .invalidTimestamp(let field, let text):
            "\(field) must be an ISO 8601 date-time such as 2026-07-17T10:00:00-04:00, but is \"\(text)\""
        case .unknownTimeZone(let field, let name):
            "\(field) must be an IANA time zone such as America/Toronto, but is \"\(name)\""
        case .invalidTimeOfDay(let field, let text): "\(field) must be a time of day as HH:MM, but is \"\(text)\""
        case .confidenceOutOfRange(let value): "options.minimum_confidence must be between 0 and 1, but is \(value)"
        case .limitExceeded(let field, let limit, let unit): "\(field) must have at most \(limit) \(unit)"
        }
    }

    static func withArticle(_ kind: String) -> String {
        switch kind {
        case "null": "null"
        case "array", "integer", "object": "an \(kind)"
        default: "a \(kind)"
        }
    }
}

extension AnalyzerProblem {
    init(_ mismatch: FieldMismatch) {
        self = .wrongType(field: mismatch.field, expected: mismatch.expected, found: mismatch.found)
    }
}
