import CivilTime
import Scheduler0API

/// Stores the results of runs in the execution log, the quota and the job.
extension JobRuns {
    func beganByHand(_ run: Run<Job>) throws { try ManualRuns(api: api, db: db).begin(run) }

    func ended(_ run: Run<Job>, _ outcome: Outcome, next: Instant?) throws {
        if run.isManual { try ManualRuns(api: api, db: db).end(run, outcome) }
        var isFirstAttempt = run.attempt == 0
        if rules.retriesAttempts, !run.isManual {
            let retries = Retries(run, retryMax: run.job.retryMax, stored: attempts.current(run))
            // The real server logs one failure for all calls of an attempt.
            guard outcome == .success || retries.endsAttempt else { return }
            isFirstAttempt = retries.earlierAttempts == 0
        }
        // The log shows no next run for a paused job, even if the real server would leave the job in the queue.
        let isPaused = run.isManual && !run.job.isActive
        try ExecutionLog(engine: api.engine, db: db).attempted(
            run, outcome, next: isPaused ? nil : next,
            at: rules.logsStartDate ? api.engine.clock.now : run.attemptAt)
        if rules.chargesAfterAttempt, isFirstAttempt || api.quirks.contains(.attemptsArePaid) { try charge(run) }
    }

    /// Observed: observed 7 (J7).
    private func charge(_ run: Run<Job>) throws {
        guard !run.isManual, run.job.executorType != .local else { return }
        if try ledger.take(account: run.job.accountID) { return }
        api.meets(.quotaCheckedAfterAttempt)
        dropped.insert(run.jobID)
    }

    /// A local executor's runs are logged with its reports.
    func planned(_ next: Instant, after run: Run<Job>) throws {
        guard run.job.executorType != .local else { return }
        if let end = run.job.end, next > end { api.meets(.runsAfterEndDate) }
        let needsTexts = rules.logsOffsets && (run.job.timezone != "UTC" || run.runAt == run.job.start)
        try ExecutionLog(engine: api.engine, db: db).scheduled(
            job: run.jobID, project: run.job.projectID, account: run.job.accountID, due: next, previous: run.runAt,
            version: run.version + 1, at: api.engine.clock.now, writtenAs: needsTexts ? job(of: run) : nil)
        // The job was paused or deleted during an attempt that ignores changes.
        if !run.job.isActive { try Planner(api: api, db: db).unplan(job: run.jobID) }
    }

    /// Observed: observed 7 (J6, J14, J17).
    func retire(_ run: Run<Job>) throws {
        if run.job.executorType == .local {
            // A one-time job stays active, and so can be pulled, until its run is reported.
            if run.job.spec.isEmpty || api.meets(.reportedJobsStayActive) { return }
        } else if run.job.isActive, !rules.runsAfterEnd {
            try reportRunAfterEnd(run)
        }
        let isRewritten = rules.rewritesFinishedJob && attempts.current(run) != nil && !dropped.contains(run.jobID)
        if isRewritten { try attempts.restoreJob(of: run) }
        guard run.job.isActive || isRewritten else { return }
        try JobEnds(api: api, db: db).end(job: run.jobID, recursUntil: run.job.spec.isEmpty ? nil : run.job.end)
        guard api.meets(.finishingSetsDateModified) else { return }
        try db.run(
            "UPDATE jobs SET date_modified = ? WHERE id = ? AND date_modified IS NULL",
            [api.engine.clock.now, run.jobID])
    }

    private func reportRunAfterEnd(_ run: Run<Job>) throws {
        let late = timetable(of: run.job).following(
            run.runAt, now: api.engine.clock.latest, RunRules(runsAfterEnd: true))
        // An attempt that lasts beyond the end is the last, whatever was predicted when the job was written.
        guard let late else { return try StandingWarnings(api: api, db: db).withdraw(.runsAfterEndDate, of: run.jobID) }
        if try !isOfContractSuite(run) { try RunWarnings(api: api, db: db).report(runOf: run.jobID, afterEndAt: late) }
    }

    /// The suite's jobs meet differences on purpose, and get no warning.
    static let suitesAuthor = "contract suite "

    func isOfContractSuite(_ run: Run<Job>) throws -> Bool {
        let pattern = "\(Self.suitesAuthor)*"
        return try db.count("SELECT COUNT(*) FROM jobs WHERE id = ? AND created_by GLOB ?", [run.jobID, pattern]) > 0
    }

    func finished(_ run: Run<Job>) throws {
        // A run whose result is lost never reaches `ended`.
        if rules.chargesAfterAttempt, run.fault?.effect == .unrecorded { try charge(run) }
        try attempts.forget(run)
    }

    func close() throws { try ledger.settle() }
}
