import NIOCore
import NIOHTTP1
import NIOSSL
import Synchronization

/// A connection to another server, which carries one request at a time.
final class ExchangeConnection: ChannelInboundHandler {
    typealias InboundIn = HTTPClientResponsePart
    typealias OutboundOut = HTTPClientRequestPart

    /// Many servers close an idle connection after a few seconds, and a request that is sent at that moment is lost.
    private static let idleLimit = TimeAmount.seconds(1)

    let server: HTTPAddress.Server
    private let idle: IdleConnections
    private var context: ChannelHandlerContext?
    private var call: ClientExchange?
    private var idleTimer: Scheduled<Void>?
    private var isRequestOut = false
    private var isKept = false
    /// Whether the server has sent a 102 on this connection.
    private(set) var announcesRequests = false
    private var error: (any Error)?

    init(to server: HTTPAddress.Server, _ idle: IdleConnections) {
        self.server = server
        self.idle = idle
    }

    var isOpen: Bool { context?.channel.isActive ?? false }

    func close() { context?.close(promise: nil) }

    func send(_ call: ClientExchange) {
        idleTimer?.cancel()
        self.call = call
        isRequestOut = false
        guard let context else { return }
        context.write(wrapOutboundOut(.head(call.head)), promise: nil)
        // A server that reads only the first chunk must not pass for one that reads chunks.
        let middle = call.head.headers.asksForChunks ? call.body.count / 2 : 0
        for part in [call.body[..<middle], call.body[middle...]] where !part.isEmpty {
            context.write(wrapOutboundOut(.body(.byteBuffer(ByteBuffer(bytes: part)))), promise: nil)
        }
        context.writeAndFlush(wrapOutboundOut(.end(nil))).assumeIsolated().whenSuccess { self.isRequestOut = true }
    }

    // MARK: - Inbound events

    func handlerAdded(context: ChannelHandlerContext) { self.context = context }

    func handlerRemoved(context: ChannelHandlerContext) { self.context = nil }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        // No request is in flight, so close the connection.
        guard let call else { return close() }
        switch unwrapInboundIn(data) {
        case .head(let head) where head.isIdleTimeout && call.isRepeatable:
            self.call = nil
            close()
            call.connectionClosed(ConnectionError("the server closed the connection with a 408"))
        case .head(let head):
            if head.status == .processing { announcesRequests = true }
            isKept = head.isKeepAlive && !call.head.headers[canonicalForm: "connection"].contains { $0 == "close" }
            call.take(head)
        case .body(let bytes): call.take(bytes)
        case .end:
            self.call = nil
            if isKept, isRequestOut { rest(context.eventLoop) } else { linger(context.eventLoop) }
            call.takeEnd()
        }
    }

    /// Lets the server close first. The side that closes first keeps the connection in TIME_WAIT, and a client that
    /// always did so would run out of ports.
    private func linger(_ eventLoop: any EventLoop) {
        idleTimer = eventLoop.assumeIsolated().scheduleTask(in: .milliseconds(20)) { self.close() }
    }

    private func rest(_ eventLoop: any EventLoop) {
        guard idle.keep(self, eventLoop) else { return close() }
        idleTimer = eventLoop.assumeIsolated().scheduleTask(in: Self.idleLimit) {
            // The timer may fire just as the next request begins, too late to be cancelled.
            if self.call == nil { self.close() }
        }
    }

    func errorCaught(context: ChannelHandlerContext, error: any Error) {
        // The peer closed without a TLS close_notify. HTTP's own framing shows whether the response was complete.
        if case NIOSSLError.uncleanShutdown = error { return }
        // Only the first error is kept, because later ones are its consequences.
        if self.error == nil { self.error = Self.cause(of: error, context) }
        close()
    }

    private static func cause(of error: any Error, _ context: ChannelHandlerContext) -> any Error {
        guard let parsing = error as? HTTPParserError, parsing != .invalidConstant,
            (try? context.pipeline.syncOperations.handler(type: LineEndingCheck.self))?.sawBareLineFeed == true
        else { return error }
        return ConnectionError("its response has bare line feeds (LF); HTTP/1.1 lines must end in CRLF")
    }

    func channelInactive(context: ChannelHandlerContext) {
        idle.remove(self)
        idleTimer?.cancel()
        let call = call
        self.call = nil
        call?.connectionClosed(error)
        context.fireChannelInactive()
    }
}

/// The pool of idle connections. The most recently used one is reused first.
final class IdleConnections: Sendable {
    private struct Entry {
        let id: ObjectIdentifier
        let connection: NIOLoopBound<ExchangeConnection>
    }

    private struct State {
        var entries: [HTTPAddress.Server: [Entry]] = [:]
        var isClosed = false
    }

    private let state = Mutex(State())

    /// - Parameter eventLoop: With nil, a connection on any event loop will do.
    func take(_ server: HTTPAddress.Server, on eventLoop: (any EventLoop)?) -> NIOLoopBound<ExchangeConnection>? {
        state.withLock { state in
            let index = state.entries[server]?.lastIndex { eventLoop == nil || $0.connection.eventLoop === eventLoop }
            return index.flatMap { state.entries[server]?.remove(at: $0).connection }
        }
    }

    /// Adds the connection to the pool. Returns false if the pool has been closed.
    func keep(_ connection: ExchangeConnection, _ eventLoop: any EventLoop) -> Bool {
        let entry = Entry(id: ObjectIdentifier(connection), connection: NIOLoopBound(connection, eventLoop: eventLoop))
        let server = connection.server
        return state.withLock { state in
            if !state.isClosed { state.entries[server, default: []].append(entry) }
            return !state.isClosed
        }
    }

    func remove(_ connection: ExchangeConnection) {
        let (id, server) = (ObjectIdentifier(connection), connection.server)
        state.withLock { state in
            state.entries[server]?.removeAll { $0.id == id }
            if state.entries[server]?.isEmpty == true { state.entries[server] = nil }
        }
    }

    func close() {
        let entries = state.withLock { state in
            defer { state = State(isClosed: true) }
            return state.entries.values.flatMap(\.self)
        }
        for entry in entries {
            entry.connection.eventLoop.execute { entry.connection.value.close() }
        }
    }
}
