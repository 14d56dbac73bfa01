import ContractReport
import NIOCore
import NIOHTTP1
import Sockets

/// Validates the target's response and relays it to the client.
extension ClientConnection {
    func take(_ part: HTTPClientResponsePart) {
        switch (stage, part) {
        case (.awaitingResponse, .head(let head)): take(head)
        case (.holding(let head, var bytes), .body(let more)):
            bytes.writeImmutableBuffer(more)
            let limitBytes = services.options.heldBodyLimitBytes
            if bytes.readableBytes > limitBytes {
                stage = .checkingHead([.body(bytes)])
                checkHead(head, reason: BodyPlan.tooLong(limitBytes))
            } else {
                stage = .holding(head, bytes)
            }
        case (.holding(let head, let bytes), .end(let trailers)):
            stage = .checkingWhole
            stopTimer()
            releaseUpstream(head)
            checkWhole(head, bytes, trailers)
        case (.checkingHead(let parts), _): stage = .checkingHead(parts + [part])
        case (.streaming(let head), _): stream(part, head)
        case (.idle, _), (.ownPage, _), (.checkingWhole, _), (.answered, _), (.closed, _), (.awaitingResponse, _),
            (.holding, .head):
            // The target sent something that no pending request accounts for.
            dropUpstream()
        }
    }

    private func take(_ head: HTTPResponseHead) {
        guard let exchange else { return }
        if head.status.code < 200 {
            // RFC 9110, 15.2: a proxy forwards 1xx responses, except to HTTP/1.0 clients, which do not support them.
            if exchange.head.version == .http1_1, head.status != .switchingProtocols {
                context?.writeAndFlush(wrapOutboundOut(.head(passedOn(head))), promise: nil)
            }
            return
        }
        let mayHaveBody = HeaderRules.mayHaveBody(head.status, exchange.head.method)
        let plan =
            mayHaveBody ? BodyPlan.ofResponse(head, limitBytes: services.options.heldBodyLimitBytes) : BodyPlan.hold
        switch plan {
        case .hold: stage = .holding(head, ByteBuffer())
        case .pass(let reason):
            stage = .checkingHead([])
            checkHead(head, reason: reason)
        }
    }

    private func passedOn(_ head: HTTPResponseHead) -> HTTPResponseHead {
        HTTPResponseHead(version: .http1_1, status: head.status, headers: HeaderRules.passedOn(head.headers))
    }

    // MARK: - Checks

    private func checkWhole(_ head: HTTPResponseHead, _ body: ByteBuffer, _ trailers: HTTPHeaders?) {
        guard let exchange else { return }
        let recorded = exchange.recorded(head, .whole(Array(body.readableBytesView)))
        check(recorded) { connection, checked in
            guard case .checkingWhole = connection.stage else { return }
            if connection.replaces(checked) { return connection.answer(.violation(checked, recorded)) }
            connection.writeHead(head, checked.faultCount)
            if body.readableBytes > 0 { connection.write(.body(.byteBuffer(body))) }
            connection.writeEnd(trailers)
        }
    }

    /// Validates the status and headers, and then streams the body.
    private func checkHead(_ head: HTTPResponseHead, reason: String) {
        guard let exchange else { return }
        stopTimer()
        let recorded = exchange.recorded(head, .unread(reason: reason))
        check(recorded) { connection, checked in
            guard case .checkingHead(let parts) = connection.stage else { return }
            if connection.replaces(checked) {
                connection.dropUpstream()
                return connection.answer(.violation(checked, recorded))
            }
            connection.stage = .streaming(head)
            connection.writeHead(head, checked.faultCount)
            for part in parts { connection.stream(part, head) }
            connection.context?.flush()
            if let fault = connection.brokenOff, case .streaming = connection.stage { connection.breakOff(fault) }
        }
    }

    /// Checking more than this would keep the other connections of the event loop waiting.
    private static let promptCheckLimitBytes = 128 << 10

    /// Validates and records the exchange, then calls `next` unless the connection has moved on to another request.
    /// Long bodies are validated off the event loop. For short ones, switching threads would cost more than validating.
    private func check(_ recorded: RecordedExchange, then next: @escaping (ClientConnection, CheckedExchange) -> Void) {
        let services = services
        let size = recorded.requestBody.bytes.count + recorded.responseBody.bytes.count
        // A short compressed body may be long once it is decompressed.
        guard size > Self.promptCheckLimitBytes || recorded.isCompressed else {
            return next(self, services.check(recorded))
        }
        let number = number
        let eventLoop = eventLoop
        let bound = NIOLoopBound((self, next), eventLoop: eventLoop)
        Task {
            let checked = services.check(recorded)
            eventLoop.execute {
                let (connection, next) = bound.value
                if connection.number == number { next(connection, checked) }
            }
        }
    }

    private func replaces(_ checked: CheckedExchange) -> Bool {
        guard services.options.answersErrors else { return false }
        let isWrong = !checked.response.isEmpty || checked.undocumented != nil
        return isWrong || (services.options.strictRequests && !checked.request.isEmpty)
    }

    // MARK: - Writing

    private func write(_ part: HTTPServerResponsePart) { context?.write(wrapOutboundOut(part), promise: nil) }

    private func writeHead(_ head: HTTPResponseHead, _ violations: Int) {
        guard let exchange else { return }
        var (headers, endsWithConnection) = HeaderRules.forClient(
            head, violations: violations, method: exchange.head.method, version: exchange.head.version)
        if endsWithConnection || !exchange.isRequestComplete { keepsConnection = false }
        addConnectionHeader(&headers, exchange.head.version)
        write(.head(HTTPResponseHead(version: .http1_1, status: head.status, headers: headers)))
    }

    private func addConnectionHeader(_ headers: inout HTTPHeaders, _ version: HTTPVersion) {
        if connection.isWantedByOthers { keepsConnection = false }
        if !keepsConnection {
            headers.add(name: "Connection", value: "close")
        } else if version == .http1_0 {
            headers.add(name: "Connection", value: "keep-alive")
        }
    }

    private func stream(_ part: HTTPClientResponsePart, _ head: HTTPResponseHead) {
        switch part {
        case .head: break
        case .body(let bytes): write(.body(.byteBuffer(bytes)))
        case .end(let trailers):
            releaseUpstream(head)
            writeEnd(trailers)
        }
    }

    private func writeEnd(_ trailers: HTTPHeaders?) {
        let isLast = !keepsConnection
        stage = .answered
        if exchange?.isRequestComplete == true { finishExchange() }
        // This must come last, because ending a response makes NIO deliver the next pipelined request during the call.
        writeLast(trailers, isLast: isLast)
    }

    private func writeLast(_ trailers: HTTPHeaders?, isLast: Bool) {
        guard let context else { return }
        let written = context.writeAndFlush(wrapOutboundOut(.end(trailers)))
        guard isLast else { return }
        written.assumeIsolated().whenComplete { _ in self.linger() }
    }

    /// Half-closes the connection, and closes it two seconds later. Closing at once while the client is still sending
    /// would reset the connection, and the response could be lost.
    private func linger() {
        stage = .answered
        context?.close(mode: .output, promise: nil)
        setClientReading(true)
        let handler = NIOLoopBound(self, eventLoop: eventLoop)
        eventLoop.scheduleTask(in: .seconds(2)) { handler.value.context?.close(promise: nil) }
    }

    func finishExchange() {
        exchange = nil
        brokenOff = nil
        guard keepsConnection else { return startTimer() }
        stage = .idle
        connection.becameIdle()
        setClientReading(true)
        startTimer()
    }

    // MARK: - The proxy's own responses

    func answer(_ answer: LocalResponse) {
        if exchange?.isRequestComplete != true { keepsConnection = false }
        var headers = answer.headers
        headers.add(name: "Content-Length", value: String(answer.body.count))
        addConnectionHeader(&headers, exchange?.head.version ?? .http1_1)
        write(.head(HTTPResponseHead(version: .http1_1, status: .init(statusCode: answer.status), headers: headers)))
        if exchange?.head.method != .HEAD { write(.body(.byteBuffer(ByteBuffer(bytes: answer.body)))) }
        writeEnd(nil)
    }

    /// Records that the target gave no usable response, and sends the client a 502 or 504.
    func fail(_ fault: UpstreamFault) {
        guard let exchange else { return }
        record(fault, exchange, isNew: true)
        stopTimer()
        dropUpstream()
        answer(.upstream(fault, target: services.options.target))
    }

    /// Handles a failure after part of the response has been relayed. The connection is closed so that the client does
    /// not mistake that part for a complete response.
    func breakOff(_ fault: UpstreamFault) {
        guard let exchange else { return }
        record(fault, exchange, isNew: false)
        stage = .closed
        context?.close(promise: nil)
    }

    private func record(_ fault: UpstreamFault, _ exchange: ExchangeInProgress, isNew: Bool) {
        let answer: HTTPResponseHead? =
            switch stage {
            case .holding(let head, _), .streaming(let head): head
            case .idle, .ownPage, .awaitingResponse, .checkingHead, .checkingWhole, .answered, .closed: nil
            }
        let body: RecordedBody =
            if case .brokenOff = fault { .connectionClosed } else { .unread(reason: "not received") }
        let recorded = services.addedHeaders.masked(in: exchange.recorded(answer, body))
        let operation = services.checker.operationID(of: recorded)
        services.report.record(fault, of: recorded, operationID: operation, isNew: isNew)
    }
}
