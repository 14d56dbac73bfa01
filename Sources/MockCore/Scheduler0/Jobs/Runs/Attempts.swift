import CivilTime
import Scheduler0API

/// The latest attempt of each run in progress. On the real server an attempt is up to retryMax + 1 calls, all made from
/// one copy of the job and its executor. The engine counts every call as an attempt.
/// Observed: observed 7 (J5, J6, J13).
///
/// An instance serves one batch of runs, and keeps the rows of that batch.
final class Attempts {
    struct Entry {
        /// The job as it was before the first call.
        let job: StoredJob
        let webhookURL: String
        let webhookMethod: String
        let webhookSecret: String?
        let earlierAttempts: Int64
        /// The `Run.attempt` of the last call that this attempt may make.
        let lastCall: Int64
        /// The first job of an aggregated webhook.
        let sharedWith: Int64?
    }

    private enum Column: Int, SelectedColumn {
        case webhookURL, webhookMethod, webhookSecret, earlierAttempts, lastCall, sharedWith
    }

    private static let jobColumns = StateTable.jobs.columns.map(\.column).filter { $0 != "id" }
    private static let jobList = jobColumns.joined(separator: ", ")
    private static let selection = """
        SELECT \(StoredJob.columns), \(Column.list) FROM attempts AS \(StoredJob.tables) WHERE id = ? AND run_time = ?
        """
    private static let insertion = """
        INSERT OR REPLACE INTO attempts (id, \(jobList), \(Column.list), run_time)
        SELECT jobs.id, \(jobColumns.map { "jobs.\($0)" }.joined(separator: ", ")),
            webhook_url, webhook_method, webhook_secret, ?, ?, NULL, ?
        FROM jobs JOIN executors ON executors.id = executor_id WHERE jobs.id = ?
        """

    private let db: Database
    private var entries: [Int64: Entry] = [:]

    init(db: Database) { self.db = db }

    func load(_ run: Run<JobRuns.Job>) throws {
        entries[run.jobID] = try db.first(Self.selection, [run.jobID, run.runAt]) { row in
            let own = row.named(Column.self, after: StoredJob.columnCount)
            return Entry(
                job: StoredJob(row), webhookURL: own[.webhookURL], webhookMethod: own[.webhookMethod],
                webhookSecret: own[.webhookSecret], earlierAttempts: own[.earlierAttempts], lastCall: own[.lastCall],
                sharedWith: own[.sharedWith])
        }
    }

    /// The attempt that the run's call belongs to, or nil if the call begins a new one.
    func current(_ run: Run<JobRuns.Job>) -> Entry? {
        guard !entries.isEmpty, !run.isManual, let entry = entries[run.jobID] else { return nil }
        return run.attempt <= entry.lastCall ? entry : nil
    }

    func begin(_ run: Run<JobRuns.Job>) throws {
        let calls = run.job.callsPerAttempt(retryMax: run.job.retryMax)
        // A run has calls but no row if it began under other quirks, or in an earlier release.
        var earlier = run.attempt / calls
        var firstCall = earlier * calls
        if let previous = entries[run.jobID] {
            earlier = previous.earlierAttempts + 1
            firstCall = run.attempt
        }
        try db.run(Self.insertion, [earlier, firstCall + calls - 1, run.runAt, run.jobID])
        try load(run)
    }

    /// Joins new attempts into one, which makes as many calls as the largest retryMax allows.
    func share(_ runs: [Run<JobRuns.Job>]) throws {
        let retryMax = runs.map(\.job.retryMax).max() ?? 0
        for run in runs where current(run)?.sharedWith == nil {
            try db.run(
                "UPDATE attempts SET last_call = ?, shared_with = ? WHERE id = ?",
                [run.attempt + retryMax, runs[0].jobID, run.jobID])
            try load(run)
        }
    }

    /// Undoes every change to the job since the attempt began, even its deletion.
    func restoreJob(of run: Run<JobRuns.Job>) throws {
        try db.run(
            "UPDATE jobs SET (\(Self.jobList)) = (SELECT \(Self.jobList) FROM attempts WHERE id = ?1) WHERE id = ?1",
            [run.jobID])
    }

    func forget(_ run: Run<JobRuns.Job>) throws {
        guard !entries.isEmpty, entries.removeValue(forKey: run.jobID) != nil else { return }
        try db.run("DELETE FROM attempts WHERE id = ?", [run.jobID])
    }
}
