import HTTPSyntax
import WireJSON

/// What something between client and server did to an exchange, as it looks from outside.
///
/// A gateway, a cache or a load balancer answers in the server's place now and then. Such a response says nothing about
/// the server, and one wrong setting affects thousands of exchanges.
public enum GatewayFault: Sendable, Hashable {
    /// It answers with a page of its own.
    case ownPage(status: Int)
    /// It holds back what comes too fast.
    case rateLimit(status: Int)
    /// It does not reach the server.
    case lostServer(status: Int)
    /// It finds the request too large.
    case sizeLimit(status: Int)
    /// It sends clients elsewhere: the place it names.
    case redirect(to: String)
    /// It answers from its memory: the header that says so.
    case cached(sign: String)
    /// The connection ended without a response, or in the middle of one: why, in a few words.
    case noAnswer(reason: String)
}

extension GatewayFault {
    /// Nil when the response is the server's own, good or bad.
    public init?(_ exchange: RecordedExchange) {
        guard let status = exchange.status else { return nil }
        if exchange.method == "GET", status < 300, let sign = Self.cacheSign(exchange) {
            self = .cached(sign: sign)
            return
        }
        guard Self.isForeign(exchange, status) else { return nil }
        switch status {
        case 300..<400: self = .redirect(to: exchange.responseHeaders["Location"] ?? "nowhere")
        case 413, 414, 431: self = .sizeLimit(status: status)
        // What nginx and HAProxy answer to a long head.
        case 400 where exchange.requestHeadBytes > 8_000: self = .sizeLimit(status: status)
        case 429: self = .rateLimit(status: status)
        case 502, 503, 504: self = .lostServer(status: status)
        default: self = .ownPage(status: status)
        }
    }

    // MARK: - Who answered

    /// Whether the response has nothing of a Scheduler0 server's. Read in source: server-behaviour 0.1 (the envelope), 2.8 (the
    /// router's own answers).
    private static func isForeign(_ exchange: RecordedExchange, _ status: Int) -> Bool {
        let type = exchange.responseHeaders["Content-Type"]?.lowercased() ?? ""
        if type.contains("html") { return true }
        let body = exchange.responseBody.bytes
        guard exchange.method != "HEAD", let first = body.first(where: { $0 > 0x20 }) else {
            // A wrong method is refused without a body; every other refusal has one.
            let isBare = exchange.method != "HEAD" && exchange.responseBody == .none
            return isBare && status >= 300 && status != 304 && status != 405
        }
        switch first {
        case UInt8(ascii: "<"): return true
        case UInt8(ascii: "{"):
            guard status >= 300, let object = (try? JSON.parse(body))?.objectValue else { return false }
            return object["data"] == nil && object["success"] == nil
        default: return status >= 300 && type.hasPrefix("text/") && !isUnknownPath(body)
        }
    }

    private static func isUnknownPath(_ body: [UInt8]) -> Bool {
        String(decoding: body.prefix(40), as: UTF8.self).hasPrefix("404 page not found")
    }

    // MARK: - Caches

    /// The header by which a cache says that it asked nobody, as `Age: 12`.
    private static func cacheSign(_ exchange: RecordedExchange) -> String? {
        exchange.responseHeaders.first { field in
            let value = field.value.lowercased()
            switch field.name.lowercased() {
            case "age": return (Int(value) ?? 0) > 0
            case "x-cache", "x-cache-status", "x-proxy-cache", "cf-cache-status", "cache-status":
                return value.contains("hit") || value.contains("stale")
            // Its own number, and that of the request which filled the cache.
            case "x-varnish": return value.split(separator: " ").count == 2
            default: return false
            }
        }.map { "\($0.name): \($0.value)" }
    }
}

extension RecordedExchange {
    fileprivate var requestHeadBytes: Int {
        requestHeaders.reduce(url.utf8.count) { $0 + $1.name.utf8.count + $1.value.utf8.count + 4 }
    }
}
