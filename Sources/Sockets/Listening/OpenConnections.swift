import NIOCore
import Synchronization

/// Tracks whether an accepted connection is idle, so that its listener can close it to make room.
package final class AcceptedConnection: Sendable {
    fileprivate let channel: any Channel
    private let all: OpenConnections
    /// When the connection became idle, in nanoseconds of the machine's uptime. It is 0 during a request.
    private let idleSince = Atomic(NIODeadline.now().uptimeNanoseconds)
    private let hasStartedTLS = Atomic(false)
    /// A connection must be idle for this long before it is evicted, because its client may be about to send a request.
    fileprivate static let grace = TimeAmount.seconds(1)

    fileprivate init(_ channel: any Channel, _ all: OpenConnections) {
        self.channel = channel
        self.all = all
    }

    /// Call this at the first byte of a request, so that the connection is not closed to make room.
    package func becameBusy() { idleSince.store(0, ordering: .relaxed) }

    /// Call this when a response has been written. The connection may then be closed to make room for another.
    package func becameIdle() { idleSince.store(NIODeadline.now().uptimeNanoseconds, ordering: .relaxed) }

    package var usesTLS: Bool { hasStartedTLS.load(ordering: .relaxed) }

    func startedTLS() { hasStartedTLS.store(true, ordering: .relaxed) }

    /// Whether the listener is waiting for room. If so, the next response should have `Connection: close`, which frees
    /// a place without making the client lose a request.
    package var isWantedByOthers: Bool { all.isCrowded }

    /// When the connection became idle, or nil if it is busy or has been idle for less than `grace`.
    fileprivate var isIdleSince: UInt64? {
        let since = idleSince.load(ordering: .relaxed)
        return since == 0 || NIODeadline.uptimeNanoseconds(since) + Self.grace > NIODeadline.now() ? nil : since
    }

    /// Closes the connection, unless a request has arrived meanwhile.
    fileprivate func giveWay() {
        channel.eventLoop.execute { [self] in if isIdleSince != nil { channel.close(promise: nil) } }
    }
}

/// Tracks the connections of one listener, and closes idle ones when there are too many.
final class OpenConnections: Sendable {
    private struct State {
        var open: [ObjectIdentifier: AcceptedConnection] = [:]
        var setUp: Listener.SetUp?
        /// Makes the listener accept again. It is set only while the listener waits for room.
        var resume: (@Sendable () -> Void)?
        /// Whether a timer is set to look for room again.
        var looksAgain = false
        /// This is set when the listener shuts down, and succeeds when the last connection has closed.
        var closed: EventLoopPromise<Void>?
    }

    private let limit: Int
    private let state = Mutex(State())
    /// Whether the listener waits for room and no connection can be evicted. Every response reads this, so it is an
    /// atomic outside the lock.
    private let isWaitedFor = Atomic(false)

    init(limit: Int) { self.limit = max(1, limit) }

    func open(_ setUp: @escaping Listener.SetUp) { state.withLock { $0.setUp = setUp } }

    func add(_ channel: any Channel) throws {
        let connection = AcceptedConnection(channel, self)
        let setUp = state.withLock { state in
            guard state.closed == nil else { return nil as Listener.SetUp? }
            state.open[ObjectIdentifier(connection)] = connection
            return state.setUp
        }
        guard let setUp else { return channel.close(promise: nil) }
        channel.closeFuture.whenComplete { _ in self.remove(connection) }
        try setUp(channel, connection)
    }

    private func remove(_ connection: AcceptedConnection) {
        let (resume, closed) = state.withLock { state in
            state.open[ObjectIdentifier(connection)] = nil
            defer { state.resume = nil }
            isWaitedFor.store(false, ordering: .relaxed)
            return (state.resume, state.open.isEmpty ? state.closed : nil)
        }
        closed?.succeed()
        resume?()
    }

    // MARK: - The connection limit

    fileprivate var isCrowded: Bool { isWaitedFor.load(ordering: .relaxed) }

    /// Returns whether another connection may be accepted. If not, it evicts idle ones, and `resume` is called when a
    /// connection has closed.
    func hasRoom(on eventLoop: any EventLoop, orElse resume: @escaping @Sendable () -> Void) -> Bool {
        let hasRoom = state.withLock { state in
            if state.open.count <= limit { return true }
            state.resume = resume
            return false
        }
        if !hasRoom { makeRoom(on: eventLoop) }
        return hasRoom
    }

    /// Closes idle connections, and tries again every second while the listener waits.
    private func makeRoom(on eventLoop: any EventLoop) {
        closeLongestIdle()
        let isTimed = state.withLock { state in
            defer { state.looksAgain = true }
            return state.looksAgain
        }
        guard !isTimed else { return }
        eventLoop.scheduleTask(in: AcceptedConnection.grace) {
            let isWaiting = self.state.withLock { state in
                state.looksAgain = false
                return state.resume != nil
            }
            if isWaiting { self.makeRoom(on: eventLoop) }
        }
    }

    /// Closes up to a hundredth of the limit at once, because a scan for each new connection would cost more than
    /// serving it. If none is idle, busy connections are asked to close after their next response.
    private func closeLongestIdle() {
        let idle = state.withLock { Array($0.open.values) }
            .compactMap { connection in connection.isIdleSince.map { (since: $0, connection) } }
            .sorted { $0.since < $1.since }
        for (_, connection) in idle.prefix(max(1, limit / 100)) { connection.giveWay() }
        state.withLock { isWaitedFor.store(idle.isEmpty && $0.resume != nil, ordering: .relaxed) }
    }

    // MARK: - Shutting down

    func windDown(_ closed: EventLoopPromise<Void>) {
        let open = state.withLock { state in
            state.closed = closed
            return Array(state.open.values)
        }
        if open.isEmpty { closed.succeed() }
        for connection in open {
            connection.channel.pipeline.fireUserInboundEventTriggered(ChannelShouldQuiesceEvent())
        }
    }

    func breakOff() {
        for connection in state.withLock({ Array($0.open.values) }) { connection.channel.close(promise: nil) }
    }
}
