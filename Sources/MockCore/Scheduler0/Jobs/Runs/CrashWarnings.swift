import CivilTime
import Scheduler0API

/// Reports the requests that crash the real server, at once or at its next start. No profile imitates that.
///
/// The real server queues no job whose endDate has passed, so such a job is harmless.
/// Observed: observed 7 (J1), observed 8 (C1, C3).
struct CrashWarnings {
    let api: Scheduler0
    let db: Database

    func report(changeOf old: StoredJob, to new: StoredJob, isPause: Bool) throws {
        if isPause { api.quirkState.reportedJobs.remove(old.id) }
        if old.status == .inactive, new.status == .active { try report(activationOf: old, as: new) }
    }

    /// Feature 3 activates and queues all jobs of the account.
    func report(featureThreeFor jobs: [StoredJob]) throws {
        for job in jobs { try report(activationOf: job, as: job) }
        let runs = RunWarnings(api: api, db: db)
        let running = try jobs.filter { try !hasEnded($0) && runs.runInProgress(of: $0.id) != nil }
        guard let job = running.first(where: \.spec.isEmpty) ?? running.first else { return }
        let effect = job.spec.isEmpty ? "then crashes" : "its next two runs can share one lastExecutionDateTime"
        api.warn(
            .runningJobsAreRequeued,
            "job \(job.id) is being called or retried, so the real server calls it twice, and \(effect)")
    }

    private func report(activationOf old: StoredJob, as new: StoredJob) throws {
        if !hasEnded(new) { StandingWarnings(api: api).resume(.reportsCrashServer, of: new.id) }
        guard new.spec.isEmpty, !hasEnded(new), try !Planner(api: api, db: db).isLocal(executor: new.executorID)
        else { return }
        let crash = "the real server crashes at every start once the finished one-time job \(old.id) is active again"
        if old.lastRun != nil {
            api.warn(.finishedJobsCrashServer, crash)
        } else if try wasLoadedAsFinished(old) {
            api.warn(.finishedJobsCrashServer, "\(crash); it counts as finished, since it is inactive and has started")
        }
    }

    /// The real server lists no last run, so a finished job of an export looks like one that was paused.
    private func wasLoadedAsFinished(_ job: StoredJob) throws -> Bool {
        guard job.status == .inactive, let start = job.startDate, start < max(api.engine.createdAt, job.dateCreated)
        else { return false }
        return try Schedules(engine: api.engine, db: db, source: JobRuns.number).find(job: job.id)?.runAt == nil
    }

    // MARK: A worker's reports

    /// Call this before the reported outcome changes the job.
    func report(_ report: LocalExecutionReport, of job: StoredJob) {
        guard !hasEnded(job) else { return }
        let isActive = job.status == .active || api.quirkState.reportedJobs.contains(job.id)
        if isActive, job.spec.isEmpty { api.quirkState.reportedJobs.insert(job.id) }
        guard report.executionVersion > 0, let cause = fatalPart(of: report, job) else { return }
        let sentence = "the real server crashes at every later start, because job \(job.id) is reported with \(cause)"
        if isActive { api.warn(.reportsCrashServer, sentence) }
        StandingWarnings(api: api).remember(.reportsCrashServer, of: job.id, sentence, isSuspended: !isActive)
    }

    private func fatalPart(of report: LocalExecutionReport, _ job: StoredJob) -> String? {
        if report.state == Outcome.failure.rawValue, job.retryMax > 0 {
            return report.hasValidNextTime
                ? nil : "an executionVersion and no nextExecutionTime, as a failure with retries left"
        }
        return job.spec.isEmpty && report.hasValidNextTime
            ? "an executionVersion and a nextExecutionTime, although it runs only once" : nil
    }

    private func hasEnded(_ job: StoredJob) -> Bool { job.endDate.map { $0 <= api.engine.clock.now } ?? false }
}
