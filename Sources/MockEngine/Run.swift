package import CivilTime

/// How an attempt, or a whole run, ended.
package enum Outcome: Int64 {
    case success = 1
    case failure = 2
}

/// A run that is due or in progress. It joins the engine's row in `schedules` with the API's data about the job.
package struct Run<Job> {
    package let jobID: Int64
    package let dueAt: Instant
    /// The scheduled time of the run, which its retries share.
    package var runAt: Instant
    /// The instant of this attempt.
    package var attemptAt: Instant
    /// The number of attempts before this one.
    package var attempt: Int64
    /// Whether an attempt has been made, in which case the run is already counted against the quota.
    package let hasBegun: Bool
    /// Whether the server stopped during this attempt, which must therefore be made again.
    let wasBrokenOff: Bool
    /// The number of this run among the job's runs. Retries have the same number.
    package let version: Int64
    package let lastRun: Instant?
    package let lastOutcome: Outcome?
    /// The outcome of a delayed attempt, which takes effect at `dueAt`.
    package let pending: Outcome?
    package var fault: AppliedFault<RunFault>?
    /// Whether it was started by hand. Such a run is never retried.
    package internal(set) var isManual = false
    package var job: Job

    package init(_ row: Row, job: Job) {
        let row = row.named(RunColumn.self)
        jobID = row[.jobID]
        let lastAttempt = row[.attemptAt] as Instant?
        let due = row[.dueAt] as Instant? ?? lastAttempt ?? .epoch
        dueAt = due
        runAt = row[.runAt] as Instant? ?? due
        attemptAt = lastAttempt ?? due
        attempt = row[.attempt]
        hasBegun = attempt > 0 || lastAttempt != nil
        wasBrokenOff = lastAttempt == due
        version = row[.version]
        lastRun = row[.lastRun]
        lastOutcome = (row[.lastState] as Int64?).flatMap(Outcome.init(rawValue:))
        pending = (row[.pendingState] as Int64?).flatMap(Outcome.init(rawValue:))
        self.job = job
    }
}

/// The columns of `schedules` that a `Run` reads.
enum RunColumn: Int, SelectedColumn {
    case jobID, dueAt, runAt, attemptAt, attempt, version, lastRun, lastState, pendingState

    static let count = allCases.count
}
