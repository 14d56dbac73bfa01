import ContractReport
import HTTPSyntax
import Scheduler0API
import Scheduler0Client
import Synchronization
import WireJSON

#if canImport(FoundationEssentials)
    import FoundationEssentials
#else
    import Foundation
#endif

extension TestContext {
    /// The run's timeout, for messages.
    var timeoutText: String { Self.text(options.timeout) }

    private static func text(_ duration: Duration) -> String {
        "\(duration / .seconds(1)) s".replacing(".0 ", with: " ")
    }

    /// Whether a cache serves the reads, so that no wait would see a change.
    var isCached: Bool {
        recorder.state.withLock { state in
            if case .cached = state.seen.suspect?.fault { return true }
            return state.hiddenCache != nil
        }
    }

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

    /// Polls the execution log for rows that are `due` at a time, until the run's timeout after it.
    ///
    /// Once one wait has ended with no row at all, the later ones are short, and skip their checks if they get none either.
    func pollLog<Value>(
        due: ContinuousClock.Instant = .now, _ read: () async throws -> Value, isEmpty: (Value) -> Bool,
        until isComplete: (Value) -> Bool
    ) async throws -> Value {
        let hasStalled = recorder.state.withLock { $0.hasStalledLog }
        let value = try await poll(deadline: due + options.timeout, read) {
            isComplete($0) || isCached || hasStalled && isEmpty($0) && .now > due + .seconds(2)
        }
        guard isEmpty(value), !isCached else { return value }
        if hasStalled { throw skipped(because: SkipReason.stalledLog) }
        recorder.state.withLock { $0.hasStalledLog = true }
        return value
    }

    /// Waits until the log has `count` reported rows of a job, which it recognises by the start of their `uniqueId`.
    func reportedRows(of job: Int64, prefix: String, count: Int) async throws -> [Execution] {
        try await pollLog {
            let rows = try await client.listExecutions(.init(limit: 100, jobID: job)).items
            if let first = recorder.last?.json?["data"]?["executions"]?[0], first["uniqueId"] == nil {
                throw Mismatch(expected: "rows with a uniqueId", found: "none", about: .value("uniqueId"))
            }
            return rows.filter { $0.jobID == job && $0.uniqueID.hasPrefix(prefix) }
        } isEmpty: {
            $0.isEmpty
        } until: {
            $0.count >= count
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

    /// Waits for a task. After one has not ended, the checks that need another are skipped.
    @discardableResult
    func finishedTask(_ id: String, by client: Scheduler0) async throws -> AsyncTask {
        try requireTasks()
        // The server holds back its response while the task runs.
        var client = client
        client.timeout = options.taskTimeout
        do throws(Scheduler0Error) {
            return try await client.waitForTask(
                id, atMost: isCached ? .zero : options.taskTimeout, every: .milliseconds(50))
        } catch {
            guard case .timedOut = error, !isCached else { throw error }
            recorder.state.withLock { state in
                state.hasStalledTask = true
                state.report.outage = "an async task has not ended"
                // The missing response is not a second fault.
                state.seen.findings.removeAll { $0.operationID == "getAsyncTask" && $0.exchange?.status == nil }
            }
            throw recorder.obstruct(
                cause: "an async task does not end",
                "an async task has not ended within \(Self.text(options.taskTimeout)), so the checks that need a task were skipped",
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
