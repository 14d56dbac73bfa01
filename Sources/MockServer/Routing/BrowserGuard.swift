import MockCore

/// Protects the routes that need no API key from other sites' web pages. Any page that a developer has open could
/// otherwise reset the mock with a cross-site request, or read it through DNS rebinding.
///
/// Browsers identify the page in `Origin` and the server in `Host`. Other clients send no `Origin`, and may use any
/// host name that a third party cannot register.
struct BrowserGuard: Sendable {
    /// Further host names to accept, on any port. IP addresses and names without a dot are always accepted.
    var allowedHosts: Set<String> = []
    /// Origins whose pages may call the Flask-APScheduler API.
    var allowedOrigins: Set<String> = []

    /// The CORS response headers for a request from an allowed origin; empty for any other request.
    func corsHeaders(for call: HTTPRequest) -> Headers {
        guard let origin = call.header("Origin"), allowedOrigins.contains(origin.lowercased()) else { return [] }
        var headers: Headers = [
            ("Access-Control-Allow-Origin", origin), ("Access-Control-Allow-Credentials", "true"), ("Vary", "Origin"),
        ]
        guard call.method == "OPTIONS" else { return headers }
        headers.append(("Access-Control-Allow-Methods", "GET, HEAD, POST, PATCH, DELETE"))
        if let names = call.header("Access-Control-Request-Headers") {
            headers.append(("Access-Control-Allow-Headers", names))
        }
        return headers
    }

    /// Returns why the request is rejected, or nil if it is allowed.
    func problem(host: String?, origin: String?) -> AdminProblem? {
        if let origin, (URLParts(origin).authority ?? origin).lowercased() != host?.lowercased() {
            return .foreignPage(origin: origin)
        }
        guard let host = host.map(HostHeader.init), host.canBeRegistered else { return nil }
        return allowedHosts.contains { ServerOptions.hostName(in: $0) == host.name } ? nil : .foreignHost(host.name)
    }
}

extension ServerOptions {
    /// The name in an entry of `allowedHosts`, which may be written with a port or as a URL.
    package static func hostName(in entry: String) -> String {
        HostHeader(URLParts(entry).hostAndPort ?? URLParts("//\(entry)").hostAndPort ?? entry).name
    }
}
