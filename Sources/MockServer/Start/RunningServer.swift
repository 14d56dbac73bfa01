package import MockCore
public import Sockets
import WireJSON

/// A server that accepts connections.
public final class RunningServer: Sendable {
    /// The base URL of the default world, such as `http://127.0.0.1:7070`.
    public let baseURL: String
    /// The port that the server listens on. If the options asked for port 0, it is the one that the system chose.
    public let port: Int
    public let statistics: Statistics

    private let worlds: Worlds
    private let router: Router
    private let running: Stoppable

    init(_ opened: Opened, _ listeners: [Listener], stopLimit: Duration) {
        baseURL = opened.baseURL
        port = opened.port
        statistics = opened.router.statistics
        router = opened.router
        worlds = opened.router.worlds
        running = Stoppable {
            // The worlds stop first, so that their long polls and advances do not keep connections open.
            await opened.router.worlds.stop()
            try await withThrowingDiscardingTaskGroup { group in
                for listener in listeners { group.addTask { try await listener.close(within: stopLimit) } }
            }
            opened.deliveryClient.close()
            await opened.router.worlds.closeDatabase()
            // The lock is held until the database is closed, so that no other server opens it earlier.
            withExtendedLifetime(opened.lock) {}
        }
    }

    /// Returns the world with this name, and creates it if needed. Without a name it returns the default world.
    ///
    /// - Throws: ``StartError`` if the name is invalid (it needs 1 to 200 characters and no `/`), or if there are too
    ///   many worlds.
    public func world(_ name: String? = nil) throws(StartError) -> WorldHandle {
        guard let name = name.map({ WorldName($0) }) ?? .default else {
            throw StartError(WorldName.rule)
        }
        do throws(WorldProblem) {
            try worlds.create(name)
            return WorldHandle(baseURL: baseURL + name.basePath, name: name, worlds: worlds)
        } catch {
            throw StartError("\(error.error); \(error.hint)")
        }
    }

    /// Repeats the first `steps` steps of the recording that the server was started with.
    package func replay(_ recording: Recording, steps: Int) async throws(RecordingError) -> ReplayVerdict {
        guard var replayer = Replayer(recording, router) else {
            throw RecordingError(description: "the server was not started with a recording")
        }
        return await replayer.replay(count: steps)
    }

    /// Gives the replayed world to an application. Its clock is frozen, so that it stays at the recording's time.
    package func handOver(to base: String, path: String?) async throws {
        func forward(in actor: isolated WorldActor) {
            actor.turn.world.forward(to: base, path: path)
            actor.followsClock = true
        }
        try await world().freeze()
        // A write makes `undo` ask for `--force`, so none is made without need.
        if try await world().call("GET", "settings")["deliveries"] != "live" {
            _ = try await world().call("PUT", "settings", ["deliveries": "live"])
        }
        if let world = worlds.find(.default) { await forward(in: world.actor) }
    }

    /// Stops accepting, lets the requests in flight finish, and returns when all is closed.
    public func stop() async throws {
        try await running.stop()
    }

    /// Returns when the server has stopped, whoever has called ``stop()``.
    public func waitUntilStopped() async throws { try await running.waitUntilStopped() }
}

extension RunningServer {
    /// The profile of the default world, which a seed or a database may have chosen.
    package func profile() async -> Profile? {
        func read(_ actor: isolated WorldActor) -> Profile { actor.turn.world.profile }
        guard let world = worlds.find(.default) else { return nil }
        return await read(world.actor)
    }
}
