/// A media type or range, without its parameters: `application/json`, `text/*`.
public struct MediaTypeName: Hashable, Sendable, CustomStringConvertible {
    /// The top-level type in lower case, such as `application`.
    public let type: String
    public let subtype: String

    /// Parses a value such as `Application/JSON; charset=utf-8`. A value without a slash matches no other type.
    public init(_ text: String) {
        // This is a fast path. Nearly every response has this type, and parsing it costs as much as validating a small
        // body.
        if text == "application/json" {
            (type, subtype) = ("application", "json")
            return
        }
        let bare = text.prefix { $0 != ";" }.lowercased().filter { $0 != " " && $0 != "\t" }
        let parts = bare.split(separator: "/", maxSplits: 1, omittingEmptySubsequences: false)
        type = String(parts.first ?? "")
        subtype = parts.count > 1 ? String(parts[1]) : ""
    }

    public var description: String { "\(type)/\(subtype)" }

    public var isJSON: Bool { type == "application" && subtype == "json" || subtype.hasSuffix("+json") }

    var isForm: Bool { type == "application" && subtype == "x-www-form-urlencoded" }

    /// Whether bodies of this type can be parsed for schema validation. For a range, the body's actual type decides.
    var isReadable: Bool { isJSON || isForm || type == "text" || subtype == "*" }

    /// Whether `other` falls under this type or range.
    func includes(_ other: MediaTypeName) -> Bool {
        (type == "*" || type == other.type) && (subtype == "*" || subtype == other.subtype)
    }

    /// Ranks media types by specificity: `text/plain` is 2, `text/*` is 1, and the range of all types is 0.
    var precision: Int { (type == "*" ? 0 : 1) + (subtype == "*" ? 0 : 1) }
}
