import HTTPSyntax
package import Scheduler0Client

/// The server a suite is pointed at, and what it may use there.
package struct SuiteTarget: Sendable {
    /// The URL of the server or of one world of a mock, without `/api/v1`, such as `http://127.0.0.1:7070/worlds/a`.
    package let baseURL: String
    /// An API key with its secret.
    package var key: (key: String, secret: String)?
    package var operatorLogin: (username: String, password: String)?
    /// The key's account. The suite also works in it if it cannot create accounts of its own.
    package var account: Int64?
    /// Whether the suite stays in `account` even where it might use accounts of its own.
    package var staysInAccount = false
    /// A custom transport, or nil for the default HTTP client.
    package var transport: (any Transport)?
    /// The headers that `transport` adds to every request. Reports mask their values.
    package var addedHeaders: [(name: String, value: String)] = []
    let hadLoginInURL: Bool

    /// The user's credentials; the operator's login takes precedence.
    var authentication: Authentication? {
        if let login = operatorLogin { return .operator(username: login.username, password: login.password) }
        return key.map { .key($0.key, secret: $0.secret) }
    }

    /// What follows `/api/v1` in the path of a request to this server, or nil if the request is outside the API.
    func apiPath(of url: String) -> String? {
        let (path, root) = (URLParts(url).path, URLParts(baseURL).path + "/api/v1")
        if path.hasPrefix(root + "/") { return String(path.dropFirst(root.count)) }
        // The clean-up follows a redirect to the leader, which may have another base path.
        return path.firstRange(of: "/api/v1/").map { "/" + path[$0.upperBound...] }
    }

    /// - Parameter baseURL: May end in `/api/v1`, as the base URLs of some clients do.
    package init(
        baseURL: String, key: (key: String, secret: String)? = nil,
        operatorLogin: (username: String, password: String)? = nil, account: Int64? = nil,
        transport: (any Transport)? = nil
    ) {
        // A login in the URL is never sent. Dropping it here keeps it out of every message and report, also when the
        // scheme is missing.
        let login = URLParts(baseURL).userInfo ?? URLParts("//" + baseURL).userInfo
        hadLoginInURL = login != nil
        var url = (login.map { baseURL.replacing("\($0)@", with: "", maxReplacements: 1) } ?? baseURL)[...]
        while url.hasSuffix("/") { url = url.dropLast() }
        self.baseURL = String(url.hasSuffix("/api/v1") ? url.dropLast("/api/v1".count) : url)
        self.key = key
        self.operatorLogin = operatorLogin
        self.account = account
        self.transport = transport
    }
}
