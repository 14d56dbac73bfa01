package import MockCore
package import Sockets

extension Listener {
    /// Serves HTTP/1.1 from now on.
    ///
    /// - Parameter onOversized: Gets the head of each request that is rejected for the size of its body.
    package func serve(
        limits: WireLimits = WireLimits(), tls: ServerTLS? = nil,
        _ respond: @escaping @Sendable (HTTPRequest) async -> HTTPResponse,
        onOversized: (@Sendable (HTTPRequest) -> Void)? = nil
    ) async throws {
        try await accept { channel, connection in
            try tls?.install(in: channel, connection)
            try ConnectionHandler.install(in: channel, connection, limits, respond, onOversized)
        }
    }
}
