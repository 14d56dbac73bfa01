import NIOCore
import NIOPosix
import Synchronization

/// A thread that one move of a clock has to itself.
///
/// It is an event loop, so it also carries the connection to a test package, and an advance gets from one webhook to
/// the next without waking another thread of the server.
final class MoveThread: Sendable {
    /// A server reads this when it starts, because an event loop cannot be made once descriptors have run out.
    static let all = MultiThreadedEventLoopGroup(numberOfThreads: 4).makeIterator().map(MoveThread.init)

    /// The one on which the caller runs.
    static var current: MoveThread? { all.first { $0.eventLoop.inEventLoop } }

    let eventLoop: any EventLoop
    let executor: LoopExecutor
    private let isTaken = Atomic(false)

    private init(_ eventLoop: any EventLoop) {
        self.eventLoop = eventLoop
        executor = LoopExecutor(eventLoop)
    }

    /// Runs `move` in a new task. If all these threads are taken, it uses those of `LongWork`.
    static func run<Value: Sendable>(_ move: @escaping @Sendable () async -> Value) async -> Value {
        let thread = all.first { !$0.isTaken.exchange(true, ordering: .acquiring) }
        defer { thread?.isTaken.store(false, ordering: .releasing) }
        let executor: any TaskExecutor = thread?.executor ?? LongWork.threads
        return await Task(executorPreference: executor) { await move() }.value
    }

    /// Lets other tasks use the caller's actor. A task that yields inside an actor comes back on any thread.
    static func yield() async { await Task.yield() }
}
