import ContractReport
import Scheduler0API
import Scheduler0Client
import Synchronization
import WireJSON

extension TestContext {
    /// The run's timeout, for messages.
    var timeoutText: String { Self.text(options.timeout) }

    static func text(_ duration: Duration) -> String {
        "\(duration / .seconds(1)) s".replacing(".0 ", with: " ")
    }

    /// Whether a cache serves the reads, so that no wait would see a change.
    var isCached: Bool {
        recorder.state.withLock { state in
            if case .cached = state.seen.suspect?.fault { return true }
            return state.hiddenCache != nil
        }
    }

    /// The end of a wait for the effect of something that the server has already done.
    var shortDeadline: ContinuousClock.Instant { .now + min(options.timeout, .seconds(15)) }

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

    /// The runs in one state as the totals and the log count them, once the two agree or can lag no longer.
    func totalAndLog(of state: ExecutionState) async throws -> (total: Int64, logged: Int64) {
        var earlier = Int64.min
        return try await counter {
            let totals = try await client.getExecutionTotals()
            let total = state == .success ? totals.success : state == .failed ? totals.failed : totals.scheduled
            try expect(total >= earlier, "a total that never falls", found: "\(total) after \(earlier)")
            earlier = total
            return try await (total: total, logged: client.listExecutions(.init(limit: 1, state: state)).total)
        } until: {
            $0.total == $0.logged
        }
    }

    /// Tries a comparison of two reads up to five times, because a job of the account may run between them.
    func despiteOtherRuns(_ compare: () async throws -> Void) async throws {
        for _ in 1..<5 {
            do { return try await compare() } catch is Mismatch { continue }
        }
        try await compare()
    }

    /// Skips the current check, whose set-up has met a fault that another check reports. A more exact reason stays.
    func skippedForSetUp(_ error: any Error) -> any Error {
        let isExplained = recorder.state.withLock { $0.seen.skipReason != nil || $0.seen.missingScope != nil }
        return isExplained ? error : skipped(because: SkipReason.notAccepted)
    }

    /// Marks the current check as skipped, and returns the error with which to end it.
    func skipped(because reason: String) -> any Error {
        recorder.skipCheck(because: reason)
        return Stop()
    }
}
