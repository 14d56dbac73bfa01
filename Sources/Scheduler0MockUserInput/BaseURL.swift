import HTTPSyntax

/// A server's base URL, written with or without `/api/v1` and a trailing slash.
package struct BaseURL: Hashable, Sendable {
    package static let apiPrefix = "/api/v1"

    /// Scheme, host and port, without user and password.
    package let origin: String
    /// The path as it was given, without trailing slashes.
    package let path: String
    /// The origin and the path, with the user and password if there are any.
    package let withLogin: String

    package init(_ text: String) throws(InputError) {
        // What precedes an @ may be a password, and a query may hold a token.
        let masked = (text.lastIndex(of: "@").map { "***" + text[$0...] } ?? text).prefix { $0 != "?" }
        var url = URLParts(text)
        let isPlain = url.hostAndPort?.utf8.allSatisfy { $0 > 0x20 && $0 != 0x7F } == true
        let port = url.port.flatMap { $0.isEmpty ? nil : $0 } ?? "80"
        guard isPlain, url.isHTTP, url.host?.isEmpty == false, UInt16(port) ?? 0 > 0
        else { throw InputError("'\(masked)' is not an http or https URL such as http://127.0.0.1:7070") }
        guard url.query == nil, url.fragment == nil else {
            throw InputError("'\(masked)' has a query or fragment; expected a base URL such as http://127.0.0.1:7070")
        }
        var path = url.target
        while path.hasSuffix("/") { path.removeLast() }
        self.path = path
        let login = url.userInfo.map { "\($0)@" } ?? ""
        url.authority = url.hostAndPort
        origin = url.origin.lowercased()
        withLogin = origin.replacing("://", with: "://\(login)") + path
    }

    /// The URL without `/api/v1`: `http://127.0.0.1:7070/worlds/a`.
    package var root: String { origin + path.dropLast(path.hasSuffix(Self.apiPrefix) ? Self.apiPrefix.count : 0) }

    package var api: String { root + Self.apiPrefix }
}
