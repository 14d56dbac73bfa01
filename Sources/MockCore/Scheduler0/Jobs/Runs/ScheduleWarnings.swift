import CivilTime
import Cron
import Scheduler0API

/// Reports where the real server would run a schedule differently. Measured: observed 1 (M2, M4, M8), observed 8 (C4).
struct ScheduleWarnings {
    let api: Scheduler0

    /// Warnings look twelve years ahead, so that a calendar date has time to fall on every weekday.
    private static let horizon = Span.days(12 * 366)

    func report(_ timetable: Timetable, now: Instant) {
        let start = max(timetable.start ?? now, now)
        let end = min(timetable.end ?? start + Self.horizon, start + Self.horizon)
        guard let spec = timetable.spec, start <= end else { return }
        let zone = timetable.zone
        func local(_ instant: Instant) -> String { instant.rfc3339(offsetSeconds: zone.offsetSeconds(at: instant)) }
        let stall = "once the real server searches for the next run, the jobs of every account stop"
        if spec.isImpossible {
            api.meets(.endlessCronSearch, "spec `\(spec)` never matches: \(stall)")
            return
        }
        if let run = spec.firstUnreachableRun(during: start...end, in: zone) {
            let gap = "spec `\(spec)` has no match for over five years before \(local(run))"
            api.meets(.endlessCronSearch, "\(gap): \(stall)")
            if run <= timetable.end ?? run {
                api.meets(.cronSearchFiveYears, "\(gap): the real server never finds that run")
            }
        }
        if let run = spec.firstRepeatedRun(during: start...end, in: zone) {
            let message = "the real server also runs `\(spec)` at \(local(run)), after the clocks go back in \(zone)"
            api.meets(.repeatedHourRunsTwice, message)
        }
        if let change = spec.firstUnusualClockChange(during: start...end, in: zone) {
            api.meets(
                .unusualClockChanges,
                "the real server may lose or add runs when the clocks change in \(zone), next at \(local(change))")
        }
    }

    /// Judges the endDate of an active job that a request has created, resumed or given another end.
    /// Observed: observed 7 (J2).
    func report(endOf job: StoredJob, _ db: Database) throws {
        let planner = Planner(api: api, db: db)
        // A job without a further run keeps the one that the real server has queued, and so its warning.
        if job.endDate == nil || planner.possibleRun(of: job) != nil {
            try StandingWarnings(api: api, db: db).withdraw(.runsAfterEndDate, of: job.id)
        }
        // An end beyond the horizon stands for "never". The other quirks change the runs, and have their own warning.
        guard let end = job.endDate, end < api.engine.clock.now + Self.horizon,
            !job.createdBy.hasPrefix(JobRuns.suitesAuthor),
            let late = planner.lateRun(of: job), try !planner.isLocal(executor: job.executorID)
        else { return }
        try RunWarnings(api: api, db: db).report(runOf: job.id, afterEndAt: late)
    }
}
