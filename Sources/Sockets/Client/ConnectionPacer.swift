import NIOCore
import Synchronization

/// Spreads a burst of new connections to one server, so that they fit its listen backlog.
///
/// The kernel drops a connection attempt that overflows the backlog and repeats it a second later. A client cannot see
/// when the server accepts, so a connection holds a slot until its response arrives or ``holdLimit`` has passed.
final class ConnectionPacer: Sendable {
    /// The backlog of Python's `http.server`.
    private static let slots = 5
    /// This is short, so that requests that hang do not hold up the others.
    static let holdLimit = TimeAmount.milliseconds(10)

    private struct Queue {
        var active = 0
        var waiting = CircularBuffer<EventLoopPromise<Void>>()
    }

    private let queues = Mutex<[HTTPAddress.Server: Queue]>([:])

    /// Succeeds when the caller has a slot, which it must release exactly once.
    func acquire(_ server: HTTPAddress.Server, on eventLoop: any EventLoop) -> EventLoopFuture<Void> {
        queues.withLock { queues in
            if queues[server]?.active ?? 0 < Self.slots {
                queues[server, default: Queue()].active += 1
                return eventLoop.makeSucceededVoidFuture()
            }
            let promise = eventLoop.makePromise(of: Void.self)
            queues[server]?.waiting.append(promise)
            return promise.futureResult
        }
    }

    func release(_ server: HTTPAddress.Server) {
        let next = queues.withLock { queues -> EventLoopPromise<Void>? in
            if let next = queues[server]?.waiting.popFirst() { return next }
            queues[server]?.active -= 1
            if queues[server]?.active == 0 { queues[server] = nil }
            return nil
        }
        // The promise is not fulfilled inline, because a long queue of cancelled requests would recurse.
        if let next { next.futureResult.eventLoop.execute { next.succeed() } }
    }
}
