import CivilTime
import Scheduler0API

/// Deactivates the jobs that have no further run. A recurring job stays active until its endDate, so that an update
/// can still extend it. Documented: product decisions, Time.
struct JobEnds {
    let api: Scheduler0
    let db: Database

    /// The name of the timer that deactivates a job at its endDate.
    static let timer = "job-end"

    private var timers: Timers { Timers(engine: api.engine, db: db) }

    /// Returns whether the job is inactive now.
    @discardableResult
    func end(job id: Int64, recursUntil end: Instant?) throws -> Bool {
        if let end, end > api.engine.clock.now {
            try timers.set(Self.timer, subject: id, at: end)
            return false
        }
        try db.run("UPDATE jobs SET status = 'inactive' WHERE id = ?", [id])
        return true
    }

    func isAwaited(of job: Int64) throws -> Bool { try timers.isSet(Self.timer, subject: job) }

    func cancel(job: Int64) throws { try timers.clear(Self.timer, subject: job) }

    func ring(job id: Int64) throws {
        try cancel(job: id)
        guard let job = try StoredJob.find(id, in: db), job.status == .active else { return }
        try Planner(api: api, db: db).plan(job: id)
    }
}
