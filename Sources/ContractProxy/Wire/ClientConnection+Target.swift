import NIOCore
import NIOHTTP1
import Sockets

/// Forwards requests to the target, and applies backpressure in both directions.
extension ClientConnection {
    func forward(_ part: HTTPClientRequestPart) {
        switch stage {
        case .awaitingResponse, .holding, .checkingHead, .streaming: break
        // The rest of a request is discarded once it has a response, or if it is not for the target.
        case .idle, .ownPage, .checkingWhole, .answered, .closed: return
        }
        switch link {
        case .connecting(let parts):
            link = .connecting(parts + [part])
        case .open(let upstream) where upstream.isOpen && !isStale(upstream):
            upstream.idleSince = nil
            upstream.send(part)
            if case .body = part { pace() } else { upstream.flush() }
        case .none, .open:
            dropUpstream()
            connect(sending: [part])
        }
    }

    private func isStale(_ upstream: UpstreamConnection) -> Bool {
        upstream.idleSince.map { $0.milliseconds > Self.reuseLimitMilliseconds } ?? false
    }

    // MARK: - The connection to the target

    private func connect(sending parts: [HTTPClientRequestPart]) {
        link = .connecting(parts)
        setClientReading(false)
        let number = number
        UpstreamConnection.connect(for: self, on: eventLoop, services).assumeIsolated().whenFailure { error in
            guard number == self.number, case .connecting = self.link else { return }
            self.link = .none
            self.setClientReading(true)
            self.fail(.unreachable(NetworkErrorWords.describe(error)))
        }
    }

    func upstreamOpened(_ upstream: UpstreamConnection) {
        guard case .connecting(let parts) = link else { return upstream.drop() }
        link = .open(upstream)
        for part in parts { upstream.send(part) }
        upstream.flush()
        pace()
    }

    func upstreamClosed(_ upstream: UpstreamConnection, _ error: (any Error)?) {
        guard case .open(let current) = link, current === upstream else { return }
        link = .none
        setClientReading(true)
        switch stage {
        case .awaitingResponse:
            if let exchange = repeatableExchange(on: upstream) { return repeatRequest(exchange) }
            fail(Self.fault(error, "the connection closed without a response"))
        case .holding(_, let body):
            fail(Self.fault(error, "the connection closed after \(body.readableBytes) bytes of the response"))
        case .checkingHead(let parts):
            if case .end = parts.last { return }
            stage = .checkingHead(parts)
            brokenOff = Self.fault(error, "the connection closed during the response")
        case .streaming: breakOff(Self.fault(error, "the connection closed during the response"))
        case .idle, .ownPage, .checkingWhole, .answered, .closed: break
        }
    }

    private static func fault(_ error: (any Error)?, _ message: String) -> UpstreamFault {
        switch error {
        case nil: .brokenOff(message)
        case HTTPParserError.invalidEOFState?: .brokenOff(message)
        case let error as HTTPParserError: .unreadable("\(error)")
        case let error?: .brokenOff("\(message): \(NetworkErrorWords.describe(error))")
        }
    }

    /// The current exchange, if it is a read that waits on a reused connection.
    private func repeatableExchange(on upstream: UpstreamConnection) -> ExchangeInProgress? {
        guard case .awaitingResponse = stage, upstream.hasResponded, !sawResponseBytes, !isRepeated else { return nil }
        return exchange?.canBeRepeated == true ? exchange : nil
    }

    private func repeatRequest(_ exchange: ExchangeInProgress) {
        isRepeated = true
        let body = exchange.heldRequestBody
        var parts: [HTTPClientRequestPart] = [.head(outgoing(exchange.head))]
        if body.readableBytes > 0 { parts.append(.body(.byteBuffer(body))) }
        connect(sending: parts + [.end(nil)])
    }

    func upstreamSent(_ part: HTTPClientResponsePart, _ upstream: UpstreamConnection) {
        guard case .open(let current) = link, current === upstream else { return }
        if case .head(let head) = part, head.isIdleTimeout, let exchange = repeatableExchange(on: upstream) {
            dropUpstream()
            return repeatRequest(exchange)
        }
        sawResponseBytes = true
        upstream.hasResponded = true
        take(part)
    }

    func upstreamPaused(_ upstream: UpstreamConnection) {
        if case .streaming = stage { context?.flush() }
    }

    func dropUpstream() {
        if case .open(let upstream) = link { upstream.drop() }
        link = .none
    }

    /// Keeps the target's connection for the next request, if both sides are done with this one.
    func releaseUpstream(_ answer: HTTPResponseHead) {
        guard case .open(let upstream) = link else { return }
        let isReusable = answer.isKeepAlive && exchange?.isRequestComplete == true && upstream.isOpen
        if isReusable { upstream.idleSince = Stopwatch() } else { dropUpstream() }
    }

    // MARK: - Backpressure

    /// Reads from the client only while the target's connection can take more data.
    private func pace() {
        guard case .open(let upstream) = link else { return }
        setClientReading(upstream.isWritable)
    }

    func upstreamWritabilityChanged(_ upstream: UpstreamConnection) {
        if case .open(let current) = link, current === upstream { pace() }
    }

    func channelWritabilityChanged(context: ChannelHandlerContext) {
        if case .open(let upstream) = link { upstream.setReading(context.channel.isWritable) }
        context.fireChannelWritabilityChanged()
    }

    func setClientReading(_ isReading: Bool) {
        guard let context, context.channel.isActive else { return }
        try? context.channel.syncOptions?.setOption(.autoRead, value: isReading)
    }
}
