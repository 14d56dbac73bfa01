package import NIOCore
import NIOPosix

/// Listens on one address.
///
/// Binding and accepting are separate steps, so that a server can create its worlds once it knows that it has the port.
/// At the connection limit, the connection that has been idle longest is closed to make room. If none is idle, new
/// connections wait in the system's backlog.
package final class Listener: Sendable {
    package enum Address: Hashable, Sendable, CustomStringConvertible {
        /// The host is a name, an IPv4 address or an IPv6 address. Port 0 lets the system choose a free port.
        case tcp(host: String, port: Int)
        case unix(path: String)

        package var description: String {
            switch self {
            case .tcp(let host, let port): "\(host.contains(":") ? "[\(host)]" : host):\(port)"
            case .unix(let path): path
            }
        }
    }

    /// Adds the handlers of an accepted connection; called on its event loop.
    package typealias SetUp = @Sendable (any Channel, AcceptedConnection) throws -> Void

    private let server: any Channel
    private let connections: OpenConnections

    private init(_ server: any Channel, _ connections: OpenConnections) {
        self.server = server
        self.connections = connections
    }

    /// The port that is bound, even if the system chose it. It is 0 for a Unix socket.
    package var port: Int { server.localAddress?.port ?? 0 }

    /// Sets the number of threads for all connections of this process. Call it at most once, before any is used.
    package static func use(threads: Int) { NIOSingletons.groupLoopCountSuggestion = threads }

    /// Binds the address. Connections wait in the backlog until ``accept(_:)`` is called.
    package static func bind(_ address: Address, connectionLimit: Int) async throws(StartError) -> Listener {
        if await isTaken(address) { throw StartError("cannot listen on \(address): the address is in use") }
        let connections = OpenConnections(limit: min(connectionLimit, DescriptorLimit.connections))
        let bootstrap = ServerBootstrap(group: MultiThreadedEventLoopGroup.singleton)
            .serverChannelOption(.backlog, value: 4_096)
            .serverChannelOption(.socketOption(.so_reuseaddr), value: 1)
            .serverChannelOption(.autoRead, value: false)
            .serverChannelInitializer { channel in
                channel.eventLoop.makeCompletedFuture {
                    try channel.pipeline.syncOperations.addHandler(Gate(connections))
                }
            }
            .childChannelOption(.allowRemoteHalfClosure, value: true)
            .childChannelInitializer { channel in
                channel.eventLoop.makeCompletedFuture { try connections.add(channel) }
            }
        do {
            let server =
                switch address {
                case .tcp(let host, let port): bootstrap.bind(host: host, port: port)
                case .unix(let path): bootstrap.bind(unixDomainSocketPath: path, cleanupExistingSocketFile: true)
                }
            return Listener(try await server.get(), connections)
        } catch {
            throw StartError("cannot listen on \(address): \(NetworkErrorWords.describe(error))")
        }
    }

    /// Whether another server listens there, in the cases in which binding would succeed anyway. It replaces a socket
    /// file, and macOS lets a loopback address and the wildcard share a port.
    private static func isTaken(_ address: Address) async -> Bool {
        guard let target = localTarget(of: address) else { return false }
        let client = ClientBootstrap(group: MultiThreadedEventLoopGroup.singleton).connectTimeout(.milliseconds(500))
        guard let other = try? await client.connect(to: target).get() else { return false }
        defer { other.close(promise: nil) }
        // A socket connects to itself if the system happens to give it the same port.
        return other.localAddress != target
    }

    private static func localTarget(of address: Address) -> SocketAddress? {
        switch address {
        case .unix(let path): try? SocketAddress(unixDomainSocketPath: path)
        case .tcp(_, let port) where !(1...65_535).contains(port): nil
        case .tcp("0.0.0.0", let port), .tcp("127.0.0.1", let port): try? .init(ipAddress: "127.0.0.1", port: port)
        case .tcp("::", let port), .tcp("::1", let port): try? .init(ipAddress: "::1", port: port)
        case .tcp("localhost", let port): try? .makeAddressResolvingHost("localhost", port: port)
        case .tcp: nil
        }
    }

    /// Starts to accept connections, beginning with those in the backlog.
    package func accept(_ setUp: @escaping SetUp) async throws {
        connections.open(setUp)
        try await server.setOption(.autoRead, value: true).get()
    }

    /// Stops accepting, sends `ChannelShouldQuiesceEvent` to each connection so that it can finish its request, and
    /// returns when all have closed. Connections that are still open after `limit` are closed by force.
    package func close(within limit: Duration) async throws {
        try await server.close()
        let closed = server.eventLoop.makePromise(of: Void.self)
        connections.windDown(closed)
        let timer = server.eventLoop.scheduleTask(in: TimeAmount(limit)) { [connections] in connections.breakOff() }
        try await closed.futureResult.get()
        timer.cancel()
    }
}

/// Lets the listener accept only while there is room.
private final class Gate: ChannelOutboundHandler {
    typealias OutboundIn = Never

    private let connections: OpenConnections

    init(_ connections: OpenConnections) { self.connections = connections }

    func read(context: ChannelHandlerContext) {
        let channel = context.channel
        if connections.hasRoom(on: context.eventLoop, orElse: { channel.read() }) { context.read() }
    }
}
