import MockCore
import NIOCore
import NIOHTTP1

/// Assembles a request from the HTTP parser's parts, and enforces the limits on its body. It uses no socket.
struct RequestAssembler {
    enum Decision {
        /// More parts are needed.
        case incomplete
        /// The client waits for `100 Continue` before it sends the body.
        case awaitsContinue
        case complete(HTTPRequest, keepAlive: Bool)
        case refuse(WireError)
    }

    private let bodyLimitBytes: Int
    private let stateLimitBytes: Int
    private var head: HTTPRequestHead?
    private var body: [UInt8] = []
    /// Holds the body once it is longer than `bodyLimitBytes`.
    private var file: BodyFile?
    private var bodyBytes = 0

    init(bodyLimitBytes: Int, stateLimitBytes: Int) {
        self.bodyLimitBytes = bodyLimitBytes
        self.stateLimitBytes = stateLimitBytes
    }

    /// The current request, as far as it has arrived.
    var request: HTTPRequest? {
        head.map { HTTPRequest(method: $0.method.rawValue, target: $0.uri, headers: Array($0.headers), body: body) }
    }

    mutating func add(_ part: HTTPServerRequestPart) -> Decision {
        switch part {
        case .head(let head):
            self.head = head
            forgetBody()
            return Self.examine(head, bodyLimitBytes: limit(of: head))
        case .body(let bytes): return take(bytes)
        case .end:
            guard let head, var request else { return .refuse(.malformed("a body without headers")) }
            defer {
                self.head = nil
                forgetBody()
            }
            request.file = file
            // The parser stops at the end of a request that asks for another protocol, so nothing can follow it.
            let asksForOtherProtocol = head.method == .CONNECT || head.headers.contains(name: "Upgrade")
            return .complete(request, keepAlive: head.isKeepAlive && !asksForOtherProtocol)
        }
    }

    private mutating func take(_ bytes: ByteBuffer) -> Decision {
        guard let head else { return .refuse(.malformed("a body without headers")) }
        bodyBytes += bytes.readableBytes
        guard bodyBytes <= limit(of: head) else { return .refuse(.bodyTooLarge(limitBytes: limit(of: head))) }
        guard bodyBytes > bodyLimitBytes else {
            body.append(contentsOf: bytes.readableBytesView)
            return .incomplete
        }
        do throws(BodyFile.Failure) {
            if file == nil { file = try BodyFile(aside: LongWork.threads.begin) }
            try file?.append(body)
            body = []
            try file?.append(Array(bytes.readableBytesView))
            return .incomplete
        } catch {
            return .refuse(.noRoom(error.description))
        }
    }

    private mutating func forgetBody() {
        body = []
        file = nil
        bodyBytes = 0
    }

    /// States and seeds have a higher limit, so that `PUT /__admin/state` accepts whatever its GET returns.
    private func limit(of head: HTTPRequestHead) -> Int {
        guard head.method == .PUT else { return bodyLimitBytes }
        let path = head.uri.prefix { $0 != "?" }
        let loadsState = path.hasSuffix("/__admin/state") || path.hasSuffix("/__admin/test/seed")
        return loadsState ? stateLimitBytes : bodyLimitBytes
    }

    /// Checks the head, so that a bad request is rejected before its body is read.
    private static func examine(_ head: HTTPRequestHead, bodyLimitBytes: Int) -> Decision {
        if head.version == .http1_1 {
            // RFC 9112, 3.2: a request with no Host or with several gets a 400.
            switch head.headers["Host"].count {
            case 0: return .refuse(.malformed("missing Host header"))
            case 1: break
            default: return .refuse(.malformed("more than one Host header"))
            }
        }
        if let text = head.headers.first(name: "Content-Length"), Int(text).map({ $0 > bodyLimitBytes }) ?? true {
            return .refuse(.bodyTooLarge(limitBytes: bodyLimitBytes))
        }
        if let coding = head.headers.first(name: "Transfer-Encoding"), coding.lowercased() != "chunked" {
            return .refuse(.unsupportedTransferCoding(coding))
        }
        guard head.version == .http1_1, let expectation = head.headers.first(name: "Expect") else { return .incomplete }
        return expectation.lowercased() == "100-continue"
            ? .awaitsContinue : .refuse(.unsupportedExpectation(expectation))
    }

}
