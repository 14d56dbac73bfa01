import HTTPSyntax

#if canImport(FoundationEssentials)
    import FoundationEssentials
#else
    import Foundation
#endif

/// An http or https URL, split into the server to connect to and the request target.
package struct HTTPAddress: Hashable, Sendable {
    /// The host and port to connect to, and whether to use TLS.
    package struct Server: Hashable, Sendable {
        package var usesTLS: Bool
        /// A name or an address, without the brackets of IPv6.
        package var host: String
        package var port: Int

        package init(usesTLS: Bool, host: String, port: Int) {
            self.usesTLS = usesTLS
            self.host = host
            self.port = port
        }

        /// The value of the Host header. It omits the scheme's default port.
        package var authority: String {
            let name = host.contains(":") ? "[\(host)]" : host
            return port == (usesTLS ? 443 : 80) ? name : "\(name):\(port)"
        }
    }

    package let server: Server
    /// The path and the query, percent-encoded.
    package let target: String

    /// Returns nil if the text is not an http or https URL, or if its port is out of range.
    package init?(_ text: String) { self.init(text, defaultHTTPPort: 80) }

    init?(_ text: String, defaultHTTPPort: Int) {
        let parts = URLParts(text)
        guard let url = URL(string: "\(parts.scheme ?? "")://\(parts.hostAndPort ?? "")"),
            let usesTLS = ["http": false, "https": true][url.scheme?.lowercased() ?? ""],
            let host = url.host(percentEncoded: false), !host.isEmpty, host.utf8.allSatisfy({ $0 > 0x20 })
        else { return nil }
        let port = url.port ?? (usesTLS ? 443 : defaultHTTPPort)
        guard (1...65_535).contains(port) else { return nil }
        server = Server(usesTLS: usesTLS, host: String(host.trimmingPrefix("[").prefix { $0 != "]" }), port: port)
        target = parts.target
    }

    /// The user and password of a URL as the value of an `Authorization` header; nil if it has no user.
    package static func basicAuthorization(in text: String) -> String? {
        guard let userInfo = URLParts(text).userInfo else { return nil }
        let login = userInfo.percentDecoded() + (userInfo.contains(":") ? "" : ":")
        return "Basic \(Data(login.utf8).base64EncodedString())"
    }
}
