import MockCore

extension HTTPRequest {
    init(method: String, target: String, headers: Headers = [], body: [UInt8]) {
        let parts = URLParts(requestTarget: target)
        self.init(method: method, path: parts.path, query: parts.queryItems, headers: headers, body: body)
        self.target = target
    }

    /// An estimate of the request's memory. The target is stored twice: as sent, and as path and query.
    var memoryBytes: Int { 2 * target.utf8.count + headers.memoryBytes + body.count }

    /// The scheme, host and port to which the client sent the request.
    var origin: String { "\(usesTLS ? "https" : "http")://\(header("Host") ?? "localhost")" }

    /// The query as sent, with its question mark.
    var queryText: String { URLParts(requestTarget: target).querySuffix }

    /// The request as its handler sees it. HEAD is handled as GET; the connection omits the body.
    func routed(to path: some StringProtocol) -> HTTPRequest {
        var call = self
        call.path = String(path)
        if method == "HEAD" { call.method = "GET" }
        return call
    }
}
