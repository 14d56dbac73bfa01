package import NIOCore
import NIOSSL

/// Lets one port serve both plain HTTP and HTTPS.
package struct ServerTLS: Sendable {
    package enum Problem: Sendable {
        /// A client began a handshake, but the server has no certificate.
        case notEnabled
        /// The client ended the handshake, which is how clients reject a certificate.
        case rejected
        /// The two sides have no TLS version or cipher in common, or the client sent something else than TLS.
        case incompatible
    }

    fileprivate let certificate: ServerCertificate?
    fileprivate let report: @Sendable (Problem) -> Void

    /// - Parameter certificate: Without one, a handshake is reported and then treated as any other malformed request.
    package init(_ certificate: ServerCertificate?, report: @escaping @Sendable (Problem) -> Void) {
        self.certificate = certificate
        self.report = report
    }

    /// Call this before adding other handlers. They see only decrypted bytes, so to them a connection is idle until its
    /// handshake has ended.
    package func install(in channel: any Channel, _ connection: AcceptedConnection) throws {
        try channel.pipeline.syncOperations.addHandler(TLSDetector(self, connection))
    }
}

extension Channel {
    /// Closes the socket without a TLS close_notify. Call it on the channel's event loop.
    package func closeSocket() {
        guard let tls = try? pipeline.syncOperations.context(handlerType: NIOSSLServerHandler.self) else {
            return close(promise: nil)
        }
        tls.close(promise: nil)
    }
}

/// Looks at a connection's first byte, adds TLS if that begins a handshake, and removes itself.
private final class TLSDetector: ChannelInboundHandler, RemovableChannelHandler {
    typealias InboundIn = ByteBuffer

    /// The content type of a handshake record (RFC 8446, 5.1). No HTTP request begins with this byte.
    private static let handshake: UInt8 = 22

    private let tls: ServerTLS
    private let connection: AcceptedConnection

    init(_ tls: ServerTLS, _ connection: AcceptedConnection) {
        self.tls = tls
        self.connection = connection
    }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        let pipeline = context.pipeline.syncOperations
        if unwrapInboundIn(data).readableBytesView.first == Self.handshake {
            do { try startTLS(in: pipeline) } catch { return context.close(promise: nil) }
        }
        context.fireChannelRead(data)
        pipeline.removeHandler(context: context, promise: nil)
    }

    private func startTLS(in pipeline: ChannelPipeline.SynchronousOperations) throws {
        guard let certificate = tls.certificate else { return tls.report(.notEnabled) }
        connection.startedTLS()
        try pipeline.addHandler(TLSConnection(report: tls.report), position: .after(self))
        try pipeline.addHandler(NIOSSLServerHandler(context: certificate.context), position: .after(self))
    }
}

/// Follows NIOSSL's handler, and makes its connection end as a plain one does.
private final class TLSConnection: ChannelDuplexHandler {
    typealias InboundIn = ByteBuffer
    typealias OutboundIn = ByteBuffer

    private let report: @Sendable (ServerTLS.Problem) -> Void
    /// Once this is set, further errors are only consequences of the close.
    private var isEnding = false

    init(report: @escaping @Sendable (ServerTLS.Problem) -> Void) { self.report = report }

    /// Sends close_notify, but does not wait for the client's: one with an idle connection is not reading.
    func close(context: ChannelHandlerContext, mode: CloseMode, promise: EventLoopPromise<Void>?) {
        guard mode == .all else { return context.close(mode: mode, promise: promise) }
        isEnding = true
        context.channel.closeFuture.cascade(to: promise)
        context.close(promise: nil)
        context.channel.closeSocket()
    }

    func errorCaught(context: ChannelHandlerContext, error: any Error) {
        // Many clients close without close_notify. HTTP's own framing shows whether a request was cut short.
        if isEnding || error as? NIOSSLError == .uncleanShutdown { return }
        isEnding = true
        if case NIOSSLError.handshakeFailed(let cause) = error {
            report(Self.isFromClient("\(cause)") ? .rejected : .incompatible)
            context.channel.closeSocket()
        } else {
            context.fireErrorCaught(error)
        }
    }

    /// Most clients send an alert, and Node just closes. OpenSSL leaves its alert unencrypted, so it fails to decrypt.
    private static func isFromClient(_ cause: String) -> Bool {
        ["_ALERT_", "EOF during handshake", "BAD_DECRYPT", "BAD_RECORD_MAC"].contains { cause.contains($0) }
    }
}
