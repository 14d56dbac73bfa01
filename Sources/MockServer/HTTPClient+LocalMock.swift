package import Sockets

extension HTTPClient {
    /// Whether `url` is the https URL of a mock on this machine. Such a port also serves plain HTTP, so a command can
    /// control the mock without being given its certificate authority.
    package func isLocalMockWithTLS(_ url: String, within limit: Duration = .seconds(2)) async -> Bool {
        guard let server = HTTPAddress(url)?.server, server.usesTLS, server.isLoopback else { return false }
        let request = Request("GET", Self.withoutTLS("https://\(server.authority)/__admin/ca.pem"))
        guard let response = try? await send(request, within: limit) else { return false }
        return response.status == 409 || response.status == 200 && response.body.starts(with: "-----BEGIN".utf8)
    }

    /// The http URL with the same host, port and target.
    package static func withoutTLS(_ url: String) -> String {
        guard let address = HTTPAddress(url) else { return url }
        var server = address.server
        server.usesTLS = false
        return "http://\(server.authority)\(address.target)"
    }
}
