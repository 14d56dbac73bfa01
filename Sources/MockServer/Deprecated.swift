public import Sockets

// Names of earlier releases. See docs/upgrading.md.

extension MockServer {
    @available(*, deprecated, message: "use start(_:), and call stop() from your own signal handler")
    public static func start(_ options: ServerOptions, stopsOnSignals: Bool) async throws(StartError) -> RunningServer {
        let server = try await start(options)
        guard stopsOnSignals else { return server }
        let signals = StopSignals { _ = Task { try await server.stop() } }
        _ = Task {
            defer { signals.cancel() }
            try await server.waitUntilStopped()
        }
        return server
    }
}

extension HealthProbe {
    @available(*, deprecated, message: "pass a duration, or use problem()")
    @_disfavoredOverload
    public func problem(after limit: Duration?) async -> String? {
        guard let limit else { return await problem() }
        return await problem(after: limit)
    }
}
