import CivilTime
import Scheduler0API

/// Finds a job's next runs, or the reason why it has none.
struct JobOutlook {
    let job: StoredJob
    let api: Scheduler0
    let db: Database

    private static let awaitsReport = "awaits_report"

    /// Why the job will not run, or nil if it will.
    func reason() throws -> String? {
        let schedule = try Schedules(engine: api.engine, db: db, source: JobRuns.number).find(job: job.id)
        if schedule?.hasBegun == true, job.status == .active { return nil }
        if api.mustHold(job) { return "inactive" }
        let planner = Planner(api: api, db: db)
        let rules = RunRules(api)
        if planner.possibleRun(of: job) == nil, !(rules.runsAfterEnd && schedule?.dueAt != nil) {
            if job.spec.isEmpty, job.lastRun != nil {
                return try awaitsLateReport(schedule) ? Self.awaitsReport : "completed"
            }
            return planner.timetable(of: job).isImpossible ? "impossible" : "ended"
        }
        if !rules.chargesAfterAttempt, try Quota(api: api, db: db).remaining(account: job.accountID) == 0 {
            return "quota"
        }
        if try QuotaStops(api: api, db: db).contains(job: job.id) { return "quota" }
        if job.status == .inactive { return "inactive" }
        // A local executor's one-time job is unplanned between its time and its report.
        let isHandedOver = try schedule?.dueAt == nil && job.spec.isEmpty && planner.isLocal(executor: job.executorID)
        if isHandedOver { return Self.awaitsReport }
        if let executor = job.executorID, try isWithoutLease(executor) { return "no_lease" }
        guard schedule?.dueAt == nil else { return nil }
        // A recurring job that is active and has dates left is unplanned only if it left the queue while it was paused.
        return Quirk.idleJobsStayIdle.name
    }

    /// A one-time job whose run has failed for want of a lease stays in the pull until it is reported.
    private func awaitsLateReport(_ schedule: Schedules.Entry?) throws -> Bool {
        guard job.status == .active, schedule?.lastOutcome == .failure,
            job.endDate ?? WorldClock.end >= api.engine.clock.now,
            try Planner(api: api, db: db).isLocal(executor: job.executorID)
        else { return false }
        let reports = "SELECT COUNT(*) FROM executions WHERE account_id = ? AND job_id = ? AND unique_id IS NOT NULL"
        return try db.count(reports, [job.accountID, job.id]) == 0
    }

    private func isWithoutLease(_ executor: Int64) throws -> Bool {
        let isLocal = try db.count("SELECT COUNT(*) FROM executors WHERE id = ? AND type = 'local'", [executor]) > 0
        return try isLocal && !Leases.isHeld(executor: executor, at: api.engine.clock.now, db)
    }

    func instants(count: Int) throws -> [Instant] {
        let source = JobRuns(api: api, db: db)
        let planned = try Schedules(engine: api.engine, db: db, source: JobRuns.number).find(job: job.id)
        guard let run = planned?.runAt, let running = try source.find(job.id)?.job else { return [] }
        // A retry, or a run that is late, is due after its scheduled time.
        var instants = [planned?.dueAt ?? run]
        while instants.count < count, let next = source.following(run, of: running, now: instants[instants.count - 1]) {
            instants.append(next)
        }
        return instants
    }
}
