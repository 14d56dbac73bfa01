import CivilTime
import ContractReport
import Scheduler0API
import Scheduler0Client
import Synchronization
import WireJSON

/// Keeps the run's jobs from ending a real node that has been restarted. Observed: observed 8 (C2).
///
/// A single node numbers its tasks and its queue rows. Creating task n queues the jobs of row n again, and a job that
/// is being called then can end the node. The *lead* is the highest row's ID minus the newest task's. At 0 or below
/// nothing happens, and a batch of inactive jobs lowers it by one. None of these requests is part of the report.
final class QueueLead {
    static let possibleCause =
        "a possible cause: a node that has been restarted ends if jobs are created while it calls a one-time job "
        + "(see real-clusters.md)"
    private static let maximum: Int64 = 200
    /// The jobs of a queue row of this age are taken to be idle.
    private static let idleSeconds: Int64 = 60

    private let test: TestContext
    private var job: JobCreate?
    private var hasFailed = false

    init(_ test: TestContext) { self.test = test.unrecorded }

    /// Brings the lead to 0, if it can be measured. It throws if another client creates jobs meanwhile.
    func catchUp() async throws(CouldNotRun) {
        guard let admin = test.callers.admin, (try? await admin.listNodes())?.count == 1,
            let newest = await newestRow(), let task = await lower(), newest.id > task.id
        else { return }
        var lead = newest.id - task.id
        let age = newest.date.flatMap { date in task.dateCreated?.instant.map { ($0 - date).milliseconds / 1_000 } }
        let seconds = Self.idleSeconds - min(max(age ?? 0, 0), Self.idleSeconds)
        let state = "the node's job queue is \(lead) ahead of its tasks, as after a restart"
        if seconds > 0 { test.options.inform("\(state); waiting \(seconds) s, until no job of it should be running") }
        let end = ContinuousClock.now + .seconds(seconds)
        while lead > 0, !Task.isCancelled {
            if let row = await newestRow(), row.id > newest.id {
                let reason = "\(state), and another client is creating jobs, so this run could end the node"
                guard !test.options.mayHarm else { return warn(reason) }
                throw CouldNotRun(
                    "\(reason). Run it while nobody creates jobs, or with --may-harm (see real-clusters.md)")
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

    /// Creates one inactive job, and returns its task. It returns nil if that fails, and for the mock.
    @discardableResult
    func lower() async -> AsyncTask? {
        guard !hasFailed, !test.permissions.isMock, test.options.guardsRestartedNode else { return nil }
        do {
            var job = if let job { job } else { try await JobFixture(test).job() }
            job.status = .inactive
            self.job = job
            return try await test.finishedTask(test.submit([job], by: test.client), by: test.client)
        } catch {
            hasFailed = true
            return nil
        }
    }

    private func newestRow() async -> (id: Int64, date: Instant?)? {
        let rows = (try? await test.callers.admin?.dumpJobQueues())?.arrayValue ?? []
        return rows.compactMap { row in row["id"]?.intValue.map { (id: $0, date: row["dateCreated"]?.instant) } }
            .max { $0.id < $1.id }
    }

    private func warn(_ text: String) {
        test.options.inform("warning: \(text)")
        test.recorder.change { $0.notes.insert(text, at: 0) }
    }
}

extension Session {
    /// Call this before the first request that creates a job.
    func catchUpWithQueue(_ callers: Callers) async throws(CouldNotRun) {
        guard options.guardsRestartedNode, !recorder.permissions.isMock else { return }
        try await runScenario("setup", callers) { test -> Result<Void, CouldNotRun> in
            do throws(CouldNotRun) { return .success(try await QueueLead(test).catchUp()) } catch {
                return .failure(error)
            }
        }.get()
    }
}
