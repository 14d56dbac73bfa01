import CivilTime
import Scheduler0API

/// Reports the changes that the real server loses or ignores because a run is in progress.
/// Observed: observed 7 (J5, J6, J9).
struct RunWarnings {
    let api: Scheduler0
    let db: Database

    /// Returns whether the mock makes that run too.
    @discardableResult
    func report(runOf job: Int64, afterEndAt run: Instant) throws -> Bool {
        let sentence = "the real server runs job \(job) once more after its endDate, at \(run)"
        let standing = StandingWarnings(api: api, db: db)
        if api.quirkState.warnedJobs[.runsAfterEndDate]?[job]?.deadline != run {
            try standing.withdraw(.runsAfterEndDate, of: job)
        }
        standing.give(.runsAfterEndDate, .init(sentence: sentence, deadline: run), of: job)
        return api.meets(.runsAfterEndDate)
    }

    func report(changeOf old: StoredJob, to new: StoredJob) throws {
        guard let run = try runInProgress(of: old.id) else { return try report(extensionOf: old, to: new) }
        let changesRequest = old.data != new.data || old.executorID != new.executorID || old.retryMax != new.retryMax
        let changesTimes = old.startDate != new.startDate || old.endDate != new.endDate || old.timezone != new.timezone
        if awaitsRetry(run), changesRequest || new.status == .inactive { reportRetries(of: old.id) }
        if isLastRun(spec: old.spec, end: old.endDate) {
            guard changesRequest || changesTimes else { return }
            api.meets(
                .finishedJobsAreRewritten, "the real server undoes this change when the last run of job \(old.id) ends")
        } else if changesTimes, new.status == .active {
            let times = [old, new].map {
                Planner(api: api, db: db).timetable(of: $0).following(run.runAt, now: api.engine.clock.now)
            }
            guard let stays = times[0], stays != times[1] else { return }
            api.meets(.plannedRunStays, "on the real server the next run stays at \(stays)")
        }
    }

    private func report(extensionOf old: StoredJob, to new: StoredJob) throws {
        guard !old.spec.isEmpty, let end = old.endDate, let last = old.lastRun, end <= last,
            new.endDate.map({ $0 > end }) ?? true,
            try !Planner(api: api, db: db).isLocal(executor: new.executorID)
        else { return }
        api.meets(
            .idleJobsStayIdle,
            "job \(old.id) left the real server's queue at its end, so an update does not make it run again")
    }

    func report(deletionOf job: Int64) throws {
        guard let run = try runInProgress(of: job) else { return }
        if awaitsRetry(run) { reportRetries(of: job) }
        guard isLastRun(spec: run.job.spec, end: run.job.end) else { return }
        api.meets(
            .finishedJobsAreRewritten,
            "the real server brings the deleted job \(job) back, inactive, when its last run ends")
    }

    func report(newURLOf executor: Int64) throws {
        for job in try schedules.retrying() {
            guard let run = try runInProgress(of: job), run.job.executorID == executor, awaitsRetry(run) else {
                continue
            }
            return reportRetries(of: job)
        }
    }

    func reportRetries(of job: Int64) {
        api.meets(.attemptsKeepTheirRequest, "the real server still retries job \(job), with its old body and URL")
    }

    private var schedules: Schedules { Schedules(engine: api.engine, db: db, source: JobRuns.number) }

    /// The job's run, if the real server would be calling it or waiting for its retry too.
    func runInProgress(of job: Int64) throws -> Run<JobRuns.Job>? {
        let source = JobRuns(api: api, db: db)
        guard try schedules.find(job: job)?.hasBegun == true, let run = try source.find(job) else { return nil }
        return run.job.executorType == .local || source.failsOnlyInMock(run.job) ? nil : run
    }

    private func awaitsRetry(_ run: Run<JobRuns.Job>) -> Bool {
        run.job.executorType == .webhookURL && run.pending == nil && run.dueAt > api.engine.clock.now
    }

    private func isLastRun(spec: String, end: Instant?) -> Bool {
        spec.isEmpty || end.map { $0 <= api.engine.clock.now } ?? false
    }
}
