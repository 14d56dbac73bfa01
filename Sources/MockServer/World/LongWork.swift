import NIOPosix
import Synchronization

/// Runs slow work on separate threads, so that it delays neither connections nor timers.
final class LongWork: TaskExecutor {
    static let threads = LongWork(threads: 8)

    private static let lanes = (1...8).map { _ in LongWork(threads: 1) }
    private static let lanesTaken = Atomic(0)

    private let pool: NIOThreadPool

    private init(threads: Int) {
        pool = NIOThreadPool(numberOfThreads: threads)
        pool.start()
    }

    /// Returns a single thread for the requests of a large world. Its actor handles one request at a time, and several
    /// threads that contend for it would cost more than most requests.
    static func nextLane() -> LongWork { lanes[lanesTaken.add(1, ordering: .relaxed).oldValue % lanes.count] }

    func enqueue(_ job: consuming ExecutorJob) {
        let job = UnownedJob(job)
        begin { job.runSynchronously(on: self.asUnownedTaskExecutor()) }
    }

    /// Starts `work` on one of these threads, and does not wait for it.
    func begin(_ work: @escaping @Sendable () -> Void) { pool.submit { _ in work() } }

    static func run<Value: Sendable>(
        on threads: LongWork = threads, _ work: @Sendable () async -> Value
    ) async -> Value {
        await withTaskExecutorPreference(threads, operation: work)
    }
}
