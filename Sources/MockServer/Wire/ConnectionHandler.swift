import MockCore
import NIOCore
import NIOHTTP1
import Sockets

/// Serves the requests of one connection, one at a time and in order.
///
/// A request is passed on only when it is complete. Pipelined requests wait in `waitingParts`, and reading pauses while
/// any are there, so a client cannot fill the memory by sending faster than it is served.
final class ConnectionHandler: ChannelDuplexHandler {
    typealias InboundIn = HTTPServerRequestPart
    typealias OutboundIn = Never
    typealias OutboundOut = HTTPServerResponsePart

    /// Handles one request. Its task is cancelled when the client disconnects.
    typealias Respond = @Sendable (HTTPRequest) async -> HTTPResponse

    enum Phase {
        /// No byte of the next request has arrived.
        case idle
        /// Part of a request's head has arrived.
        case head
        /// The head is complete, but the body is not.
        case body
        /// A complete request is being handled.
        case answering
        /// The response is being written.
        case writing
        /// A fault withholds the response for as long as the client waits.
        case stalled
        /// The last response has been written. Further input is discarded until the client closes.
        case lingering
        case closed
    }

    let limits: WireLimits
    let eventLoop: any EventLoop
    private let connection: AcceptedConnection
    private let executor: LoopExecutor
    private let respond: Respond
    private var onOversized: (@Sendable (HTTPRequest) -> Void)?

    var phase = Phase.idle {
        didSet {
            isTimed = false
            if case .idle = phase { connection.becameIdle() } else { connection.becameBusy() }
        }
    }
    private var isTimed = false
    private lazy var timeout = ConnectionTimeout(eventLoop) { [weak self] in self?.timeIsUp() }
    var context: ChannelHandlerContext?
    private var assembler: RequestAssembler
    private var waitingParts = CircularBuffer<HTTPServerRequestPart>()
    private var waitingError: WireError?
    private var isReadHeldBack = false
    private var sawPartInThisRead = false
    /// The task that handles the current request, or produces its streamed response.
    var task: Task<Void, Never>?
    /// The method and version of the current request decide how its response is framed.
    var method = HTTPMethod.GET
    var version = HTTPVersion.http1_1
    var keepsConnection = true
    /// The client has closed its sending side.
    private var isInputClosed = false
    /// The server is stopping, so only the requests that have already arrived get a response.
    private var isWindingDown = false
    /// A fault sets this to close the connection when the client sends its next byte.
    var closesWhenReused = false
    /// The bytes that were still buffered at the last check. A lower count means that the client is reading.
    var unsentBytes = 0

    init(
        _ connection: AcceptedConnection, _ limits: WireLimits, _ eventLoop: any EventLoop, _ respond: @escaping Respond
    ) {
        self.connection = connection
        self.limits = limits
        self.eventLoop = eventLoop
        executor = LoopExecutor(eventLoop)
        self.respond = respond
        assembler = RequestAssembler(bodyLimitBytes: limits.bodyBytes, stateLimitBytes: limits.stateBytes)
    }

    /// Adds NIO's HTTP parser and a new `ConnectionHandler` to an accepted connection.
    static func install(
        in channel: any Channel, _ connection: AcceptedConnection, _ limits: WireLimits, _ respond: @escaping Respond,
        _ onOversized: (@Sendable (HTTPRequest) -> Void)? = nil
    ) throws {
        var decoderLimits = NIOHTTPDecoderLimitConfiguration()
        decoderLimits.maxHeaderFieldSize = limits.headFieldBytes
        decoderLimits.maxHeaderListSize = limits.headBytes
        decoderLimits.maxHeaderFieldCount = limits.headFields
        var encoding = HTTPResponseEncoder.Configuration()
        // NIO's automatic framing treats the response to a HEAD as if a body followed.
        encoding.automaticallySetFramingHeaders = false
        let pipeline = channel.pipeline.syncOperations
        try pipeline.configureHTTPServerPipeline(
            withPipeliningAssistance: false, withServerUpgrade: nil, withErrorHandling: false,
            withOutboundHeaderValidation: true, withEncoderConfiguration: encoding,
            withDecoderLimitConfiguration: decoderLimits)
        let handler = ConnectionHandler(connection, limits, channel.eventLoop, respond)
        handler.onOversized = onOversized
        try pipeline.addHandler(handler)
    }

    func handlerAdded(context: ChannelHandlerContext) {
        self.context = context
        beginLimit()
    }

    func handlerRemoved(context: ChannelHandlerContext) { end() }

    func channelInactive(context: ChannelHandlerContext) {
        end()
        context.fireChannelInactive()
    }

    private func end() {
        phase = .closed
        timeout.cancel()
        task?.cancel()
        waitingParts.removeAll()
        context = nil
    }

    // MARK: - Reading requests

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        sawPartInThisRead = true
        let part = unwrapInboundIn(data)
        switch phase {
        case .idle, .head, .body: take(part)
        case .answering, .writing, .stalled: waitingParts.append(part)
        case .lingering, .closed: break
        }
    }

    func channelReadComplete(context: ChannelHandlerContext) {
        // If bytes have arrived but the parser has produced nothing yet, they are the beginning of a head.
        if case .idle = phase, !sawPartInThisRead {
            phase = .head
            // The close is deferred, because NIO asserts if it happens while NIO handles the end of the input.
            if closesWhenReused { eventLoop.execute { [channel = context.channel] in channel.close(promise: nil) } }
        }
        sawPartInThisRead = false
        beginLimit()
        context.fireChannelReadComplete()
    }

    func read(context: ChannelHandlerContext) {
        if waitingParts.isEmpty { context.read() } else { isReadHeldBack = true }
    }

    func errorCaught(context: ChannelHandlerContext, error: any Error) {
        guard let error = error as? HTTPParserError else {
            context.close(promise: nil)
            return
        }
        // The input ended inside a request. Nobody would read an error response, and `inputClosed` follows.
        if error == .invalidEOFState { return }
        switch phase {
        case .idle, .head:
            method = .GET
            refuse(WireError(error))
        case .body: refuse(WireError(error))
        case .answering, .writing: waitingError = WireError(error)
        case .stalled, .lingering, .closed: break
        }
    }

    func userInboundEventTriggered(context: ChannelHandlerContext, event: Any) {
        if event as? ChannelEvent == .inputClosed {
            isInputClosed = true
            switch phase {
            case .idle, .head, .body, .stalled, .lingering: context.close(promise: nil)
            // The client may have left or only finished sending. Cancelling ends a long poll or a stream, and what they
            // still return is written in case the client is reading.
            case .answering, .writing: task?.cancel()
            case .closed: break
            }
        } else if event is ChannelShouldQuiesceEvent {
            isWindingDown = true
            switch phase {
            case .idle, .head, .stalled, .lingering: context.close(promise: nil)
            // An event stream would never end by itself.
            case .writing: task?.cancel()
            case .body, .answering, .closed: break
            }
        }
        context.fireUserInboundEventTriggered(event)
    }

    private func take(_ part: HTTPServerRequestPart) {
        if case .head(let head) = part {
            guard !closesWhenReused else {
                context?.close(promise: nil)
                return
            }
            method = head.method
            version = head.version
        }
        switch assembler.add(part) {
        case .incomplete:
            if case .head = part { phase = .body }
        case .awaitsContinue:
            phase = .body
            let head = HTTPResponseHead(version: .http1_1, status: .continue)
            context?.writeAndFlush(wrapOutboundOut(.head(head)), promise: nil)
        case .complete(var request, let keepAlive):
            request.usesTLS = connection.usesTLS
            start(request, keepAlive: keepAlive)
        case .refuse(let wireError):
            if case .bodyTooLarge = wireError, let request = assembler.request { onOversized?(request) }
            refuse(wireError)
        }
    }

    private func start(_ request: HTTPRequest, keepAlive: Bool) {
        phase = .answering
        keepsConnection = keepAlive
        let handler = NIOLoopBound(self, eventLoop: eventLoop)
        // The task stays on this event loop, because a hop to another thread costs as much as a small request.
        task = Task(executorPreference: executor) { [respond, eventLoop] in
            let response = await respond(request)
            // Cancellation cuts the delay short when the client disconnects.
            if response.delay.duration > .zero { try? await Task.sleep(for: response.delay.duration) }
            if eventLoop.inEventLoop { return handler.value.finish(response) }
            eventLoop.execute { handler.value.finish(response) }
        }
    }

    private func refuse(_ wireError: WireError) {
        waitingParts.removeAll()
        waitingError = nil
        keepsConnection = false
        write(wireError.response)
    }

    // MARK: - From one request to the next

    /// Whether the connection ends with the response that is written now.
    var isLastResponse: Bool {
        let isAtItsEnd = isInputClosed || isWindingDown || connection.isWantedByOthers
        let nothingFollows = isAtItsEnd && waitingParts.isEmpty && waitingError == nil
        return !keepsConnection || nothingFollows
    }

    /// Moves on to the next request, or ends the connection, after a response has been written.
    func written(isLast: Bool) {
        guard case .writing = phase else { return }
        defer { beginLimit() }
        guard !isLast else {
            phase = .lingering
            context?.close(mode: .output, promise: nil)
            return
        }
        phase = .idle
        while acceptsParts, let part = waitingParts.popFirst() { take(part) }
        guard acceptsParts else { return }
        if let wireError = waitingError {
            refuse(wireError)
        } else if isInputClosed || isWindingDown {
            context?.close(promise: nil)
        } else if isReadHeldBack {
            isReadHeldBack = false
            context?.read()
        }
    }

    private var acceptsParts: Bool {
        switch phase {
        case .idle, .head, .body: true
        case .answering, .writing, .stalled, .lingering, .closed: false
        }
    }

    // MARK: - Timeouts

    /// Begins the time limit of the phase, once for each phase.
    func beginLimit() {
        guard !isTimed else { return }
        isTimed = true
        switch phase {
        case .idle: timeout.begin(limits.idle)
        case .head: timeout.begin(limits.head)
        case .body: timeout.begin(limits.body)
        case .writing: awaitProgress()
        case .lingering: timeout.begin(limits.linger)
        case .answering, .stalled, .closed: timeout.end()
        }
    }

    /// Restarts the write timeout. It limits the time without progress, because a whole response may be endless.
    func awaitProgress() {
        unsentBytes = bufferedBytes
        if unsentBytes > 0 { timeout.begin(limits.write) } else { timeout.end() }
    }

    private var bufferedBytes: Int {
        (try? context?.channel.syncOptions?.getOption(.bufferedWritableBytes)) ?? 0
    }

    private func timeIsUp() {
        switch phase {
        case .head: refuse(.headTooSlow(seconds: limits.head / .seconds(1)))
        case .body: refuse(.bodyTooSlow(seconds: limits.body / .seconds(1)))
        case .writing where bufferedBytes < unsentBytes: awaitProgress()
        case .idle, .writing, .lingering: context?.close(promise: nil)
        case .answering, .stalled, .closed: break
        }
    }
}
