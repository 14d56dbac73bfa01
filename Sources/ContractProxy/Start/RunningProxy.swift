package import ContractReport
import Sockets

/// A proxy that accepts connections.
package final class RunningProxy: Sendable {
    /// `http://127.0.0.1:7071`
    package let baseURL: String
    /// The port that is actually bound, even if the options asked for port 0.
    package let port: Int

    private let proxyReport: ProxyReport
    private let running: Stoppable

    init(_ services: ProxyServices, _ listener: Listener) {
        port = listener.port
        baseURL = "http://\(Listener.Address.tcp(host: services.options.host, port: port))"
        proxyReport = services.report
        running = Stoppable { try await listener.close(within: services.options.stopLimit) }
    }

    /// A snapshot of the report so far.
    package var report: Report { proxyReport.snapshot }

    /// Stops accepting, lets the requests in flight finish, and returns when all is closed.
    package func stop() async throws {
        try await running.stop()
    }

    /// Returns when the proxy has stopped, whoever has called ``stop()``.
    package func waitUntilStopped() async throws { try await running.waitUntilStopped() }
}
