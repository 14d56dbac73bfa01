import CivilTime
import WireJSON

/// Executes the runs of one API.
/// It begins those that are due, creates their webhooks, stores their outcomes, and plans a retry or the next run.
struct Firing<Source: JobSource> {
    let engine: Engine
    let db: Database
    let source: Source

    private var schedules: Schedules { Schedules(engine: engine, db: db, source: Source.number) }

    // MARK: Beginning

    /// Fires a batch of the runs due at `instant` whose sequence number is below `sequence`, and returns its size.
    func fire(at instant: Instant, before sequence: Int64) throws -> Int {
        let runs = try source.due(at: instant, before: sequence, limit: 1000)
        var calls: [(shared: Int64?, runs: [Run<Source.Job>])] = []
        for var run in runs {
            guard try beginOrResume(&run) else { continue }
            run.attemptAt = instant
            switch try attempt(run) {
            case .ends where run.fault?.effect == .unrecorded: try finish(run, nil)
            case .ends(let outcome, let delay) where delay > .zero:
                try schedules.wait(job: run.jobID, attemptAt: instant, outcome: outcome, until: instant + delay)
            case .ends(let outcome, _): try end([run], outcome)
            case .reported(let outcome) where engine.advance?.waitsForWorkers == true: try finish(run, outcome)
            case .handedOver, .reported: try handOver(run)
            case .calls(let shared):
                if let index = calls.firstIndex(where: { shared != nil && $0.shared == shared }) {
                    calls[index].runs.append(run)
                } else {
                    calls.append((shared, [run]))
                }
            }
        }
        for var call in calls {
            if call.runs.count > 1 { try source.willShare(&call.runs) }
            try launch(call.runs)
        }
        try source.close()
        return runs.count
    }

    /// Begins or resumes a run. Returns false if the run ends or is postponed without a new attempt.
    private func beginOrResume(_ run: inout Run<Source.Job>) throws -> Bool {
        if let outcome = run.pending {
            try end([run], outcome)
            return false
        }
        if run.hasBegun {
            if run.wasBrokenOff || source.goesOn(run) { return true }
            // The job may no longer run, so the failure of its last attempt is final.
            try finish(run, .failure)
            return false
        }
        if !engine.faults.isEmpty || engine.setUps.awaits(.run), try applyFault(&run) { return false }
        guard try source.begins(run) else { return false }
        engine.progress.fired += 1
        engine.sinceLoad.hasRunJob = true
        return true
    }

    private func attempt(_ run: Run<Source.Job>) throws -> Attempt {
        let attempt = try source.attempt(run)
        if case .ends = attempt, run.fault?.effect == .repeated { _ = try source.attempt(run) }
        return attempt
    }

    private func launch(_ runs: [Run<Source.Job>]) throws {
        let awaited = runs.filter { $0.fault?.effect != .unrecorded }
        for run in awaited { try schedules.fly(job: run.jobID, attemptAt: run.attemptAt) }
        // A key path into a generic type would be built anew at every call.
        try send(runs, for: awaited.map { $0.jobID })
        for run in runs where run.fault?.effect == .unrecorded { try finish(run, nil) }
        // The two webhooks race, so only the original decides the run's outcome.
        if runs.contains(where: { $0.fault?.effect == .repeated }) { try send(runs, for: [], as: .secondRun) }
    }

    /// - Parameter jobs: The jobs that wait for the delivery's outcome.
    private func send(_ runs: [Run<Source.Job>], for jobs: [Int64], as purpose: Delivery.Purpose = .run) throws {
        var delivery = try source.delivery(engine.deliveries.nextID(), of: runs)
        delivery.cause.at = engine.clock.now
        delivery.cause.jobs = try runs.map { try source.name(of: $0.jobID) }
        delivery.cause.attempt = (runs.map { $0.attempt }.max() ?? 0) + 1
        delivery.cause.runAt = runs[0].runAt
        delivery.cause.faults = runs.compactMap { $0.fault?.name }
        delivery.purpose = purpose
        engine.deliveries.decided.append(
            ActiveDelivery(delivery: engine.withFaults(delivery), source: Source.number, jobs: jobs))
    }

    // MARK: Faults

    /// Sets the run's fault, if one applies. Returns true if a fault has skipped or postponed the run.
    private func applyFault(_ run: inout Run<Source.Job>) throws -> Bool {
        // A fault has already been applied to a run that was postponed.
        guard run.dueAt == run.runAt else { return false }
        let subject: FaultSubject = [
            .job: [try source.name(of: run.jobID)],
            .executor: source.plan(of: run.job).executorID.map { [.int($0)] } ?? [],
        ]
        engine.note(.run, of: subject)
        run.fault = engine.triggerFault(RunFault.self, subject)
        switch run.fault?.effect {
        case .missed: try finish(run, nil)
        // If the run were postponed by zero, the fault would apply to it again for ever.
        case .late(let delay) where delay == .zero: return false
        case .late(let delay): try schedules.postpone(job: run.jobID, until: run.dueAt + delay)
        case .repeated, .unrecorded: return false
        case nil: return try delayAtMidnight(run, subject)
        }
        return true
    }

    private func delayAtMidnight(_ run: Run<Source.Job>, _ subject: FaultSubject) throws -> Bool {
        guard let timezone = source.plan(of: run.job).webhookTimezone,
            let midnight = MidnightFault.midnight(after: run.dueAt, in: timezone)
        else { return false }
        var failure: (any Error)?
        let applied = engine.triggerFault(MidnightFault.self, subject) { fault in
            let arrival = midnight + fault.offset
            // Do not delay the run up to or past the job's next run, which would then be skipped.
            guard arrival > run.dueAt, following(run).map({ arrival < $0 }) ?? true else { return false }
            guard fault.staysInAdvance else { return true }
            guard let advance = engine.advance, arrival <= advance.target else { return false }
            do { return try source.delivery(0, of: [run]).receiver.isHandler } catch {
                failure = error
                return false
            }
        }
        if let failure { throw failure }
        if let applied { try schedules.postpone(job: run.jobID, until: midnight + applied.effect.offset) }
        return applied != nil
    }

    // MARK: Ending

    /// Ends the current attempt of runs that shared a delivery, and so share its outcome.
    func end(_ runs: [Run<Source.Job>], _ outcome: Outcome) throws {
        for run in runs {
            let next = following(run)
            try source.ended(run, outcome, next: next)
            let pause = outcome == .failure ? try source.pause(after: run, of: runs) : nil
            if let pause, source.goesOn(run) {
                try schedules.retry(job: run.jobID, at: engine.clock.now + pause)
            } else {
                try finish(run, outcome, next: next)
            }
        }
    }

    /// The job's next run after the current time. Runs that were missed meanwhile are skipped.
    private func following(_ run: Run<Source.Job>) -> Instant? {
        source.following(run.runAt, of: run.job, now: engine.clock.latest)
    }

    func finish(_ run: Run<Source.Job>, _ outcome: Outcome?) throws { try finish(run, outcome, next: following(run)) }

    /// Plans the next run, or retires a job that has none. Without an outcome, the job's last run stays unchanged.
    private func finish(_ run: Run<Source.Job>, _ outcome: Outcome?, next: Instant?) throws {
        if let outcome { engine.progress.count(outcome) }
        if let outcome, engine.tally != nil, engine.advance != nil {
            let name = try source.name(of: run.jobID)
            engine.tally?.uncommitted.append((RunTally.Job(source: Source.number, number: run.jobID), name, outcome))
        }
        let planned = source.goesOn(run) ? next : nil
        try schedules.end(
            run, next: planned, lastRun: outcome == nil ? run.lastRun : run.runAt,
            lastOutcome: outcome ?? run.lastOutcome)
        if let planned {
            try source.planned(planned, after: run)
        } else {
            try engine.noteStopped(run.jobID, of: source)
            if next == nil { try source.retire(run) }
        }
        try source.finished(run)
    }

    /// Leaves the run to its executor. Unless the advance waits for the report, the next run is planned at once.
    private func handOver(_ run: Run<Source.Job>) throws {
        if let executor = source.worker(of: run.job), engine.waits(for: executor) {
            engine.awaitedRuns.append(AwaitedRun(source: Source.number, job: run.jobID, executor: executor))
            return try schedules.fly(job: run.jobID, attemptAt: run.attemptAt)
        }
        let next = following(run)
        try schedules.end(run, next: next, lastRun: run.lastRun, lastOutcome: run.lastOutcome)
        try source.finished(run)
        guard next == nil else { return }
        try engine.noteStopped(run.jobID, of: source)
        try source.retire(run)
    }
}
