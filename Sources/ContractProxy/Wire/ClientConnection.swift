import ContractReport
import NIOCore
import NIOHTTP1
import Sockets
import WireJSON

/// Handles one client's connection by forwarding its requests one at a time and relaying the responses.
///
/// Everything runs on one event loop, including the connection to the target. Only validation may run elsewhere. NIO's
/// pipelining handler comes first, so a request arrives here only after the previous response has been sent.
final class ClientConnection: ChannelInboundHandler {
    typealias InboundIn = HTTPServerRequestPart
    typealias OutboundOut = HTTPServerResponsePart

    /// The progress of the current response.
    enum Stage {
        /// No request is in progress.
        case idle
        /// The proxy will respond itself once the request is complete.
        case ownPage
        /// The target has not begun to respond.
        case awaitingResponse
        /// The response is being buffered for validation.
        case holding(HTTPResponseHead, ByteBuffer)
        /// The status and headers are being validated, and the parts that follow them are queued.
        case checkingHead([HTTPClientResponsePart])
        case streaming(HTTPResponseHead)
        /// The whole response is being checked.
        case checkingWhole
        /// The response has been sent, but the request is still arriving or the connection is closing.
        case answered
        case closed
    }

    /// The state of the connection to the target.
    enum Link {
        case none
        /// These parts of the request are queued until the connection opens.
        case connecting([HTTPClientRequestPart])
        case open(UpstreamConnection)
    }

    /// A connection that has been idle for longer is not reused. Many servers close idle connections after a few
    /// seconds, and a request that is sent at that moment is lost.
    static let reuseLimitMilliseconds = 1_000.0

    let services: ProxyServices
    let eventLoop: any EventLoop
    let connection: AcceptedConnection
    var context: ChannelHandlerContext?
    var stage = Stage.idle
    var exchange: ExchangeInProgress?
    /// The current request's sequence number. Timers and callbacks compare it so as not to act on a later request.
    var number = 0
    var link = Link.none
    private var timer: Scheduled<Void>?
    var isRepeated = false
    var sawResponseBytes = false
    /// This is set if the target's connection closed while the response's headers were being validated.
    var brokenOff: UpstreamFault?
    /// Whether the connection lives on after this response.
    var keepsConnection = true

    init(_ services: ProxyServices, _ connection: AcceptedConnection, eventLoop: any EventLoop) {
        self.services = services
        self.connection = connection
        self.eventLoop = eventLoop
    }

    /// Puts NIO's HTTP parser, its pipelining and a handler of its own on an accepted connection.
    static func install(in channel: any Channel, _ connection: AcceptedConnection, _ services: ProxyServices) throws {
        var encoding = HTTPResponseEncoder.Configuration()
        // The encoder must not change the Content-Length or Transfer-Encoding of a relayed response.
        encoding.automaticallySetFramingHeaders = false
        let pipeline = channel.pipeline.syncOperations
        try pipeline.configureHTTPServerPipeline(
            withPipeliningAssistance: true, withServerUpgrade: nil, withErrorHandling: false,
            withOutboundHeaderValidation: false, withEncoderConfiguration: encoding,
            withDecoderLimitConfiguration: .beyondAnyServer)
        try pipeline.addHandler(ClientConnection(services, connection, eventLoop: channel.eventLoop))
    }

    func handlerAdded(context: ChannelHandlerContext) { self.context = context }

    func handlerRemoved(context: ChannelHandlerContext) { self.context = nil }

    func channelActive(context: ChannelHandlerContext) {
        startTimer()
        context.fireChannelActive()
    }

    func channelInactive(context: ChannelHandlerContext) {
        switch stage {
        case .awaitingResponse, .holding, .checkingHead, .streaming:
            services.report.recordUnchecked("the client disconnected before the response was complete")
        case .idle, .ownPage, .checkingWhole, .answered, .closed: break
        }
        stage = .closed
        timer?.cancel()
        dropUpstream()
        context.fireChannelInactive()
    }

    // MARK: - The request

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        switch unwrapInboundIn(data) {
        case .head(let head): begin(head)
        case .body(let bytes):
            guard exchange != nil else { return }
            exchange?.addRequestBody(bytes)
            forward(.body(.byteBuffer(bytes)))
            startTimer()
        case .end(let trailers): endRequest(trailers)
        }
    }

    func channelReadComplete(context: ChannelHandlerContext) {
        if case .open(let upstream) = link { upstream.flush() }
        context.fireChannelReadComplete()
    }

    private func begin(_ head: HTTPRequestHead) {
        guard case .idle = stage else { return }
        number += 1
        connection.becameBusy()
        isRepeated = false
        sawResponseBytes = false
        // The parser stops at the end of a request that asks for another protocol, so nothing can follow it.
        keepsConnection = head.isKeepAlive && head.method != .CONNECT && !head.headers.contains(name: "Upgrade")
        exchange = ExchangeInProgress(head, services)
        if ProxyPage.isMeant(by: head.uri) || head.method == .CONNECT {
            stage = .ownPage
        } else {
            stage = .awaitingResponse
            if !head.method.isRead { dropUpstream() }
            forward(.head(outgoing(head)))
        }
        startTimer()
    }

    func outgoing(_ head: HTTPRequestHead) -> HTTPRequestHead {
        let target = services.options.target
        return HTTPRequestHead(
            version: .http1_1, method: head.method, uri: target.requestTarget(head.uri),
            headers: HeaderRules.forTarget(head, target))
    }

    private func endRequest(_ trailers: HTTPHeaders?) {
        guard let head = exchange?.head else { return }
        exchange?.endRequest()
        switch stage {
        case .ownPage: answer(ownAnswer(head))
        case .answered: finishExchange()
        case .idle, .closed: break
        case .awaitingResponse, .holding, .checkingHead, .streaming, .checkingWhole:
            forward(.end(trailers))
            startTimer()
        }
    }

    private func ownAnswer(_ head: HTTPRequestHead) -> LocalResponse {
        guard head.method != .CONNECT else {
            return LocalResponse(
                status: 501,
                json: ["error": "CONNECT is not supported", "hint": "use this proxy's address as the base URL"]
            )
        }
        let page = ProxyPage(report: services.report, ownHost: services.options.host)
        return page.answer(head.method, head.uri, host: head.headers.first(name: "Host"))
    }

    // MARK: - Timeouts

    /// Restarts the timeout for the current stage.
    func startTimer() {
        timer?.cancel()
        let number = number
        let handler = NIOLoopBound(self, eventLoop: eventLoop)
        let limit = if case .idle = stage { Duration.seconds(120) } else { services.options.timeout }
        timer = eventLoop.scheduleTask(in: TimeAmount(limit)) { handler.value.timeIsUp(number) }
    }

    func stopTimer() { timer?.cancel() }

    private func timeIsUp(_ number: Int) {
        guard number == self.number else { return }
        switch stage {
        case .idle, .ownPage, .answered: context?.close(promise: nil)
        case .awaitingResponse, .holding:
            guard exchange?.isRequestComplete == true else {
                services.report.recordUnchecked("the client did not complete its request")
                context?.close(promise: nil)
                return
            }
            fail(.tooSlow(seconds: services.options.timeout / .seconds(1)))
        case .checkingHead, .streaming, .checkingWhole, .closed: break
        }
    }

    // MARK: - Half-closes and errors on the client's connection

    func userInboundEventTriggered(context: ChannelHandlerContext, event: Any) {
        if event as? ChannelEvent == .inputClosed {
            // A client may be done with sending and still want its response.
            if exchange?.isRequestComplete == true { keepsConnection = false } else { context.close(promise: nil) }
        }
        context.fireUserInboundEventTriggered(event)
    }

    func errorCaught(context: ChannelHandlerContext, error: any Error) {
        guard error is HTTPParserError, case .idle = stage else {
            context.close(promise: nil)
            return
        }
        let message = "malformed HTTP request: \(error)"
        answer(LocalResponse(status: 400, json: ["data": .string(message), "success": false]))
    }
}
