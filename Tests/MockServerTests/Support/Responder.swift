import MockCore
import Sockets

@testable import MockServer

/// Runs `body` against a real listener whose responses come from `respond`.
func withResponder(
    limits: WireLimits = WireLimits(), _ respond: @escaping @Sendable (HTTPRequest) async -> HTTPResponse,
    body: (_ port: Int) async throws -> Void
) async throws {
    let listener = try await Listener.bind(.tcp(host: "127.0.0.1", port: 0), connectionLimit: 100)
    try await listener.accept { try ConnectionHandler.install(in: $0, $1, limits, respond) }
    do { try await body(listener.port) } catch {
        try await listener.close(within: .zero)
        throw error
    }
    try await listener.close(within: .seconds(1))
}
