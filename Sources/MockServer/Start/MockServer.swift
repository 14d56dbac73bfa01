import MockCore
public import Sockets

public typealias StartError = Sockets.StartError

/// Starts servers: `let server = try await MockServer.start(options)`.
public enum MockServer {
    /// Starts a quiet server with the world `quickstart` on any free port, for tests in this process.
    public static func start() async throws(StartError) -> RunningServer {
        try await start(ServerOptions())
    }

    /// Runs `test` with a server of its own. The compiler prefers the overload that stays on the caller's actor.
    @_disfavoredOverload
    public static func withServer<Result>(
        _ test: (RunningServer) async throws -> Result
    ) async throws -> Result {
        try await withServer(isolation: nil, test)
    }

    /// Runs `test` with a server of its own, which stops when the test is over, however it ends.
    public static func withServer<Result>(
        isolation: isolated (any Actor)? = #isolation, _ test: (RunningServer) async throws -> Result
    ) async throws -> Result {
        let server = try await start()
        do {
            let result = try await test(server)
            try await server.stop()
            return result
        } catch {
            try await server.stop()
            throw error
        }
    }

    /// Starts a server; returns when it accepts connections.
    ///
    /// - Throws: ``StartError`` when it cannot listen, when the seed is wrong or when the data file cannot be read.
    public static func start(_ options: ServerOptions) async throws(StartError) -> RunningServer {
        _ = MoveThread.all
        var listeners: [Listener] = []
        do {
            // Binding comes first, so that a second server on the same port fails before it touches the database. The
            // world also needs to know the port.
            for address in options.addresses {
                listeners.append(try await .bind(address, connectionLimit: options.limits.connections))
            }
            let opened = try Opened(options, port: listeners[0].port)
            await opened.router.worlds.start()
            let tls = options.tls(port: opened.port)
            for listener in listeners {
                try await listener.serve(limits: options.limits, tls: tls, opened.router.respond)
            }
            return RunningServer(opened, listeners, stopLimit: options.stopLimit)
        } catch {
            // The start has failed, so there are no requests to wait for.
            for listener in listeners { try? await listener.close(within: .zero) }
            throw error as? StartError ?? StartError("\(error)")
        }
    }
}

extension MockServer {
    /// Starts to parse the OpenAPI documents and prepare the database tables in the background. Call it early to
    /// shorten a later start.
    public static func prepare() {
        Task.detached { _ = APIDocument.builtIn }
        Task.detached {
            World.prepareTables()
            _ = try? ControlDocument.builtIn
        }
    }
}

extension ServerOptions {
    fileprivate var addresses: [Listener.Address] {
        [.tcp(host: host, port: port)] + (unixSocketPath.map { [.unix(path: $0)] } ?? [])
    }
}
