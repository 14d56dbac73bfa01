import CivilTime
import Scheduler0API

/// Where a failed call stands among the real server's retries. An attempt calls a webhook retryMax + 1 times, 5 s
/// apart, and a recurring job has retryMax + 1 attempts, without a pause. Read in source: server-behaviour 6.4.
struct Retries {
    /// Read in source: server-behaviour 6.4 (`JobExecutionRetryDelay`).
    static let pause = Span.seconds(5)

    let endsAttempt: Bool
    let earlierAttempts: Int64
    private let attempts: Int64
    private let callsPerAttempt: Int64
    /// The job's own retryMax. That of an aggregated webhook applies only to the shared attempt.
    private let ownRetryMax: Int64

    /// Without a stored attempt, every attempt is taken to have the calls that `retryMax` allows.
    init(_ run: Run<JobRuns.Job>, retryMax: Int64, stored: Attempts.Entry?) {
        ownRetryMax = run.job.retryMax
        let calls = run.job.callsPerAttempt(retryMax: retryMax)
        callsPerAttempt = calls
        endsAttempt = stored.map { run.attempt == $0.lastCall } ?? (run.attempt + 1).isMultiple(of: calls)
        earlierAttempts = stored?.earlierAttempts ?? run.attempt / calls
        // No time passes between attempts, so without a limit they would block the world.
        attempts = run.job.spec.isEmpty ? 1 : min((stored == nil ? retryMax : ownRetryMax) + 1, 1000)
    }

    var hasAnotherAttempt: Bool { earlierAttempts + 1 < attempts }

    /// The time that the remaining attempts take if all their calls fail.
    var remainingTime: Span { Self.pause * ((attempts - earlierAttempts - 1) * (callsPerAttempt - 1)) }

    /// - Parameter hasEnded: Whether the job is past its end, after which no other attempt begins.
    func difference(hasEnded: Bool) -> String {
        guard callsPerAttempt > 1 else {
            return "the real server " + (attempts == 1 ? "does not retry a one-time job" : "retries without a pause")
        }
        let log = "the real server logs a failure only after \(callsPerAttempt) failed calls"
        guard attempts > 1, ownRetryMax > 0, !hasEnded else { return log }
        let calls = callsPerAttempt + ownRetryMax * (ownRetryMax + 1)
        return "\(log), and calls the executor up to \(calls) times, not \(callsPerAttempt)"
    }
}

extension JobRuns {
    /// A failed run is retried up to retryMax times, 5 s apart. A shared delivery uses the highest retryMax of its
    /// jobs. A local executor's runs are never retried here. Documented: product decisions, Retries.
    func pause(after run: Run<Job>, of runs: [Run<Job>]) throws -> Span? {
        guard run.job.executorType != .local else { return nil }
        let retryMax = runs.map(\.job.retryMax).max() ?? 0
        let real = Retries(run, retryMax: retryMax, stored: attempts.current(run))
        if rules.retriesAttempts {
            if retryMax > 0, run.attempt == 0, try !isOfContractSuite(run) {
                api.meets(.retriesOfRetries, real.difference(hasEnded: hasEnded(run.job)))
            }
            guard real.endsAttempt else { return Retries.pause }
            guard real.hasAnotherAttempt, !(rules.runsAfterEnd && hasEnded(run.job)) else { return nil }
            // The next attempt reads the job again.
            if !run.job.isActive { dropped.insert(run.jobID) }
            if try !chargeRetry(of: run) { noteUnpaidAttempt(of: run) }
            return .zero
        }
        let isRetried = run.attempt < retryMax
        let isPaid = try isRetried && chargeRetry(of: run)
        if failsOnlyInMock(run.job) { return isRetried ? Retries.pause : nil }
        if !isPaid, costsMoreOnRealServer(run, real) { noteUnpaidAttempt(of: run) }
        guard isRetried else { return nil }
        // Even the first retry differs, in its time or in what is logged.
        if run.attempt == 0, try !isOfContractSuite(run) {
            api.meets(.retriesOfRetries, real.difference(hasEnded: hasEnded(run.job)))
        }
        if !run.job.isActive, !real.endsAttempt { RunWarnings(api: api, db: db).reportRetries(of: run.jobID) }
        return Retries.pause
    }

    /// Whether the real server begins another attempt now, and skips no run for it that the mock pays for.
    private func costsMoreOnRealServer(_ run: Run<Job>, _ real: Retries) -> Bool {
        guard real.endsAttempt, real.hasAnotherAttempt, run.job.retryMax > 0, run.job.isActive, !hasEnded(run.job)
        else { return false }
        let now = api.engine.clock.now
        return following(run.runAt, of: run.job, now: now).map { $0 > now + real.remainingTime } ?? true
    }

    /// Returns whether retries count against the quota.
    private func chargeRetry(of run: Run<Job>) throws -> Bool {
        guard api.meets(.attemptsArePaid) else { return false }
        api.quirkState.fewerExecutions.addPaidRetry(account: run.job.accountID)
        if !rules.chargesAfterAttempt { _ = try ledger.take(account: run.job.accountID) }
        return true
    }

    private func noteUnpaidAttempt(of run: Run<Job>) {
        api.quirkState.fewerExecutions.add(1, account: run.job.accountID, because: .attemptsArePaid)
    }
}
