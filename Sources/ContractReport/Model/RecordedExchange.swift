package import CivilTime
import HTTPSyntax

/// A request and its response, as evidence in a report. Bodies may be truncated. Secrets are masked when the exchange
/// is rendered, not here.
package struct RecordedExchange: Sendable, Hashable {
    /// A header or a query parameter. A repeated name is a repeated field.
    package struct Field: Sendable, Hashable {
        package var name: String
        package var value: String

        package init(_ name: String, _ value: String) {
            self.name = name
            self.value = value
        }
    }

    /// The method in upper case.
    package var method: String
    /// The absolute, percent-encoded URL as it was sent, such as `http://127.0.0.1:7070/worlds/a/api/v1/jobs?limit=1`.
    package var url: String
    package var requestHeaders: [Field]
    package var requestBody: RecordedBody
    /// Nil when no response came.
    package var status: Int?
    package var responseHeaders: [Field]
    package var responseBody: RecordedBody
    /// The time from the request's first byte to the response's last byte.
    package var durationMilliseconds: Double
    package var startedAt: Instant?
    /// The kind of credential in each header, keyed by its lower-case name. Only the contract suite fills this in.
    package var credentials: [String: CredentialKind] = [:]
    /// Whether the response is an error without the envelope, in a form that the user's document gives to errors. Only
    /// the contract suite fills this in.
    package var isDocumentedError = false

    package init(
        method: String, url: String, requestHeaders: [Field] = [], requestBody: RecordedBody = .none,
        status: Int?, responseHeaders: [Field] = [], responseBody: RecordedBody = .none,
        durationMilliseconds: Double = 0, startedAt: Instant? = nil
    ) {
        self.method = method
        self.url = url
        self.requestHeaders = requestHeaders
        self.requestBody = requestBody
        self.status = status
        self.responseHeaders = responseHeaders
        self.responseBody = responseBody
        self.durationMilliseconds = durationMilliseconds
        self.startedAt = startedAt
    }

    /// The percent-encoded path, without the query.
    package var path: String { URLParts(requestTarget: url).path }

    /// The percent-decoded query parameters, in order.
    package var query: [Field] { URLParts(requestTarget: url).queryItems.map { Field($0.name, $0.value) } }

    /// Whether it is a browser's CORS preflight.
    var isPreflight: Bool { requestHeaders.map { ($0.name, $0.value) as Header }.isPreflight(method: method) }
}

extension RecordedExchange.Field: NamedField {}
