public import CivilTime
public import OpenAPIContract
public import WireJSON

/// One response as a value, before it becomes bytes on a socket.
public struct HTTPResponse: Sendable {
    public enum Body: Sendable {
        case empty
        case json(JSON)
        case text(String)
        /// Too long to be held at once: each piece is asked for when the one before has gone out; nil is the end. A throw
        /// breaks the response off. Called on no thread that serves other connections.
        case pieces(@Sendable () throws -> [UInt8]?)
    }

    /// Writes a body piece by piece; `write` returns when the client has room for more. The server runs it, and cancels it
    /// when the client leaves. Throwing aborts the connection, so that no client takes the response for complete.
    package typealias Producer = @Sendable (_ write: @escaping Writer) async throws -> Void
    package typealias Writer = @Sendable ([UInt8]) async throws -> Void

    /// A body that is ready for the socket.
    package enum Encoded: Sendable {
        case bytes([UInt8])
        /// Without a length it is sent with chunked transfer encoding.
        case produced(length: Int?, by: Producer)
    }

    public var status: Int
    public var headers: [(name: String, value: String)]
    public var body: Body { didSet { encoded = nil } }
    /// If set, the server sends this and does not encode `body`.
    package var encoded: Encoded?
    /// In real time, before anything of it goes out.
    public var delay = Span.zero
    public var wireFault = WireFault.whole
    /// What was asked for, once the pipeline has found it.
    var operation: OpenAPIContract.Operation?
    /// Where this response breaks the document; empty when it keeps it.
    public var violations: [Violation] = []
    /// Where the real server would have done otherwise.
    public var differences: [Difference] = []
    public var notes = Notes()

    public init(status: Int, headers: [(name: String, value: String)] = [], body: Body) {
        self.status = status
        self.headers = headers
        self.body = body
    }

    /// The whole body. One that comes in pieces can be asked for once.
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

/// What there is to know of a response beside its bytes; it stands in the request log.
public struct Notes: Sendable {
    /// When it was given, by the world's clock.
    public internal(set) var at = Instant.epoch
    /// The fault that touched it.
    public internal(set) var fault: String?
    /// It may break the document on purpose, as the real server does or as a test has scripted it: the check leaves it alone.
    package var isBeyondTheDocument = false
    /// What was probably meant, when a call was refused; for people, in one line.
    public internal(set) var hint: String?
    /// The jobs that exist already when `POST /jobs` responds.
    var createdJobs: [Int64] = []

    public init(at: Instant = .epoch, hint: String? = nil) {
        self.at = at
        self.hint = hint
    }
}

extension HTTPResponse {
    /// The operationId of what was asked for; nil when the document has no such call.
    public var operationID: String? { operation?.id }

    /// The envelope around a good response: exactly `data` and `success`, in this order.
    /// Read in source: server-behaviour 0.1.
    static func success(_ data: JSON, status: Int = 200, headers: Headers = []) -> HTTPResponse {
        envelope(data, success: true, status: status, headers: headers)
    }

    static func failure(_ data: JSON, status: Int, headers: Headers = []) -> HTTPResponse {
        envelope(data, success: false, status: status, headers: headers)
    }

    /// Done, nothing to say. Read in source: server-behaviour 0.1 (headers as others, no body).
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
    public static let pageNotFound = HTTPResponse(
        status: 404,
        headers: [("Content-Type", "text/plain; charset=utf-8"), ("X-Content-Type-Options", "nosniff")],
        body: .text("404 page not found\n"))
}
