import MockCore
import NIOCore
import NIOHTTP1
import Sockets

#if canImport(Glibc)
    import Glibc
#else
    import Darwin
#endif

/// Writes responses, either intact or with their `WireFault`.
extension ConnectionHandler {
    func finish(_ response: HTTPResponse) {
        guard case .answering = phase else { return }
        task = nil
        var response = response
        switch response.wireFault {
        case .whole: write(response)
        case .closedWhenReused:
            closesWhenReused = true
            write(response)
        case .drip(let bytes, let pause):
            response.encoded = response.encode().dripped(bytes: bytes, pause: pause.duration)
            write(response)
        case .cut(let bytes):
            guard let body = response.encode().cut(after: bytes) else { return breakOff() }
            response.encoded = body
            write(response)
        case .garbage: writeGarbage()
        case .reset: reset()
        case .stall: phase = .stalled
        }
        beginLimit()
    }

    func write(_ response: HTTPResponse) {
        guard let context else { return }
        phase = .writing
        var response = response
        let body = response.encode()
        // HTTP/1.0 has no chunked encoding, so closing the connection marks the end of a body of unknown length.
        if body.length == nil, version == .http1_0 { keepsConnection = false }
        let isLast = isLastResponse
        context.write(wrapOutboundOut(.head(head(of: response, isLast: isLast))), promise: nil)
        switch body {
        case .bytes(let bytes):
            if method != .HEAD, !bytes.isEmpty {
                context.write(wrapOutboundOut(.body(.byteBuffer(ByteBuffer(bytes: bytes)))), promise: nil)
            }
            writeEnd(isLast: isLast)
        case .produced where method == .HEAD: writeEnd(isLast: isLast)
        case .produced(_, let produce):
            context.flush()
            start(produce, isLast: isLast)
        }
        beginLimit()
    }

    private func head(of response: HTTPResponse, isLast: Bool) -> HTTPResponseHead {
        var headers = HTTPHeaders()
        headers.reserveCapacity(response.headers.count + 2)
        for header in response.headers { headers.add(name: header.name, value: header.value) }
        let status = HTTPResponseStatus(statusCode: response.status)
        if let length = response.encoded?.length {
            if status.mayHaveResponseBody { headers.add(name: "Content-Length", value: String(length)) }
        } else if method != .HEAD, version != .http1_0 {
            headers.add(name: "Transfer-Encoding", value: "chunked")
        }
        if isLast {
            headers.add(name: "Connection", value: "close")
        } else if version == .http1_0 {
            headers.add(name: "Connection", value: "keep-alive")
        }
        return HTTPResponseHead(version: .http1_1, status: status, headers: headers)
    }

    private func writeEnd(isLast: Bool) {
        task = nil
        context?.writeAndFlush(wrapOutboundOut(.end(nil))).assumeIsolated().whenComplete { result in
            switch result {
            case .success: self.written(isLast: isLast)
            case .failure: self.breakOff()
            }
        }
    }

    /// Closes the connection without completing the response.
    private func breakOff() { context?.close(promise: nil) }

    // MARK: - Streamed bodies

    /// Runs the producer on other threads than those that serve connections.
    private func start(_ produce: @escaping HTTPResponse.Producer, isLast: Bool) {
        let handler = NIOLoopBound(self, eventLoop: eventLoop)
        task = Task { [eventLoop] in
            do {
                try await produce { piece in
                    try await eventLoop.flatSubmit { handler.value.write(piece) }.get()
                }
                eventLoop.execute { handler.value.writeEnd(isLast: isLast) }
            } catch {
                eventLoop.execute { handler.value.breakOff() }
            }
        }
    }

    /// The future succeeds when the socket has taken the piece, so the producer cannot outrun the client.
    private func write(_ piece: [UInt8]) -> EventLoopFuture<Void> {
        guard case .writing = phase, let context else {
            return eventLoop.makeFailedFuture(ChannelError.ioOnClosedChannel)
        }
        let written = context.writeAndFlush(wrapOutboundOut(.body(.byteBuffer(ByteBuffer(bytes: piece)))))
        awaitProgress()
        written.assumeIsolated().whenSuccess { if case .writing = self.phase { self.awaitProgress() } }
        return written
    }

    // MARK: - Faults that send no HTTP response

    /// These bytes are neither ASCII nor UTF-8. They end with a blank line, for clients that wait for one.
    private static let garbage: [UInt8] = Array(0x80...0xff) + [0, 13, 10, 13, 10]

    private func writeGarbage() {
        phase = .writing
        // The bytes have to bypass the encoder, which writes only HTTP.
        let encoder = try? context?.pipeline.syncOperations.context(handlerType: HTTPResponseEncoder.self)
        let bytes = IOData.byteBuffer(ByteBuffer(bytes: Self.garbage))
        encoder?.writeAndFlush(NIOAny(bytes)).assumeIsolated().whenComplete { _ in self.written(isLast: true) }
    }

    private func reset() {
        // A linger time of zero makes the close send a TCP reset.
        let option = linger(l_onoff: 1, l_linger: 0)
        _ = (context?.channel as? any SocketOptionProvider)?.setSoLinger(option)
        context?.channel.closeSocket()
    }
}
