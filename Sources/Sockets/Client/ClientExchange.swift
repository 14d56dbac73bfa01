import NIOCore
import NIOHTTP1

/// Sends one request and collects its response. Use it only on the event loop of its connection.
final class ClientExchange {
    let head: HTTPRequestHead
    let body: [UInt8]
    private let keepsConnection: Bool
    private let reading: HTTPClient.Reading
    private let receiver: (@Sendable ([UInt8]) -> Void)?
    private let onConnection: (@Sendable () -> Void)?
    private let server: HTTPAddress.Server
    private let client: HTTPClient
    private let promise: EventLoopPromise<HTTPClient.Answer>
    private var timers: [Scheduled<Void>] = []
    private var connection: ExchangeConnection?
    /// Whether the request may be sent again if its connection closes now. That needs a reused connection, which the
    /// server may only have closed for being idle.
    private(set) var isRepeatable = false
    private var repeatedAfter: String?
    /// This is nil until the head of the response has arrived.
    private var answer: HTTPClient.Answer?
    private var isOver = false
    private var holdsSlot = false
    private var connectTimeouts = 0

    init(
        _ head: HTTPRequestHead, _ request: HTTPClient.Request, to server: HTTPAddress.Server, by client: HTTPClient,
        _ promise: EventLoopPromise<HTTPClient.Answer>
    ) {
        self.head = head
        body = request.body
        keepsConnection = request.keepsConnection
        reading = request.reading
        receiver = request.receiver
        onConnection = request.onConnection
        self.server = server
        self.client = client
        self.promise = promise
    }

    private var eventLoop: any EventLoop { promise.futureResult.eventLoop }

    /// On loopback only a full backlog delays a connection, and a new attempt is quicker than the kernel's retransmission.
    private var connectLimit: TimeAmount {
        client.pacer != nil && server.isLoopback ? .milliseconds(25 << min(connectTimeouts, 3)) : .seconds(10)
    }

    func begin(on kept: ExchangeConnection?, within limit: TimeAmount) {
        guard let pacer = client.pacer, kept == nil else { return start(on: kept, within: limit) }
        pacer.acquire(server, on: eventLoop).assumeIsolated().whenSuccess {
            self.holdsSlot = true
            guard !self.isOver else { return self.releaseSlot() }
            self.timers.append(
                self.eventLoop.assumeIsolated().scheduleTask(in: ConnectionPacer.holdLimit) { self.releaseSlot() })
            self.start(on: nil, within: limit)
        }
    }

    private func releaseSlot() {
        if holdsSlot { client.pacer?.release(server) }
        holdsSlot = false
    }

    private func start(on kept: ExchangeConnection?, within limit: TimeAmount) {
        end(after: limit) { .failure(.timedOut) }
        if let kept, kept.isOpen {
            isRepeatable = !keepsConnection || kept.announcesRequests
            carry(on: kept)
        } else {
            connect()
        }
    }

    private func end(
        after limit: TimeAmount, _ result: @escaping () -> Result<HTTPClient.Answer, HTTPClient.Failure>
    ) {
        timers.append(eventLoop.assumeIsolated().scheduleTask(in: limit) { self.end(result()) })
    }

    private func connect() {
        isRepeatable = false
        let idle = client.idle
        let server = server
        client.dialer.connect(to: server, on: eventLoop, within: connectLimit) { channel in
            try channel.pipeline.syncOperations.addHandler(ExchangeConnection(to: server, idle))
        }
        .assumeIsolated().whenComplete { result in
            do {
                let pipeline = try result.get().pipeline.syncOperations
                self.carry(on: try pipeline.handler(type: ExchangeConnection.self))
            } catch ChannelError.connectTimeout where self.client.pacer != nil && !self.isOver {
                // Nothing has been sent yet, so it is safe to try again.
                self.connectTimeouts += 1
                self.connect()
            } catch {
                self.end(.failure(.unanswered(NetworkErrorWords.describe(error))))
            }
        }
    }

    private func carry(on connection: ExchangeConnection) {
        guard !isOver else { return connection.close() }
        self.connection = connection
        onConnection?()
        connection.send(self)
    }

    // MARK: - The response

    func take(_ head: HTTPResponseHead) {
        if keepsConnection { isRepeatable = false }
        switch head.status.code {
        case ..<100: end(.failure(.unanswered("answered with \(head.status.code), which is no status")))
        // Interim responses are skipped, because the final response follows.
        case 100, 102..<200: break
        default:
            answer = HTTPClient.Answer(
                status: Int(head.status.code), headers: head.headers.map { (name: $0.name, value: $0.value) },
                repeatedAfter: repeatedAfter)
            if case .beginning(_, let limit) = reading { end(after: TimeAmount(limit)) { self.partialResult } }
        }
    }

    func take(_ bytes: ByteBuffer) {
        if let receiver, answer?.status == 200 { return receiver(Array(bytes.readableBytesView)) }
        let room = reading.limitBytes - (answer?.body.count ?? 0)
        answer?.body.append(contentsOf: bytes.readableBytesView.prefix(room))
        if bytes.readableBytes > room { end(partialResult) }
    }

    /// The result for a response that exceeds the size limit, or does not finish.
    private var partialResult: Result<HTTPClient.Answer, HTTPClient.Failure> {
        switch (reading, answer) {
        case (.beginning, let answer?): .success(answer)
        case (.beginning, nil): .failure(.timedOut)
        case (.whole(let limit), _): .failure(.unanswered(HTTPClient.tooLong(limit)))
        }
    }

    /// Ends the exchange with its complete response, and leaves the connection open for the next request.
    func takeEnd() {
        connection = nil
        if let answer { end(.success(answer)) }
    }

    /// Sends the request again if a reused connection closed before the response, and that is safe.
    func connectionClosed(_ error: (any Error)?) {
        connection = nil
        guard !isOver else { return }
        if answer != nil, case .beginning = reading { return end(partialResult) }
        let message =
            error.map(NetworkErrorWords.describe) ?? "the connection was closed before the answer was complete"
        guard isRepeatable, answer == nil else { return end(.failure(.unanswered(message))) }
        repeatedAfter = message
        connect()
    }

    /// Completes the exchange; later calls do nothing. If the exchange still holds its connection, that is closed,
    /// because the rest of the response may arrive on it.
    func end(_ result: Result<HTTPClient.Answer, HTTPClient.Failure>) {
        guard !isOver else { return }
        isOver = true
        releaseSlot()
        for timer in timers { timer.cancel() }
        connection?.close()
        promise.completeWith(result.mapError { $0 as any Error })
    }
}
