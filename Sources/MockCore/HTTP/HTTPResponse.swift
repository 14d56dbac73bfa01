public import CivilTime
package import OpenAPIContract
public import WireJSON

/// An HTTP response that has not yet been written to a socket.
public struct HTTPResponse: Sendable {
    public enum Body: Sendable {
        case empty
        case json(JSON)
        case text(String)
        /// A body that is too large for memory. The server asks for each piece after it has sent the previous one, on a
        /// thread that serves no other connection. Return nil to end the body, or throw to abort the response.
        case pieces(@Sendable () throws -> [UInt8]?)
    }

    /// Writes a body piece by piece; `write` returns when the client has room for more. The server runs it, and cancels
    /// it when the client disconnects. Throwing aborts the connection, so that no client mistakes the response for
    /// complete.
    package typealias Producer = @Sendable (_ write: @escaping Writer) async throws -> Void
    package typealias Writer = @Sendable ([UInt8]) async throws -> Void

    /// A body that is ready for the socket.
    package enum Encoded: Sendable {
        case bytes([UInt8])
        /// If the length is nil, the body is sent with chunked transfer encoding.
        case produced(length: Int?, by: Producer)
    }

    public var status: Int
    public var headers: [(name: String, value: String)]
    public var body: Body { didSet { encoded = nil } }
    /// If set, the server sends this and does not encode `body`.
    package var encoded: Encoded?
    /// How long the server waits, in real time, before it sends the response.
    public var delay = Span.zero
    public var wireFault = WireFault.whole
    /// The request's operation, once routing has found it.
    var operation: OpenAPIContract.Operation?
    /// The response's contract violations.
    package var violations: [Violation] = []
    /// The ways in which the real server would have handled the request differently.
    package var differences: [Difference] = []
    package var notes = Notes()

    public init(status: Int, headers: [(name: String, value: String)] = [], body: Body) {
        self.status = status
        self.headers = headers
        self.body = body
    }

    /// Returns the whole body. A streamed body can be read only once.
    public func bodyBytes() -> [UInt8] {
        switch body {
        case .empty: []
        case .pieces(let next):
            Array(sequence(state: ()) { _ in try? next() }.joined())
        case .json(let json): json.serialized()
        case .text(let text): Array(text.utf8)
        }
    }
}

/// Details of a response for the server's own use, such as in the request log.
package struct Notes: Sendable {
    /// When the response was produced, on the world's clock.
    package internal(set) var at = Instant.epoch
    /// The names of the faults that affected the response, separated by commas.
    package internal(set) var fault: String?
    /// Whether to skip validation, because a quirk, a fault or a script may violate the contract on purpose.
    package var isBeyondTheDocument = false
    /// One line of advice on what a rejected request probably meant.
    package internal(set) var hint: String?
    /// Whether the response looks like a server error, although the client has sent an invalid job. `hint` says why.
    package internal(set) var rejectsJob = false
    /// The request's prompt, if the mock has answered it although the real server's classifier may refuse it.
    package internal(set) var riskyPrompt: String?
    /// The quirks that are on and have shaped the response.
    package internal(set) var quirks: [Quirk] = []
    /// Whether the response is a list that has a row of the quickstart world.
    package internal(set) var listsSampleRow = false
    /// The IDs of the jobs that have already been created when `POST /jobs` responds.
    var createdJobs: [Int64] = []

    package init(at: Instant = .epoch, hint: String? = nil) {
        self.at = at
        self.hint = hint
    }
}

extension HTTPResponse {
    /// The request's operationId, or nil if the OpenAPI document has no such operation.
    package var operationID: String? { operation?.id }

    /// Wraps `data` in the envelope, which has exactly `data` and `success`, in this order.
    /// Read in source: server-behaviour 0.1.
    static func success(_ data: JSON, status: Int = 200, headers: Headers = []) -> HTTPResponse {
        envelope(data, success: true, status: status, headers: headers)
    }

    static func failure(_ data: JSON, status: Int, headers: Headers = []) -> HTTPResponse {
        envelope(data, success: false, status: status, headers: headers)
    }

    /// A 204 has the usual headers and no body. Read in source: server-behaviour 0.1.
    static let noContent = HTTPResponse(status: 204, headers: jsonHeaders, body: .empty)

    private static let jsonHeaders: Headers = [
        ("Content-Type", "application/json"), ("Access-Control-Allow-Origin", "*"),
    ]

    private static func envelope(
        _ data: JSON, success: Bool, status: Int, headers: Headers
    ) -> HTTPResponse {
        HTTPResponse(
            status: status, headers: jsonHeaders + headers,
            body: .json(.object(["data": data, "success": .bool(success)])))
    }

    /// Go's page for an unknown path. Read in source: server-behaviour 2.8.
    package static let pageNotFound = HTTPResponse(
        status: 404,
        headers: [("Content-Type", "text/plain; charset=utf-8"), ("X-Content-Type-Options", "nosniff")],
        body: .text("404 page not found\n"))
}
