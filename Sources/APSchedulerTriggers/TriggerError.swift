/// Why a trigger is invalid. `description` is APScheduler's own message.
package enum TriggerError: Error, Hashable, Sendable {
    // Errors in dates.
    case noDate
    case noSuchDay
    case yearOutOfRange(Int)
    /// A component of a date or time is out of range. The values are its name and its valid range.
    case partOutOfRange(String, String)
    case offsetOutOfRange(seconds: Int)

    // Errors in the expressions of cron fields.
    case unknownExpression(String, field: String)
    case stepOfZero
    case stepTooLarge(String, step: Int, range: Int)
    case firstTooLow(String, first: Int, minimum: Int)
    case lastTooHigh(String, last: Int, maximum: Int)
    case reversedRange
    case unknownName(String, of: String)
}

extension TriggerError: CustomStringConvertible {
    package var description: String {
        switch self {
        case .noDate: "Invalid date string"
        case .noSuchDay: "day is out of range for month"
        case .yearOutOfRange(let year): "year \(year) is out of range"
        case .partOutOfRange(let part, let range): "\(part) must be in \(range)"
        case .offsetOutOfRange(let seconds):
            "offset must be a timedelta strictly between -timedelta(hours=24) and timedelta(hours=24), not "
                + "datetime.timedelta(\(Self.timedelta(seconds: seconds)))."
        case .unknownExpression(let text, let field): "Unrecognized expression \"\(text)\" for field \"\(field)\""
        case .stepOfZero: "Increment must be higher than 0"
        case .stepTooLarge(let text, let step, let range):
            Self.refused(text, "the step value (\(step)) is higher than the total range of the expression (\(range))")
        case .firstTooLow(let text, let first, let minimum):
            Self.refused(text, "the first value (\(first)) is lower than the minimum value (\(minimum))")
        case .lastTooHigh(let text, let last, let maximum):
            Self.refused(text, "the last value (\(last)) is higher than the maximum value (\(maximum))")
        case .reversedRange: "The minimum value in a range must not be higher than the maximum"
        case .unknownName(let name, let kind): "Invalid \(kind) name \"\(name)\""
        }
    }

    private static func refused(_ expression: String, _ reason: String) -> String {
        "Error validating expression '\(expression)': \(reason)"
    }

    /// Formats seconds like Python's `timedelta`: as whole days, rounded down, and the remaining seconds.
    private static func timedelta(seconds: Int) -> String {
        let days = (Double(seconds) / 86_400).rounded(.down)
        let rest = seconds - Int(days) * 86_400
        return "days=\(Int(days))" + (rest == 0 ? "" : ", seconds=\(rest)")
    }
}
