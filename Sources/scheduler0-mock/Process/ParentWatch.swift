import Dispatch

#if canImport(Glibc)
    import Glibc
#else
    import Darwin
#endif

/// Stops this program, as SIGTERM does, when the process that started it has ended, however that ended.
///
/// The parent is asked after four times a second: what Linux can send at a parent's death comes already when the thread
/// ends that started this process.
enum ParentWatch {
    static func start(parent: pid_t) throws(CommandFailure) {
        guard getppid() == parent else {
            throw .cannotStart("--parent: process \(parent) is not the parent of this process, or has exited")
        }
        DispatchQueue.global(qos: .utility).async {
            while getppid() == parent { usleep(250_000) }
            // Again and again: one signal may come while nobody hears it yet.
            while true {
                kill(getpid(), SIGTERM)
                usleep(250_000)
            }
        }
    }
}
