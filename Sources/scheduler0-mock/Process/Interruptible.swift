import ContractReport
import Synchronization

#if canImport(Glibc)
    import Glibc
#else
    import Darwin
#endif

/// Runs checks that can be interrupted: a request to stop cancels them, and they clean up before they end. A second
/// request ends the program at once.
enum Interruptible {
    static func run<Value: Sendable>(
        _ work: @escaping @Sendable (@escaping @Sendable (Check) -> Void) async throws -> Value
    ) throws -> (report: Value, isInterrupted: Bool) {
        let progress = ProgressLine()
        defer { progress.end() }
        let task = Task { try await work { progress.show($0) } }
        let wasInterrupted = Atomic(false)
        StopRequest.handle { interrupt(task, $0) }
        defer { StopRequest.postpone() }
        let result = try waitFor { () async throws -> Value in
            defer { wasInterrupted.store(task.isCancelled, ordering: .relaxed) }
            do { return try await task.value } catch {
                guard task.isCancelled else { throw error }
                // The message lists what could not be cleaned up.
                if let message = (error as? CommandFailure)?.message {
                    Standard.error.write("scheduler0-mock: \(message)\n")
                }
                throw CommandFailure.exit(exitCode)
            }
        }
        return (result, wasInterrupted.load(ordering: .relaxed))
    }

    /// The exit code of a program that SIGINT has ended.
    static let exitCode: Int32 = 130

    private static func interrupt<Value>(_ task: Task<Value, any Error>, _ request: StopRequest) {
        if request.isInsistent { request.endAtOnce() }
        if task.isCancelled { return }
        task.cancel()
        Standard.error.write("scheduler0-mock: interrupted: removing test data (interrupt again to exit immediately)\n")
    }
}

/// Shows the progress of the checks on one line, if standard error is a terminal.
final class ProgressLine: Sendable {
    private let isShown = Standard.error.isTerminal
    private let counts = Mutex((done: 0, failed: 0))

    func show(_ check: Check) {
        guard isShown else { return }
        let (done, failed) = counts.withLock { counts in
            counts.done += 1
            if check.outcome == .failed { counts.failed += 1 }
            return counts
        }
        let failures = failed == 0 ? "" : ", \(failed) failed"
        let text = "\(done) checks\(failures)  \(check.fullName)".prefix(100)
        end()
        Standard.error.write(String(text))
    }

    /// Prints a message on a line of its own.
    static func print(_ message: String) {
        ProgressLine().end()
        Standard.error.write("scheduler0-mock: \(message)\n")
    }

    func end() {
        if isShown { Standard.error.write(Array("\r\u{1b}[2K".utf8)) }
    }
}
