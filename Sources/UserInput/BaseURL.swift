#if canImport(FoundationEssentials)
    import FoundationEssentials
#else
    import Foundation
#endif

/// A server's base URL, written with or without `/api/v1` and a trailing slash.
package struct BaseURL: Hashable, Sendable {
    package static let apiPrefix = "/api/v1"

    /// Scheme, host and port, without user and password.
    package let origin: String
    /// The path as it was given, without trailing slashes.
    package let path: String

    package init(_ text: String) throws(InputError) {
        // What precedes an @ may be a password, and a query may hold a token.
        let shown = (text.lastIndex(of: "@").map { "***" + text[$0...] } ?? text).prefix { $0 != "?" }
        guard var url = URLComponents(string: text), let scheme = url.scheme?.lowercased(),
            ["http", "https"].contains(scheme), url.host?.isEmpty == false, (1...65_535).contains(url.port ?? 80)
        else { throw InputError("'\(shown)' is not an http or https URL such as http://127.0.0.1:7070") }
        guard url.query == nil, url.fragment == nil else {
            throw InputError("'\(shown)' has a query or fragment; expected a base URL such as http://127.0.0.1:7070")
        }
        var path = url.percentEncodedPath
        while path.hasSuffix("/") { path.removeLast() }
        self.path = path
        (url.user, url.password, url.path) = (nil, nil, "")
        origin = (url.string ?? "").lowercased()
    }

    /// The URL without `/api/v1`: `http://127.0.0.1:7070/worlds/a`.
    package var root: String { origin + path.dropLast(path.hasSuffix(Self.apiPrefix) ? Self.apiPrefix.count : 0) }

    package var api: String { root + Self.apiPrefix }
}
