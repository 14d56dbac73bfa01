import CivilTime

/// A manual run makes one attempt and counts against the quota. It leaves the job's schedule unchanged.
extension Engine {
    package enum SingleRun {
        /// The run ended without a webhook.
        case ended(Outcome)
        /// The caller must send this webhook and pass its outcome to `endSingle`.
        case calls(Delivery)
        /// The job may not run, for example because its quota is used up.
        case unpaid
        /// The job's executor pulls its own work, so the engine cannot run it.
        case handedOver
    }

    /// Returns nil if there is no such job.
    package func runSingle(_ job: Int64, of number: Int64) throws -> SingleRun? {
        try store.access { db in
            try transaction(db) { try sources[number].flatMap { try runSingle(job, of: $0(db), db) } }
        }
    }

    private func runSingle<Source: JobSource>(_ job: Int64, of source: Source, _ db: Database) throws -> SingleRun? {
        guard let run = try single(job, of: source) else { return nil }
        guard try source.begins(run) else { return .unpaid }
        let result: SingleRun
        switch try source.attempt(run) {
        case .handedOver, .reported: return .handedOver
        case .ends(let outcome, _):
            try source.beganByHand(run)
            try source.ended(run, outcome, next: planned(job, Source.number, db))
            result = .ended(outcome)
        case .calls:
            var delivery = try source.delivery(deliveries.nextID(), of: [run])
            delivery.cause.jobs = [try source.name(of: job)]
            delivery.cause.runAt = run.runAt
            try source.beganByHand(run)
            result = .calls(withFaults(delivery))
        }
        try source.close()
        return result
    }

    /// Stores the outcome of a manual run's webhook, unless the job no longer exists.
    package func endSingle(_ job: Int64, of number: Int64, _ outcome: Outcome) throws {
        try store.access { db in
            try transaction(db) {
                guard let open = sources[number] else { return }
                try endSingle(job, of: open(db), outcome, db)
            }
        }
    }

    private func endSingle<Source: JobSource>(
        _ job: Int64, of source: Source, _ outcome: Outcome, _ db: Database
    ) throws {
        guard let run = try single(job, of: source) else { return }
        try source.ended(run, outcome, next: planned(job, Source.number, db))
    }

    private func single<Source: JobSource>(_ job: Int64, of source: Source) throws -> Run<Source.Job>? {
        guard var run = try source.find(job) else { return nil }
        run.runAt = clock.now
        run.attemptAt = clock.now
        run.attempt = 0
        run.isManual = true
        sinceLoad.hasRunJob = true
        return run
    }

    private func planned(_ job: Int64, _ source: Int64, _ db: Database) throws -> Instant? {
        try Schedules(engine: self, db: db, source: source).find(job: job)?.dueAt
    }
}
