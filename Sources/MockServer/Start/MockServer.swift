import MockCore
public import Sockets

public typealias StartError = Sockets.StartError

/// Starts servers: `let server = try await MockServer.start(options)`.
public enum MockServer {
    /// Starts a quiet server with the world `quickstart` on any free port, for tests in this process.
    public static func start() async throws(StartError) -> RunningServer {
        try await start(ServerOptions())
    }

    /// Runs `test` with a server of its own. Calls prefer the overload that stays on the caller's actor.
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
        var listeners: [Listener] = []
        do {
            // The addresses come first, so that a second server on the same port leaves the data file alone; the world has
            // to know the port besides.
            for address in options.addresses {
                listeners.append(try await .bind(address, connectionLimit: options.limits.connections))
            }
            let opened = try Opened(options, port: listeners[0].port)
            for listener in listeners { try await listener.serve(limits: options.limits, opened.router.respond) }
            return RunningServer(opened, listeners, stopLimit: options.stopLimit)
        } catch {
            // Nobody is served yet.
            for listener in listeners { try? await listener.close(within: .zero) }
            throw error as? StartError ?? StartError("\(error)")
        }
    }
}

extension MockServer {
    /// Begins to read what every server needs, on other threads. A program that is going to start one may call this
    /// first and do something else meanwhile.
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
