public import WireJSON

/// An OpenAPI operation, which is one HTTP method on one path.
public struct Operation: Sendable, Identifiable {
    /// The operationId; `GET /jobs` when the document gives none.
    public let id: String
    /// The HTTP method in upper case.
    public let method: String
    /// The path without the server's prefix, such as `/jobs/{id}`.
    public let pathTemplate: String
    /// The parameters, including those inherited from the path item.
    public let parameters: [Parameter]
    public let requestBody: RequestBody?
    /// The responses in document order.
    public let responses: [Response]
    /// Alternatives, each a set of schemes with their scopes; empty when no authentication is needed.
    public let security: [[String: [String]]]
    /// The `x-…` fields.
    public let extensions: [String: JSON]
    public let tags: [String]
    public let summary: String?
    public let isDeprecated: Bool
    /// Where in the document: `#/paths/~1jobs/get`.
    public let pointer: String

    /// The response documented for `status`: exactly, by range (`2XX`), or by default.
    public func response(for status: Int) -> Response? {
        responses.first { $0.status == .exact(status) }
            ?? responses.first { $0.status == .hundreds(status / 100) }
            ?? responses.first { $0.status == .standard }
    }
}

/// The request body that an operation accepts.
public struct RequestBody: Sendable {
    public let isRequired: Bool
    public let content: [MediaType]
    public let pointer: String
}

/// A response an operation may give.
public struct Response: Sendable {
    public let status: StatusRange
    public let headers: [Parameter]
    /// Empty when no body is described.
    public let content: [MediaType]
    public let description: String?
    public let extensions: [String: JSON]
    public let pointer: String
}

/// One representation of a body.
public struct MediaType: Sendable {
    public let name: MediaTypeName
    public let schema: Schema?
    public let pointer: String
}

/// The statuses a response is documented for.
public enum StatusRange: Hashable, Sendable, CustomStringConvertible {
    case exact(Int)
    /// `.hundreds(2)` is `2XX`.
    case hundreds(Int)
    /// `default`: every status not documented otherwise.
    case standard

    init?(_ text: String) {
        if text == "default" {
            self = .standard
        } else if let status = Int(text), (100...599).contains(status), text.utf8.count == 3 {
            self = .exact(status)
        } else if text.utf8.count == 3, text.hasSuffix("XX"), let digit = text.first?.wholeNumberValue,
            (1...5).contains(digit)
        {
            self = .hundreds(digit)
        } else {
            return nil
        }
    }

    public var description: String {
        switch self {
        case .exact(let status): String(status)
        case .hundreds(let digit): "\(digit)XX"
        case .standard: "default"
        }
    }
}
