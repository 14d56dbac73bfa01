import NIOCore
import NIOHTTP1
import Sockets

/// A connection to the target, which belongs to one client's connection and lives on its event loop.
final class UpstreamConnection: ChannelInboundHandler {
    typealias InboundIn = HTTPClientResponsePart
    typealias OutboundOut = HTTPClientRequestPart

    private weak var owner: ClientConnection?
    private var context: ChannelHandlerContext?
    private var error: (any Error)?
    /// Measures how long the connection has been idle. It is nil while a request is in progress.
    var idleSince: Stopwatch?
    /// Whether the connection has carried a response. If it has, a later close without a response may only mean that
    /// the target closed it as idle.
    var hasResponded = false

    init(owner: ClientConnection) { self.owner = owner }

    /// Connects on the event loop of the client's connection, without a hop between the two.
    static func connect(
        for owner: ClientConnection, on eventLoop: any EventLoop, _ services: ProxyServices
    ) -> EventLoopFuture<any Channel> {
        let handler = NIOLoopBound(UpstreamConnection(owner: owner), eventLoop: eventLoop)
        let limit = TimeAmount(min(services.options.timeout, .seconds(10)))
        return services.dialer.connect(to: services.options.target.server, on: eventLoop, within: limit) { channel in
            try channel.pipeline.syncOperations.addHandler(handler.value)
        }
    }

    // MARK: - From the client's side

    func send(_ part: HTTPClientRequestPart) {
        context?.write(wrapOutboundOut(part), promise: nil)
    }

    func flush() { context?.flush() }

    var isOpen: Bool { context?.channel.isActive ?? false }

    var isWritable: Bool { context?.channel.isWritable ?? true }

    /// Pauses or resumes reading, so that the response arrives no faster than the client can take it.
    func setReading(_ isReading: Bool) {
        guard let context else { return }
        try? context.channel.syncOptions?.setOption(.autoRead, value: isReading)
    }

    /// Closes the connection without notifying its owner.
    func drop() {
        owner = nil
        context?.close(promise: nil)
    }

    // MARK: - From the target

    func handlerAdded(context: ChannelHandlerContext) { self.context = context }

    func handlerRemoved(context: ChannelHandlerContext) { self.context = nil }

    func channelActive(context: ChannelHandlerContext) {
        owner?.upstreamOpened(self)
        context.fireChannelActive()
    }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        owner?.upstreamSent(unwrapInboundIn(data), self)
    }

    func channelReadComplete(context: ChannelHandlerContext) {
        owner?.upstreamPaused(self)
        context.fireChannelReadComplete()
    }

    func channelWritabilityChanged(context: ChannelHandlerContext) {
        owner?.upstreamWritabilityChanged(self)
        context.fireChannelWritabilityChanged()
    }

    func errorCaught(context: ChannelHandlerContext, error: any Error) {
        // The first error is kept, because later ones follow from it.
        if self.error == nil { self.error = error }
        context.close(promise: nil)
    }

    func channelInactive(context: ChannelHandlerContext) {
        owner?.upstreamClosed(self, error)
        owner = nil
        context.fireChannelInactive()
    }
}
