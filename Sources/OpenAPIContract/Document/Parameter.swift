public import WireJSON

/// A parameter of a request, or a header of a response.
public struct Parameter: Sendable {
    public enum Location: String, Hashable, Sendable {
        case path
        case query
        case header
        case cookie
    }

    /// How an array or an object is serialised in a parameter.
    public enum Style: String, Hashable, Sendable {
        case matrix
        case label
        case form
        case simple
        case spaceDelimited
        case pipeDelimited
        case deepObject

        var locations: [Location] {
            switch self {
            case .matrix, .label: [.path]
            case .form: [.query, .cookie]
            case .simple: [.path, .header]
            case .spaceDelimited, .pipeDelimited, .deepObject: [.query]
            }
        }
    }

    public let name: String
    public let location: Location
    public let isRequired: Bool
    public let style: Style
    public let explodes: Bool
    /// Whether the value is serialised as JSON, which the document declares with `content` instead of `schema`.
    public let isJSON: Bool
    public let allowsEmptyValue: Bool
    public let isDeprecated: Bool
    public let schema: Schema?
    public let extensions: [String: JSON]
    /// The parameter's location in the document.
    public let pointer: String
    /// The values of `example` and `examples`.
    let examples: [JSON]
}
