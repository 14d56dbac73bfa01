import HTTPSyntax
package import NIOCore
import NIOHTTP1
import NIOPosix

/// Calls other servers over HTTP/1.1, and follows no redirect.
///
/// A write is sent once, on a connection of its own. Reads share connections, and a read is sent again if a reused
/// connection closes before its response. Only ``Request/keepsConnection`` changes that.
package final class HTTPClient: Sendable {
    package struct Request: Sendable {
        package var method: String
        /// An absolute http or https URL.
        package var url: String
        /// `Host`, `User-Agent` and `Content-Length` are added where they are missing. With
        /// `Transfer-Encoding: chunked`, the body is sent in two chunks and without a length.
        package var headers: [(name: String, value: String)]
        package var body: [UInt8]
        package var reading: Reading
        /// If this is set, it receives the body of a 200 piece by piece, and the returned response has an empty body.
        package var receiver: (@Sendable ([UInt8]) -> Void)?
        /// Lets any request share a connection, with a server that never closes an idle one. Such a request is sent
        /// again only if the server announces each request with a 102, and the connection closes before that.
        package var keepsConnection = false
        /// Is called when the request has a connection, just before it is sent.
        package var onConnection: (@Sendable () -> Void)?

        package init(
            _ method: String, _ url: String, headers: [(name: String, value: String)] = [], body: [UInt8] = [],
            reading: Reading = .whole(limitBytes: 64 << 20)
        ) {
            self.method = method
            self.url = url
            self.headers = headers
            self.body = body
            self.reading = reading
        }
    }

    /// How much of a response's body is read.
    package enum Reading: Sendable {
        /// Reads the whole body. The request fails if the body exceeds the limit or is cut short.
        case whole(limitBytes: Int)
        /// Reads up to the limit, for at most this long after the head has arrived. The rest is discarded without an
        /// error.
        case beginning(limitBytes: Int, within: Duration)

        var limitBytes: Int {
            switch self {
            case .whole(let limit), .beginning(let limit, _): limit
            }
        }
    }

    package struct Answer: Sendable {
        package var status: Int
        package var headers: [(name: String, value: String)]
        package var body: [UInt8] = []
        /// Why the first attempt failed, if this is the response to a repeated read.
        package var repeatedAfter: String?

        /// The first header `name`, compared without case.
        package func header(_ name: String) -> String? {
            headers[name]
        }
    }

    /// The reason for a response above the limit of its request.
    package static func tooLong(_ limit: Int) -> String { "the answer is larger than \(limit) bytes" }

    /// Why there is no response.
    package enum Failure: Error, Hashable, CustomStringConvertible {
        case timedOut
        case cancelled
        /// The request failed for another reason. The string explains it to the user, as in "nothing listens there".
        case unanswered(String)

        package var description: String {
            switch self {
            case .timedOut: "no answer in time"
            case .cancelled: "broken off"
            case .unanswered(let reason): reason
            }
        }
    }

    let dialer: Dialer
    let idle = IdleConnections()
    /// This is nil if connections are reused. Otherwise every request opens a new one, and the pacer spreads them out.
    let pacer: ConnectionPacer?

    package convenience init(_ dialer: Dialer = Dialer()) { self.init(dialer, reusesConnections: true) }

    /// - Parameter reusesConnections: Pass false if a GET must not be sent twice either, as with webhooks.
    package init(_ dialer: Dialer, reusesConnections: Bool) {
        self.dialer = dialer
        pacer = reusesConnections ? nil : ConnectionPacer()
    }

    /// Closes the idle connections, and stops keeping connections for reuse.
    package func close() { idle.close() }

    /// Sends a request and reads its response, whatever its status.
    ///
    /// - Parameters:
    ///   - limit: The time allowed from now until the end of the response.
    ///   - chosenLoop: The event loop on which the caller runs, if the exchange is to stay on that thread.
    package func send(
        _ request: Request, within limit: Duration, on chosenLoop: (any EventLoop)? = nil
    ) async throws(Failure) -> Answer {
        guard !Task.isCancelled else { throw .cancelled }
        guard let address = HTTPAddress(request.url) else { throw .unanswered("its URL is not valid") }
        let sharesConnection = request.keepsConnection || pacer == nil && HTTPMethod(rawValue: request.method).isRead
        if let problem = request.syntaxProblem { throw .unanswered(problem) }
        let head = request.head(to: address, closes: !sharesConnection)
        let kept = sharesConnection ? idle.take(address.server, on: chosenLoop) : nil
        let eventLoop = kept?.eventLoop ?? chosenLoop ?? MultiThreadedEventLoopGroup.singleton.any()
        let promise = eventLoop.makePromise(of: Answer.self)
        let limit = TimeAmount(min(limit, .seconds(1_000_000)))
        let call = NIOLoopBoundBox.makeBoxSendingValue(
            ClientExchange(head, request, to: address.server, by: self, promise), eventLoop: eventLoop)
        eventLoop.execute { call.value.begin(on: kept?.value, within: limit) }
        do {
            return try await withTaskCancellationHandler {
                try await promise.futureResult.get()
            } onCancel: {
                eventLoop.execute { call.value.end(.failure(.cancelled)) }
            }
        } catch {
            throw error as? Failure ?? .unanswered(NetworkErrorWords.describe(error))
        }
    }
}

extension HTTPClient.Request {
    /// Why the method or a header cannot be sent, or nil if all are valid. The message does not quote a header's value,
    /// because it may be a secret.
    package var syntaxProblem: String? { invalidPart.map { "the request was not sent, because \($0)" } }

    private var invalidPart: String? {
        guard method.isHTTPToken else { return "\(method.debugDescription) is not a valid method" }
        for (name, value) in headers {
            guard name.isHTTPToken else { return "\(name.debugDescription) is not a valid header name" }
            guard Self.isLine(value) else { return "the header \(name) has a line break or a NUL character" }
        }
        return nil
    }

    fileprivate func head(to address: HTTPAddress, closes: Bool) -> HTTPRequestHead {
        var fields = HTTPHeaders(headers.map { ($0.name, $0.value) })
        if !fields.contains(name: "Host") { fields.add(name: "Host", value: address.server.authority) }
        if !fields.contains(name: "User-Agent") { fields.add(name: "User-Agent", value: "scheduler0-mock") }
        if closes { fields.replaceOrAdd(name: "Connection", value: "close") }
        let mayHaveBody = !body.isEmpty || ["POST", "PUT", "PATCH"].contains(method)
        if mayHaveBody, !fields.contains(name: "Content-Length"), !fields.asksForChunks {
            fields.add(name: "Content-Length", value: String(body.count))
        }
        return HTTPRequestHead(
            version: .http1_1, method: HTTPMethod(rawValue: method), uri: address.target, headers: fields)
    }

    package static func isLine(_ text: String) -> Bool { text.utf8.allSatisfy { $0 != 0 && $0 != 10 && $0 != 13 } }
}

extension HTTPHeaders {
    var asksForChunks: Bool { first(name: "Transfer-Encoding") == "chunked" }
}
