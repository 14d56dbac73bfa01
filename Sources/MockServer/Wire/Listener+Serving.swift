package import MockCore
package import Sockets

extension Listener {
    /// Serves HTTP/1.1 from now on.
    package func serve(
        limits: WireLimits = WireLimits(), tls: ServerTLS? = nil,
        _ respond: @escaping @Sendable (HTTPRequest) async -> HTTPResponse
    ) async throws {
        try await accept { channel, connection in
            try tls?.install(in: channel, connection)
            try ConnectionHandler.install(in: channel, connection, limits, respond)
        }
    }
}
