import CivilTime
import Scheduler0API

/// Reports the requests that crash the real server, at once or at its next start. No profile imitates that.
///
/// The real server queues no job whose endDate has passed, so such a job is harmless.
/// Observed: observed 7 (J1), observed 8 (C1, C3).
struct CrashWarnings {
    let api: Scheduler0
    let db: Database

    private var standing: StandingWarnings { StandingWarnings(api: api, db: db) }

    /// Feature 3 activates and queues all jobs of the account.
    func report(featureThreeFor jobs: [StoredJob]) throws {
        for job in jobs where !hasEnded(job) {
            try report(activationOf: job, as: job)
            // After a fatal report the real server crashes at once, so no change is in time any more.
            guard let fatal = api.quirkState.fatalReports[job.id] else { continue }
            api.quirkState.warnedJobs[.reportsCrashServer]?[job.id] = .init(sentence: fatal.sentence, deadline: .epoch)
        }
        let runs = RunWarnings(api: api, db: db)
        let running = try jobs.filter { try !hasEnded($0) && runs.runInProgress(of: $0.id) != nil }
        guard let job = running.first(where: \.spec.isEmpty) ?? running.first else { return }
        let effect = job.spec.isEmpty ? "then crashes" : "its next two runs can share one lastExecutionDateTime"
        api.meets(
            .runningJobsAreRequeued,
            "job \(job.id) is being called or retried, so the real server calls it twice, and \(effect)")
    }

    func report(activationOf old: StoredJob, as new: StoredJob) throws {
        guard !hasEnded(new) else { return }
        if let fatal = api.quirkState.fatalReports[new.id] { standing.give(.reportsCrashServer, fatal, of: new.id) }
        guard new.spec.isEmpty, try !Planner(api: api, db: db).isLocal(executor: new.executorID)
        else { return }
        let crash = "the real server crashes at every start once the finished one-time job \(old.id) is active again"
        if old.lastRun != nil {
            api.meets(.finishedJobsCrashServer, crash)
        } else if try wasLoadedAsFinished(old) {
            api.meets(.finishedJobsCrashServer, "\(crash); it counts as finished, since it is inactive and has started")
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
    func report(_ report: LocalExecutionReport, of job: StoredJob, from executor: Int64) throws {
        guard !hasEnded(job) else { return }
        let isActive = job.status == .active || api.quirkState.reportedJobs.contains(job.id)
        if isActive, job.spec.isEmpty { api.quirkState.reportedJobs.insert(job.id) }
        guard report.executionVersion > 0, let cause = fatalPart(of: report, job) else { return }
        let sentence = "the real server crashes at every later start, because job \(job.id) is reported with \(cause)"
        let fatal = try api.quirkState.fatalReports[job.id] ?? warning(sentence, toWorker: executor)
        api.quirkState.fatalReports[job.id] = fatal
        if isActive { standing.give(.reportsCrashServer, fatal, of: job.id) }
    }

    /// A worker has a minute to delete or pause the job. A clock that outruns the worker does not shorten that time.
    private func warning(_ sentence: String, toWorker executor: Int64) throws -> StandingWarnings.Warning {
        let clock = api.engine.clock
        let rate = if case .ticking(_, _, let rate) = clock.mode { rate } else { Int64(1) }
        // An advance goes on as soon as it has the report. The worker's next pull may be on its way already.
        let pullLimit = api.engine.advance == nil ? nil : (executor, try Leases.pulls(of: executor, db) + 2)
        return .init(sentence: sentence, deadline: clock.now + .minutes(rate) + .milliseconds(1), pullLimit: pullLimit)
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
