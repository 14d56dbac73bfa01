import HTTPSyntax
import Sockets

/// The server behind the proxy.
package struct ProxyTarget: Sendable, Hashable {
    /// The reason why a string is not a valid target URL.
    package struct Fault: Error, Hashable, CustomStringConvertible {
        package let description: String
    }

    /// The URL as the user wrote it.
    package let text: String
    package let usesTLS: Bool
    /// The host name or IP address, without the brackets of an IPv6 address.
    package let host: String
    package let port: Int
    /// The prefix that is added to each request's path, such as `/worlds/a`. It may be empty.
    package let basePath: String

    /// - Parameter text: `http://127.0.0.1:7070`, `https://scheduler0.example/base`.
    package init(parsing text: String) throws(Fault) {
        func refuse(_ reason: String) -> Fault { Fault(description: "'\(text)' \(reason)") }
        let url = URLParts(text)
        guard url.isHTTP, let name = url.host else {
            throw refuse("is not an http or https URL, such as http://127.0.0.1:7070")
        }
        guard text.utf8.allSatisfy({ $0 > 0x20 && $0 < 0x7f }) else {
            throw refuse("contains a character that must be percent-encoded")
        }
        guard url.query == nil, url.fragment == nil else { throw refuse("must not have a query or a fragment") }
        guard url.userInfo == nil else {
            throw refuse("must not contain a login; the proxy forwards each request's Authorization header")
        }
        let isIPv6 = name.hasPrefix("[")
        guard !isIPv6 || name.hasSuffix("]") else { throw refuse("must have :PORT or nothing after its IPv6 address") }
        host = isIPv6 ? String(name.dropFirst().dropLast()) : name
        guard !host.isEmpty else { throw refuse("has no host") }
        guard let port = UInt16(url.port ?? (url.usesTLS ? "443" : "80")), port > 0 else {
            throw refuse("has a port that is not 1 to 65535")
        }
        self.port = Int(port)
        self.text = text
        usesTLS = url.usesTLS
        let path = url.path.dropLast(url.path.hasSuffix("/") ? 1 : 0)
        // Some users end the base URL with `/api/v1`. It is removed, because each request's path already has it.
        basePath = String(path.hasSuffix("/api/v1") ? path.dropLast("/api/v1".count) : path)
    }

    var server: HTTPAddress.Server { HTTPAddress.Server(usesTLS: usesTLS, host: host, port: port) }

    /// The value of the Host header.
    var authority: String { server.authority }

    /// The target's URL for a request's path and query.
    func url(of target: String) -> String { "\(usesTLS ? "https" : "http")://\(authority)\(target)" }

    /// Returns the request target to send upstream: the base path, then the client's path and query unchanged.
    func requestTarget(_ text: String) -> String {
        guard !text.hasPrefix("/"), text != "*" else { return text == "*" ? text : basePath + text }
        // A client that uses this as its HTTP proxy sends an absolute URL. Only its path and query are used.
        let url = URLParts(requestTarget: text)
        return basePath + (url.path.hasPrefix("/") ? "" : "/") + url.path + url.querySuffix
    }
}
