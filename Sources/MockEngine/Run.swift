package import CivilTime

/// How an attempt, or a whole run, ended.
package enum Outcome: Int64 {
    case success = 1
    case failure = 2
}

/// A run that is due or under way: what the engine knows of it, and what its API knows of the job.
package struct Run<Job> {
    package let jobID: Int64
    package let dueAt: Instant
    /// The instant the run is for; retries keep it.
    package var runAt: Instant
    /// The instant of this attempt.
    package var attemptAt: Instant
    /// Attempts made before this one.
    package var attempt: Int64
    /// Whether an attempt was made before: the run is paid for.
    package let hasBegun: Bool
    /// Whether the attempt was under way when the server stopped: it is made again.
    let wasBrokenOff: Bool
    /// Counts the runs of the job; retries share one.
    package let version: Int64
    package let lastRun: Instant?
    package let lastOutcome: Outcome?
    /// The outcome this attempt waits for.
    package let pending: Outcome?
    /// What goes wrong with it.
    package var fault: MetFault<RunFault>?
    /// Whether it was started by hand. Such a run is never retried.
    package internal(set) var isManual = false
    package let job: Job

    /// What a query selects first, before the columns of its own.
    package static var columns: String {
        "job_id, due_at, run_at, attempt_at, attempt, version, last_run, last_state, pending_state"
    }
    package static var columnCount: Int { 9 }

    package init(_ row: Row, job: Job) {
        jobID = row[0]
        let lastAttempt = row[3] as Instant?
        let due = row[1] as Instant? ?? lastAttempt ?? .epoch
        dueAt = due
        runAt = row[2] as Instant? ?? due
        attemptAt = lastAttempt ?? due
        attempt = row[4]
        hasBegun = attempt > 0 || lastAttempt != nil
        wasBrokenOff = lastAttempt == due
        version = row[5]
        lastRun = row[6]
        lastOutcome = (row[7] as Int64?).flatMap(Outcome.init(rawValue:))
        pending = (row[8] as Int64?).flatMap(Outcome.init(rawValue:))
        self.job = job
    }
}
