import HTTPSyntax
import WireJSON

/// A failure caused by something between the client and the server, inferred from the exchange.
///
/// A gateway, cache or load balancer sometimes responds in place of the server. Such a response says nothing about the
/// server, and one wrong setting can affect thousands of exchanges.
package enum GatewayFault: Sendable, Hashable {
    /// The gateway responded with a page of its own.
    case ownPage(status: Int)
    /// The gateway rate-limited the request.
    case rateLimit(status: Int)
    /// The gateway could not reach the server.
    case lostServer(status: Int)
    /// The gateway rejected the request as too large.
    case sizeLimit(status: Int)
    /// The gateway redirected the request to this location.
    case redirect(to: String)
    /// A cache served the response. `sign` is the header that shows this.
    case cached(sign: String)
    /// The connection ended before or during the response.
    case noAnswer(reason: String)
}

extension GatewayFault {
    /// Returns nil if there is no response, or if the response came from the server itself, even if it is an error.
    package init?(_ exchange: RecordedExchange) {
        guard let status = exchange.status else { return nil }
        if exchange.method == "GET", status < 300, let sign = Self.cacheSign(exchange) {
            self = .cached(sign: sign)
            return
        }
        guard !exchange.isDocumentedError, Self.isForeign(exchange, status) else { return nil }
        switch status {
        case 300..<400: self = .redirect(to: exchange.responseHeaders["Location"] ?? "nowhere")
        case 413, 414, 431: self = .sizeLimit(status: status)
        // nginx and HAProxy respond with 400 when the request line and headers are too long.
        case 400 where exchange.requestHeadBytes > 8_000: self = .sizeLimit(status: status)
        case 429: self = .rateLimit(status: status)
        case 502, 503, 504: self = .lostServer(status: status)
        default: self = .ownPage(status: status)
        }
    }

    // MARK: - Origin of a response

    /// Whether the response has a form that a Scheduler0 server never sends. Read in source: server-behaviour 0.1 (the
    /// envelope), 2.8 (the router's own responses).
    private static func isForeign(_ exchange: RecordedExchange, _ status: Int) -> Bool {
        let type = exchange.responseHeaders["Content-Type"]?.lowercased() ?? ""
        if type.contains("html") { return true }
        let body = exchange.responseBody.bytes
        guard exchange.method != "HEAD", let first = body.first(where: { $0 > 0x20 }) else {
            // The server's 405 has no body, but all its other error responses have one.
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

    /// Returns the header that indicates a cache hit, such as `Age: 12`.
    private static func cacheSign(_ exchange: RecordedExchange) -> String? {
        exchange.responseHeaders.first { field in
            let value = field.value.lowercased()
            switch field.name.lowercased() {
            case "age": return (Int(value) ?? 0) > 0
            case "x-cache", "x-cache-status", "x-proxy-cache", "cf-cache-status", "cache-status":
                return value.contains("hit") || value.contains("stale")
            // On a hit, Varnish sends two IDs: this request's, and that of the request that filled the cache.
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
