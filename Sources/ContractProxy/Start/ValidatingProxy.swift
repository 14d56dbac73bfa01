package import Sockets

package typealias StartError = Sockets.StartError

/// A proxy in front of any server that checks what passes through it against an OpenAPI document.
package enum ValidatingProxy {
    /// Starts a proxy; returns when it accepts connections.
    ///
    /// - Throws: ``StartError`` when it cannot listen.
    package static func start(_ options: ProxyOptions) async throws(StartError) -> RunningProxy {
        let services = ProxyServices(options)
        let listener = try await Listener.bind(
            .tcp(host: options.host, port: options.port), connectionLimit: options.connectionLimit)
        do {
            try await listener.accept { channel, connection in
                try ClientConnection.install(in: channel, connection, services)
            }
        } catch {
            throw StartError("\(error)")
        }
        return RunningProxy(services, listener)
    }
}
