/// Explains why a string is not a valid cron spec, and how to correct it.
public struct CronError: Error, Hashable, Sendable {
    /// The invalid field, or nil if the error concerns the whole spec.
    public let field: CronField?
    /// The invalid part as it was written. It is shortened if it is long, and control characters are escaped.
    public let found: String
    public let reason: String
    /// Says what would be valid instead.
    public let hint: String

    init(field: CronField? = nil, found: some StringProtocol, reason: String, hint: String) {
        self.field = field
        self.found = Self.excerpt(found)
        self.reason = reason
        self.hint = hint
    }

    /// Returns the first 40 Unicode scalars, escaped so that they print on one line.
    static func excerpt(_ text: some StringProtocol) -> String {
        var result = ""
        for (index, scalar) in text.unicodeScalars.enumerated() {
            guard index < 40 else { return result + "…" }
            result += scalar.escaped
        }
        return result
    }
}

extension CronError: CustomStringConvertible {
    /// The error on one line, such as `minute "61": 61 is above 59; expected 0 to 59`.
    public var description: String { "\(field?.rawValue ?? "cron spec") \"\(found)\": \(reason); \(hint)" }
}

extension Unicode.Scalar {
    /// The character itself, or a `\u{…}` escape if it is invisible or would break the line.
    var escaped: String {
        switch properties.generalCategory {
        case .control, .format, .lineSeparator, .paragraphSeparator, .privateUse, .unassigned:
            "\\u{\(String(value, radix: 16))}"
        default: String(self)
        }
    }
}
