import NIOCore
import NIOPosix
import NIOSSL
import Synchronization

#if canImport(Glibc)
    import Glibc
#else
    import Darwin
#endif

/// A server that responds to each request with prepared bytes, whether or not they are HTTP.
package final class ScriptedServer: Sendable {
    /// One thing that the server does when a request has arrived.
    package enum Step: Sendable {
        case send(String)
        case sendBytes([UInt8])
        case wait(Duration)
        /// Sends a space every 20 ms until the client closes the connection.
        case drip
        case close
        /// Sends the end of the stream, and goes on reading.
        case closeOutput
        /// Ends the connection with a TCP reset.
        case reset
    }

    /// What the server counts as a request.
    package enum Trigger: Sendable {
        /// An HTTP request with its whole body.
        case wholeRequest
        /// The bytes of one read, such as the start of an upload or of a TLS handshake.
        case anyBytes
    }

    private final class Handler: ChannelInboundHandler {
        typealias InboundIn = ByteBuffer

        private let server: ScriptedServer
        private var received: [UInt8] = []

        init(_ server: ScriptedServer) { self.server = server }

        func channelActive(context: ChannelHandlerContext) { server.log.withLock { $0.connections += 1 } }

        func channelRead(context: ChannelHandlerContext, data: NIOAny) {
            received += unwrapInboundIn(data).readableBytesView
            while !received.isEmpty, let length = lengthOfNextRequest {
                let request = String(decoding: received.prefix(length), as: UTF8.self)
                received.removeFirst(length)
                Self.run(server.record(request)[...], on: context.channel)
            }
        }

        func errorCaught(context: ChannelHandlerContext, error: any Error) { context.close(promise: nil) }

        /// A request's body is framed as a response's is.
        private var lengthOfNextRequest: Int? {
            server.trigger == .anyBytes ? received.count : RawResponse.parse(received, hasBody: true)?.length
        }

        private static func run(_ steps: ArraySlice<Step>, on channel: any Channel) {
            guard let step = steps.first else { return }
            let rest = steps.dropFirst()
            switch step {
            case .send(let text): run([.sendBytes(Array(text.utf8))] + rest, on: channel)
            case .sendBytes(let bytes):
                channel.writeAndFlush(ByteBuffer(bytes: bytes)).whenSuccess { run(rest, on: channel) }
            case .wait(let duration):
                channel.eventLoop.scheduleTask(in: TimeAmount(duration)) { run(rest, on: channel) }
            case .drip: run([.send(" "), .wait(.milliseconds(20)), .drip], on: channel)
            case .close: channel.close(promise: nil)
            case .closeOutput: channel.close(mode: .output, promise: nil)
            case .reset:
                _ = (channel as? any SocketOptionProvider)?.setSoLinger(linger(l_onoff: 1, l_linger: 0))
                channel.close(promise: nil)
            }
        }
    }

    private struct Log {
        var requests: [String] = []
        var connections = 0
    }

    private let script: [[Step]]
    private let trigger: Trigger
    private let origin: String
    private let log = Mutex(Log())
    private let channel = Mutex<(any Channel)?>(nil)

    private init(_ script: [[Step]], trigger: Trigger, origin: String) {
        self.script = script
        self.trigger = trigger
        self.origin = origin
    }

    /// Starts a server on a free port. The first request gets the first steps, and so on; the last steps repeat.
    ///
    /// - Parameter usesTLS: Whether the server speaks TLS, with `TestCertificate`.
    package static func start(
        _ script: [[Step]], on trigger: Trigger = .wholeRequest, usesTLS: Bool = false
    ) async throws -> ScriptedServer {
        let server = ScriptedServer(
            script, trigger: trigger, origin: usesTLS ? "https://localhost" : "http://127.0.0.1")
        let tls = usesTLS ? try TestCertificate.serverContext() : nil
        let channel = try await ServerBootstrap(group: MultiThreadedEventLoopGroup.singleton)
            .childChannelInitializer { channel in
                channel.eventLoop.makeCompletedFuture {
                    let pipeline = channel.pipeline.syncOperations
                    if let tls { try pipeline.addHandler(NIOSSLServerHandler(context: tls)) }
                    try pipeline.addHandler(Handler(server))
                }
            }
            .bind(host: "127.0.0.1", port: 0).get()
        server.channel.withLock { $0 = channel }
        return server
    }

    /// Starts a server that sends one of `responses` for each request. An empty one closes the connection.
    package static func start(responses: [String], usesTLS: Bool = false) async throws -> ScriptedServer {
        try await start(responses.map { $0.isEmpty ? [.close] : [.send($0)] }, usesTLS: usesTLS)
    }

    /// Runs `body` with this server's URL and the server, and then stops the server.
    package func use(_ body: (_ url: String, ScriptedServer) async throws -> Void) async throws {
        do { try await body(url, self) } catch {
            try await stop()
            throw error
        }
        try await stop()
    }

    package var url: String { "\(origin):\(channel.withLock { $0?.localAddress?.port ?? 0 })" }

    /// Every request so far, as it arrived.
    package var requests: [String] { log.withLock { $0.requests } }

    package var connectionCount: Int { log.withLock { $0.connections } }

    package func stop() async throws { try await channel.withLock { $0 }?.close() }

    /// Records a request, and returns the steps for it.
    private func record(_ request: String) -> [Step] {
        log.withLock { log in
            log.requests.append(request)
            return script[min(log.requests.count, script.count) - 1]
        }
    }
}
