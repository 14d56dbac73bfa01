import CivilTime
import Scheduler0API
import Scheduler0Client
import Synchronization
import WireJSON

/// Keeps the run's jobs from ending a real node that has been restarted. Observed: observed 8 (C2).
///
/// A single node numbers its tasks and its queue rows. Creating task n queues the jobs of row n again, and a job that
/// is being called then can end the node. The *lead* is the highest row's ID minus the newest task's. At 0 or below
/// nothing happens. A batch of inactive jobs lowers it by one, but only in the patched server. None of these requests is part of the report.
final class QueueLead {
    static let possibleCause =
        "a possible cause: a node that has been restarted ends if jobs are created while it calls a one-time job "
        + "(see docs/reference/conformance.md)"
    private static let maximum: Int64 = 200
    private static let idleSeconds = NodeActivity.idleAge.milliseconds / 1_000

    private typealias Row = (id: Int64, date: Instant?)

    private let test: TestContext
    private var job: JobCreate?
    private var hasFailed = false
    /// Whether an inactive job gets a row too, and so does not lower the lead. It is nil until `lower` has looked.
    /// Observed: observed 15.
    private(set) var isIncurable: Bool?

    init(_ test: TestContext) { self.test = test.unrecorded }

    /// Brings the lead to 0, if it can be measured. It throws if another client creates jobs meanwhile.
    func catchUp() async throws(CouldNotRun) {
        guard let (newest, task) = await measure() else { return }
        var lead = newest.id - task.id + (isIncurable == true ? 1 : 0)
        guard lead > 0 else { return }
        let age = newest.date.flatMap { date in task.dateCreated?.instant.map { ($0 - date).milliseconds / 1_000 } }
        let seconds = Self.idleSeconds - min(max(age ?? 0, 0), Self.idleSeconds)
        let state = "the node's job queue is \(lead) ahead of its tasks, as after a restart"
        if isIncurable == true {
            let reason = "\(state), and inactive jobs do not lower that on this server, so this run could end the node"
            guard !test.options.mayHarm else { return warn(reason) }
            throw CouldNotRun("\(reason). Pass --no-jobs, or use a node that has never been restarted")
        }
        if seconds > 0 { test.options.inform("\(state); waiting \(seconds) s, until no job of it should be running") }
        let end = ContinuousClock.now + .seconds(seconds)
        while lead > 0, !Task.isCancelled {
            if let row = try? await newestRow(), row.id > newest.id {
                let reason = "\(state), and another client is creating jobs, so this run could end the node"
                guard !test.options.mayHarm else { return warn(reason) }
                let accounts = (test.callers.accounts?.made ?? []).map { String($0) }.joined(separator: ", ")
                let made = accounts.isEmpty ? "" : ", and made the accounts \(accounts)"
                throw CouldNotRun("\(reason). The run has already lowered that number\(made). \(QuietWait.remedy)")
            }
            if .now < end {
                try? await Task.sleep(until: min(end, .now + .seconds(2)))
            } else if lead <= Self.maximum, let task = await lower() {
                lead = min(lead - 1, newest.id - task.id)
            } else if !Task.isCancelled {
                return warn("\(state), and the run could not catch up, so its jobs can end the node")
            }
        }
    }

    /// Returns the newest row, and the task of an inactive job that is created after it was read.
    private func measure() async -> (Row, AsyncTask)? {
        guard let admin = test.callers.admin, test.recorder.state.withLock({ $0.withheld.isEmpty }) else { return nil }
        do {
            guard try await Self.twice({ try await admin.listNodes() }).count == 1, let newest = try await newestRow()
            else { return nil }
            if let task = await lower() { return (newest, task) }
        } catch let error as Scheduler0Error where [403, 404].contains(error.status) {
            return nil
        } catch {
            // The warning follows.
        }
        if !Task.isCancelled { warn("the lead of the job queue could not be measured, so a restarted node can end") }
        return nil
    }

    /// Creates one inactive job, and returns its task. It returns nil if that fails, and for the mock.
    @discardableResult
    func lower() async -> AsyncTask? {
        guard !hasFailed, isIncurable != true, !test.permissions.isMock, test.options.guardsRestartedNode else {
            return nil
        }
        let before = isIncurable == nil ? await highestRow() : nil
        let task = try? await Self.twice {
            var job = if let job { job } else { try await JobFixture(test).job() }
            job.status = .inactive
            self.job = job
            return try await test.finishedTask(test.submit([job], by: test.client), by: test.client)
        }
        hasFailed = task == nil
        if let before, !hasFailed { isIncurable = await hasGainedOneRow(since: before) }
        return task
    }

    /// Another client's rows would keep coming.
    private func hasGainedOneRow(since before: Int64) async -> Bool {
        guard await highestRow() == before + 1 else { return false }
        try? await Task.sleep(for: .seconds(1))
        return await highestRow() == before + 1
    }

    private func highestRow() async -> Int64? { try? await newestRow()?.id ?? 0 }

    /// Returns nil if the queue has no row, and throws if the rows cannot be read.
    private func newestRow() async throws -> Row? {
        let dump = try await Self.twice { try await test.callers.admin?.dumpJobQueues() ?? .null }
        let rows = try test.require(dump.isNull ? [] : dump.arrayValue, "a list").map { row in
            (id: try test.require(row["id"]?.intValue, "an id"), date: row["dateCreated"]?.instant)
        }
        return rows.max { $0.id < $1.id }
    }

    private static func twice<Value>(_ work: () async throws -> Value) async throws -> Value {
        do { return try await work() } catch { return try await work() }
    }

    private func warn(_ text: String) { test.recorder.warn(text, test.options) }
}

extension Session {
    /// Without `--test-cluster`, a run creates no job on a node that would need the wait and the cure.
    var curesRestartedNode: Bool {
        options.guardsRestartedNode && recorder.permissions.isForTesting && !recorder.permissions.isMock
    }

    /// Call this before the first request that creates a job.
    func catchUpWithQueue(_ callers: Callers) async throws(CouldNotRun) {
        guard curesRestartedNode else { return }
        try await runScenario("setup", callers) { test -> Result<Void, CouldNotRun> in
            do throws(CouldNotRun) { return .success(try await QueueLead(test).catchUp()) } catch {
                return .failure(error)
            }
        }.get()
    }
}
