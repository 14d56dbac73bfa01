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
        if spec.isImpossible { return api.warn(.endlessCronSearch, "spec `\(spec)` never matches: \(stall)") }
        if let run = spec.firstUnreachableRun(during: start...end, in: zone) {
            let gap = "spec `\(spec)` has no match for over five years before \(local(run))"
            api.warn(.endlessCronSearch, "\(gap): \(stall)")
            if run <= timetable.end ?? run {
                _ = api.isOnElseReport(.cronSearchFiveYears, "\(gap): the real server never finds that run")
            }
        }
        if let run = spec.firstRepeatedRun(during: start...end, in: zone) {
            let message = "the real server also runs `\(spec)` at \(local(run)), after the clocks go back in \(zone)"
            _ = api.isOnElseReport(.repeatedHourRunsTwice, message)
        }
        if let change = spec.firstUnusualClockChange(during: start...end, in: zone) {
            api.warn(
                .unusualClockChanges,
                "the real server may lose or add runs when the clocks change in \(zone), next at \(local(change))")
        }
    }

    /// Brings the warning about a job's end up to date after an update.
    func report(endOf job: StoredJob, formerly old: StoredJob, isResumed: Bool, _ db: Database) throws {
        let isMoved = (job.endDate, job.timezone) != (old.endDate, old.timezone)
        guard isMoved || isResumed else { return }
        let standing = StandingWarnings(api: api)
        let planner = Planner(api: api, db: db)
        // A job that has ended, or has no further run, keeps the run that the real server has queued.
        if isMoved, old.endDate.map({ $0 > api.engine.clock.now }) ?? true, planner.possibleRun(of: job) != nil {
            standing.withdraw(.runsAfterEndDate, of: job.id)
        }
        // A job that has missed a run while it was paused has left that queue.
        let hasHadLastRun = job.lastRun.map { planner.timetable(of: job).following($0, now: $0) == nil } ?? false
        if isResumed, hasHadLastRun || !api.differences.hasNoted(.idleJobsStayIdle) {
            standing.resume(.runsAfterEndDate, of: job.id)
        }
        try report(endOf: job, db)
    }

    /// Reports an endDate that a request has put between two runs. Observed: observed 7 (J2).
    func report(endOf job: StoredJob, _ db: Database) throws {
        let now = api.engine.clock.now
        // An end beyond the horizon stands for "never". The other quirks change the runs, and have their own warning.
        guard job.status == .active, let end = job.endDate, end > now, end < now + Self.horizon,
            !api.quirks.contains(.runsAfterEndDate),
            ![.zuluDatesAreLocal, .cronSecondsFirst, .idleJobsStayIdle].contains(where: api.differences.hasNoted)
        else { return }
        if job.createdBy.hasPrefix(JobRuns.suitesAuthor) { return }
        let planner = Planner(api: api, db: db)
        guard let first = planner.firstRunOnRealServer(of: job)?.1 ?? planner.possibleRun(of: job), first < end,
            let late = planner.timetable(of: job).runAfterEnd(from: first),
            try !planner.isLocal(executor: job.executorID)
        else { return }
        RunWarnings(api: api, db: db).report(runOf: job.id, afterEndAt: late)
    }
}
