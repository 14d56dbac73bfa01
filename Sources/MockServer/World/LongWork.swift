import NIOPosix
import Synchronization

/// Threads for work that may take long: neither connections nor timers wait for it.
final class LongWork: TaskExecutor {
    static let threads = LongWork(threads: 8)

    private static let lanes = (1...8).map { _ in LongWork(threads: 1) }
    private static let lanesTaken = Atomic(0)

    private let pool: NIOThreadPool

    private init(threads: Int) {
        pool = NIOThreadPool(numberOfThreads: threads)
        pool.start()
    }

    /// One thread, for a world each of whose calls may take long. It takes one call at a time, and many threads that wait
    /// for their turn with it would cost more than most calls.
    static func nextLane() -> LongWork { lanes[lanesTaken.add(1, ordering: .relaxed).oldValue % lanes.count] }

    func enqueue(_ job: consuming ExecutorJob) {
        let job = UnownedJob(job)
        begin { job.runSynchronously(on: self.asUnownedTaskExecutor()) }
    }

    /// Has the work done there, and does not wait for it.
    func begin(_ work: @escaping @Sendable () -> Void) { pool.submit { _ in work() } }

    /// Does the work there.
    static func run<Value: Sendable>(
        on threads: LongWork = threads, _ work: @Sendable () async -> Value
    ) async -> Value {
        await withTaskExecutorPreference(threads, operation: work)
    }
}
