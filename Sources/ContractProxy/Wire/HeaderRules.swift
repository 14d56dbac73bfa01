import BodyCoding
import HTTPSyntax
import NIOHTTP1
import Sockets

/// What a proxy may and must change of a message's headers.
enum HeaderRules {
    /// RFC 9110, 7.6.1: these headers apply to one connection and are not forwarded.
    private static let hopByHop: Set<String> = [
        "connection", "keep-alive", "proxy-connection", "te", "transfer-encoding", "upgrade",
    ]

    /// Removes the hop-by-hop headers. The others keep their order and spelling.
    static func passedOn(_ headers: HTTPHeaders) -> HTTPHeaders {
        let named = headers[canonicalForm: "connection"].map { $0.lowercased() }
        // A sender must not be able to remove these essential headers by listing them in Connection.
        let dropped = hopByHop.union(named).subtracting(["content-length", "host", "content-type"])
        return HTTPHeaders(headers.filter { !dropped.contains($0.name.lowercased()) }.map { ($0.name, $0.value) })
    }

    /// Returns the request headers to send to the target. Host names the target, and the body's framing is kept.
    static func forTarget(_ head: HTTPRequestHead, _ target: ProxyTarget) -> HTTPHeaders {
        var headers = HTTPHeaders()
        headers.add(name: "Host", value: target.authority)
        let own = head.headers.first(name: "Host")
        for header in passedOn(head.headers) where !header.name.isSame(ignoringCaseOf: "Host") {
            // A web page loaded through this proxy is really the target's, so its Origin is rewritten too.
            let isOwnOrigin = header.name.isSame(ignoringCaseOf: "Origin") && header.value == own.map { "http://\($0)" }
            headers.add(
                name: header.name,
                value: isOwnOrigin ? "\(target.usesTLS ? "https" : "http")://\(target.authority)" : header.value)
        }
        ContentCoding.restrictOffer(in: &headers)
        if isChunked(head.headers) { headers.add(name: "Transfer-Encoding", value: "chunked") }
        // Each write has its own connection. If the proxy closed them all, it would run out of ports under load.
        if !head.method.isRead { headers.add(name: "Connection", value: "close") }
        return headers
    }

    /// Returns the response headers for the client, with the number of violations and a framing that its HTTP version
    /// supports. `endsWithConnection` is true if closing the connection marks the end of the body.
    static func forClient(
        _ head: HTTPResponseHead, violations: Int, method: HTTPMethod, version: HTTPVersion
    ) -> (headers: HTTPHeaders, endsWithConnection: Bool) {
        var headers = passedOn(head.headers)
        headers.replaceOrAdd(name: LocalResponse.violationsHeader, value: String(violations))
        guard mayHaveBody(head.status, method), !headers.contains(name: "Content-Length") else {
            return (headers, false)
        }
        guard version == .http1_1 else { return (headers, true) }
        headers.add(name: "Transfer-Encoding", value: "chunked")
        return (headers, false)
    }

    static func mayHaveBody(_ status: HTTPResponseStatus, _ method: HTTPMethod) -> Bool {
        method != .HEAD && status.mayHaveResponseBody
    }

    static func isChunked(_ headers: HTTPHeaders) -> Bool {
        headers[canonicalForm: "transfer-encoding"].contains { $0.lowercased() == "chunked" }
    }
}
