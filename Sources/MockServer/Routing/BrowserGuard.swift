import MockCore

/// Keeps web pages away from what asks for no key: any page a developer has open could otherwise wipe the mock that runs
/// beside the browser, or read it under a name that its owner lets point to this machine.
///
/// Browsers tell the page in `Origin` and the name in `Host`; programs send no `Origin`, and may use any name that no
/// stranger can own.
struct BrowserGuard: Sendable {
    /// Names with a dot under which this server may be called.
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

    /// What keeps a call out; nil when it may pass.
    func problem(host: String?, origin: String?) -> AdminProblem? {
        if let origin, (URLParts(origin).authority ?? origin).lowercased() != host?.lowercased() {
            return .foreignPage(origin: origin)
        }
        guard let host, !isOwn(Self.name(host)) else { return nil }
        return .foreignHost(Self.name(host))
    }

    private func isOwn(_ name: String) -> Bool {
        !name.contains(".") || Self.isAddress(name) || name.hasSuffix(".localhost") || name == "host.docker.internal"
            || allowedHosts.contains(name)
    }

    /// Without the port and the dot that may end a full name.
    private static func name(_ host: String) -> String {
        guard !host.hasPrefix("[") else { return host }
        let name = host.lowercased().prefix { $0 != ":" }
        return String(name.hasSuffix(".") ? name.dropLast() : name)
    }

    private static func isAddress(_ name: String) -> Bool {
        let parts = name.split(separator: ".", omittingEmptySubsequences: false)
        return name.hasPrefix("[") || (parts.count == 4 && parts.allSatisfy { UInt8($0) != nil })
    }
}
