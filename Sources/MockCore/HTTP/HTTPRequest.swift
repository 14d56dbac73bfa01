package import WireJSON

/// A parsed HTTP request. Its path does not include the world's prefix.
package struct HTTPRequest: Sendable {
    package var method: String
    /// The path as sent, still percent-encoded, for example `/api/v1/jobs/1`.
    package var path: String
    /// The decoded query parameters, in the order sent.
    package var query: [(name: String, value: String)]
    package var headers: Headers
    package var body: [UInt8]
    /// The file that holds the body if it is too long for memory. In that case `body` is empty.
    package var file: BodyFile?
    /// The request target as sent, with the world's prefix and the query.
    package var target = ""
    /// The method as the client sent it. For a HEAD request this is HEAD, while `method` is GET.
    package let sentMethod: String
    package var usesTLS = false

    package init(
        method: String, path: String, query: [(name: String, value: String)] = [],
        headers: Headers = [], body: [UInt8] = []
    ) {
        self.method = method
        sentMethod = method
        self.path = path
        self.query = query
        self.headers = headers
        self.body = body
    }

    /// The path without `/api/v1`. A path of another API is unchanged.
    package var apiPath: String { Self.apiPath(path) }

    package static func apiPath(_ path: String) -> String {
        path.hasPrefix("/api/v1/") ? String(path.dropFirst("/api/v1".count)) : path
    }

    /// Returns the first header with this name, ignoring case, or nil if it is absent or empty.
    package func header(_ name: String) -> String? {
        headers[name].flatMap { $0.isEmpty ? nil : $0 }
    }

    /// The first query parameter `name`; an empty value counts as missing. Read in source: server-behaviour 4.1.
    package func query(_ name: String) -> String? {
        for item in query where item.name == name { return item.value.isEmpty ? nil : item.value }
        return nil
    }
}

extension JSONObject {
    /// Adds a header under its lower-case name. Repeated headers are joined with commas (RFC 9110, 5.3).
    package mutating func add(header name: String, _ value: String) {
        let earlier = self[name.lowercased()]?.stringValue.map { "\($0), " } ?? ""
        self[name.lowercased()] = .string(earlier + value)
    }
}
