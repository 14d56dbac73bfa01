import NIOCore

/// Runs tasks on the thread of an event loop.
///
/// A job that another job enqueues runs right after it. If it went to the end of the loop's queue, its request would
/// hold the world's actor without using it, and requests on other threads would wait.
final class LoopExecutor: TaskExecutor {
    /// After this many jobs in a row, other connections get their turn.
    private static let longestRun = 8

    private let eventLoop: any EventLoop
    /// Used only on the event loop; nil unless one of this executor's jobs is running.
    private nonisolated(unsafe) var following: [UnownedJob]?

    init(_ eventLoop: any EventLoop) { self.eventLoop = eventLoop }

    func enqueue(_ job: consuming ExecutorJob) {
        let job = UnownedJob(job)
        if eventLoop.inEventLoop, let count = following?.count, count < Self.longestRun {
            following?.append(job)
        } else {
            eventLoop.execute { self.run(job) }
        }
    }

    private func run(_ first: UnownedJob) {
        following = [first]
        var index = 0
        while let job = following?.dropFirst(index).first {
            job.runSynchronously(on: asUnownedTaskExecutor())
            index += 1
        }
        following = nil
    }
}
