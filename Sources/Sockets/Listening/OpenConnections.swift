import NIOCore
import Synchronization

/// An accepted connection, as its listener knows it.
public final class AcceptedConnection: Sendable {
    fileprivate let channel: any Channel
    private let all: OpenConnections
    /// Since when it has had no request, in nanoseconds of the machine's uptime; 0 while it has one.
    private let idleSince = Atomic(NIODeadline.now().uptimeNanoseconds)
    private let hasStartedTLS = Atomic(false)
    /// How long one without a request is left alone: its client may just be sending one, and that would be lost.
    fileprivate static let grace = TimeAmount.seconds(1)

    fileprivate init(_ channel: any Channel, _ all: OpenConnections) {
        self.channel = channel
        self.all = all
    }

    /// To be called with the first byte of a request: the connection is needed until it is answered.
    public func becameBusy() { idleSince.store(0, ordering: .relaxed) }

    /// To be called when a response is out: from now on the connection may give way to another.
    public func becameIdle() { idleSince.store(NIODeadline.now().uptimeNanoseconds, ordering: .relaxed) }

    package var usesTLS: Bool { hasStartedTLS.load(ordering: .relaxed) }

    func startedTLS() { hasStartedTLS.store(true, ordering: .relaxed) }

    /// Whether others wait for its place. The next response should say that it is the last: a client that is told loses no
    /// request.
    public var isWantedByOthers: Bool { all.isCrowded }

    /// Since when it could give way; nil for one that is needed, or was a moment ago.
    fileprivate var isIdleSince: UInt64? {
        let since = idleSince.load(ordering: .relaxed)
        return since == 0 || NIODeadline.uptimeNanoseconds(since) + Self.grace > NIODeadline.now() ? nil : since
    }

    /// Closes it, unless a request has come meanwhile.
    fileprivate func giveWay() {
        channel.eventLoop.execute { [self] in if isIdleSince != nil { channel.close(promise: nil) } }
    }
}

/// The connections of one listener, and who gives way when there are too many.
final class OpenConnections: Sendable {
    private struct State {
        var open: [ObjectIdentifier: AcceptedConnection] = [:]
        var setUp: Listener.SetUp?
        /// Has the listener accept again; there while it waits for room.
        var resume: (@Sendable () -> Void)?
        /// Whether a timer is set to look for room again.
        var looksAgain = false
        /// Fulfilled when the last connection has closed; there once nothing more is accepted.
        var closed: EventLoopPromise<Void>?
    }

    private let limit: Int
    private let state = Mutex(State())
    /// Whether the listener waits, and nobody has been idle for long. It is looked at for each response, the state is not.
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

    // MARK: - Room

    fileprivate var isCrowded: Bool { isWaitedFor.load(ordering: .relaxed) }

    /// Whether one more may be accepted. If not, `resume` is called when one has ended.
    func hasRoom(on eventLoop: any EventLoop, orElse resume: @escaping @Sendable () -> Void) -> Bool {
        let hasRoom = state.withLock { state in
            if state.open.count <= limit { return true }
            state.resume = resume
            return false
        }
        if !hasRoom { makeRoom(on: eventLoop) }
        return hasRoom
    }

    /// Looks for those that can go, and again each second while the listener waits.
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

    /// A hundredth of them at once: to look through all for every newcomer would cost more than to serve it. When there
    /// are none, the next answers end their connections.
    private func closeLongestIdle() {
        let idle = state.withLock { Array($0.open.values) }
            .compactMap { connection in connection.isIdleSince.map { (since: $0, connection) } }
            .sorted { $0.since < $1.since }
        for (_, connection) in idle.prefix(max(1, limit / 100)) { connection.giveWay() }
        state.withLock { isWaitedFor.store(idle.isEmpty && $0.resume != nil, ordering: .relaxed) }
    }

    // MARK: - The end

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
