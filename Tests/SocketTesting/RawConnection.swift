import NIOCore
import NIOPosix
import Synchronization

#if canImport(Glibc)
    import Glibc
#else
    import Darwin
#endif

/// A client connection that sends exact bytes and exposes the bytes that it receives.
package final class RawConnection: Sendable {
    package struct TimedOut: Error { let waitingFor: String }

    private struct Received {
        var bytes: [UInt8] = []
        var isClosed = false
        var isReset = false
    }

    /// Collects the received bytes. Tests poll it, so that no thread is blocked.
    private final class Collector: ChannelInboundHandler, Sendable {
        typealias InboundIn = ByteBuffer

        let received = Mutex(Received())

        func channelRead(context: ChannelHandlerContext, data: NIOAny) {
            let buffer = unwrapInboundIn(data)
            received.withLock { $0.bytes.append(contentsOf: buffer.readableBytesView) }
        }

        func userInboundEventTriggered(context: ChannelHandlerContext, event: Any) {
            if event as? ChannelEvent == .inputClosed { received.withLock { $0.isClosed = true } }
        }

        func channelInactive(context: ChannelHandlerContext) { received.withLock { $0.isClosed = true } }

        func errorCaught(context: ChannelHandlerContext, error: any Error) {
            if (error as? IOError)?.errnoCode == ECONNRESET { received.withLock { $0.isReset = true } }
            context.close(promise: nil)
        }
    }

    private let channel: any Channel
    private let collector: Collector

    private init(channel: any Channel, collector: Collector) {
        self.channel = channel
        self.collector = collector
    }

    package static func open(port: Int) async throws -> RawConnection {
        try await open { try await $0.connect(host: "127.0.0.1", port: port).get() }
    }

    package static func open(unixSocket path: String) async throws -> RawConnection {
        try await open { try await $0.connect(unixDomainSocketPath: path).get() }
    }

    private static func open(_ connect: (ClientBootstrap) async throws -> any Channel) async throws -> RawConnection {
        let collector = Collector()
        let bootstrap = ClientBootstrap(group: MultiThreadedEventLoopGroup.singleton)
            .channelOption(ChannelOptions.allowRemoteHalfClosure, value: true)
            .connectTimeout(.seconds(5))
            .channelInitializer { $0.pipeline.addHandler(collector) }
        return RawConnection(channel: try await connect(bootstrap), collector: collector)
    }

    package func send(_ text: String) async throws { try await send(Array(text.utf8)) }

    package func send(_ bytes: [UInt8]) async throws { try await channel.writeAndFlush(ByteBuffer(bytes: bytes)) }

    /// Tells the server that nothing more will be sent.
    package func closeOutput() async throws { try await channel.close(mode: .output) }

    package func close() async { try? await channel.close() }

    /// Everything that has arrived and was not taken yet.
    package var bytes: [UInt8] { collector.received.withLock { $0.bytes } }

    package var text: String { String(decoding: bytes, as: UTF8.self) }

    package var isClosedByServer: Bool { collector.received.withLock { $0.isClosed } }

    /// Whether the server has ended the connection with a TCP reset.
    package var isResetByServer: Bool { collector.received.withLock { $0.isReset } }

    /// Pauses or resumes reading from the socket.
    package func setReading(_ isReading: Bool) async throws {
        try await channel.setOption(.autoRead, value: isReading).get()
    }

    /// Takes the next whole response.
    ///
    /// - Parameter hasBody: Pass false after a HEAD, whose response has a length but no body.
    package func response(hasBody: Bool = true, within limit: Duration = .seconds(10)) async throws -> RawResponse {
        try await eventually("an answer; so far: \(text.prefix(200))", within: limit) {
            collector.received.withLock { received in
                guard let (response, length) = RawResponse.parse(received.bytes, hasBody: hasBody) else { return nil }
                received.bytes.removeFirst(length)
                return response
            }
        }
    }

    /// Waits until the received text ends with `end`, and returns all of it.
    package func received(until end: String) async throws -> String {
        try await eventually("\(end); so far: \(text.prefix(500))") {
            collector.received.withLock { $0.bytes.suffix(end.utf8.count).elementsEqual(end.utf8) } ? text : nil
        }
    }

    package func received(atLeast count: Int) async throws {
        try await eventually("\(count) bytes", within: .seconds(30)) { bytes.count >= count ? () : nil }
    }

    /// Waits until the server has closed the connection, closes this end too, and returns the received text.
    package func receivedUntilClose(within limit: Duration = .seconds(10)) async throws -> String {
        try await closedByServer(within: limit)
        await close()
        return text
    }

    /// Waits until the server has closed the connection.
    package func closedByServer(within limit: Duration = .seconds(10)) async throws {
        try await eventually("the end of the connection", within: limit) { isClosedByServer ? () : nil }
    }
}

/// Polls `look` until it returns a value, and throws after `limit`.
package func eventually<Value>(
    _ what: @autoclosure () -> String, within limit: Duration = .seconds(10), _ look: () async throws -> Value?
) async throws -> Value {
    let deadline = ContinuousClock.now + limit
    while true {
        if let value = try await look() { return value }
        if ContinuousClock.now > deadline { throw RawConnection.TimedOut(waitingFor: what()) }
        try await Task.sleep(for: .milliseconds(3))
    }
}
