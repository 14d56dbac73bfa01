import ContractReport
import HTTPSyntax
import Scheduler0API
import Scheduler0Client
import Synchronization

#if canImport(FoundationEssentials)
    import FoundationEssentials
#else
    import Foundation
#endif

extension TestContext {
    /// The run's timeout, for messages.
    var timeoutText: String { "\(options.timeout / .seconds(1)) s".replacing(".0 ", with: " ") }

    /// Repeats `read` until its result is complete or the deadline has passed, and returns the last result.
    ///
    /// - Parameter deadline: By default the run's timeout from now.
    func poll<Value>(
        deadline: ContinuousClock.Instant? = nil, _ read: () async throws -> Value, until isComplete: (Value) -> Bool
    ) async throws -> Value {
        let deadline = deadline ?? .now + options.timeout
        while true {
            let isLast = ContinuousClock.now >= deadline
            let value = try await read()
            if isLast || isComplete(value) { return value }
            try await Task.sleep(for: .milliseconds(400))
        }
    }

    /// Tries a comparison of two reads up to five times, because a job of the account may run between them.
    func despiteOtherRuns(_ compare: () async throws -> Void) async throws {
        for _ in 1..<5 {
            do { return try await compare() } catch is Mismatch { continue }
        }
        try await compare()
    }

    // MARK: - Async tasks

    /// Creates jobs and waits for their async task.
    func made(by client: Scheduler0, _ jobs: [JobCreate]) async throws -> [Job] {
        try await self.jobs(ofTask: submit(jobs, by: client), by: client)
    }

    func jobs(ofTask id: String, by client: Scheduler0) async throws -> [Job] {
        let task = try await finishedTask(id, by: client)
        guard let made = try? JSONDecoder().decode([Job].self, from: Data(task.output.utf8)) else {
            throw Mismatch(expected: "the jobs in the task's output", found: "\"\(task.output.prefix(200))\"")
        }
        return made
    }

    /// Posts jobs and returns their task's ID, from `Location` if the response body cannot be decoded.
    func submit(_ jobs: [JobCreate], by client: Scheduler0) async throws -> String {
        try requireTasks()
        do throws(Scheduler0Error) {
            return try await client.createJobs(jobs)
        } catch {
            let location = recorder.last?.exchange.responseHeaders["Location"]
            guard case .undecodable(status: 202, _, _) = error, let id = location?.split(separator: "/").last
            else { throw error }
            return String(id)
        }
    }

    /// Waits for a task, up to the run's timeout. After one has not ended, the checks that need another are skipped.
    @discardableResult
    func finishedTask(_ id: String, by client: Scheduler0) async throws -> AsyncTask {
        try requireTasks()
        do throws(Scheduler0Error) {
            return try await client.waitForTask(id, atMost: options.timeout, every: .milliseconds(50))
        } catch {
            guard case .timedOut = error else { throw error }
            recorder.state.withLock { state in
                state.hasStalledTask = true
                // The server holds back its response while the task runs, so that is not a second fault.
                state.seen.findings.removeAll { $0.operationID == "getAsyncTask" && $0.exchange?.status == nil }
            }
            throw recorder.obstruct(
                cause: "an async task does not end",
                "an async task has not ended within \(timeoutText), so the checks that need a task were skipped",
                advice: "find out why the server does not finish its tasks, or raise --timeout")
        }
    }

    /// Skips the current check if an earlier task has not ended.
    func requireTasks() throws {
        if recorder.state.withLock({ $0.hasStalledTask }) { throw skipped(because: SkipReason.stalledTask) }
    }

    /// Marks the current check as skipped, and returns the error with which to end it.
    func skipped(because reason: String) -> any Error {
        recorder.skipCheck(because: reason)
        return Stop()
    }
}
