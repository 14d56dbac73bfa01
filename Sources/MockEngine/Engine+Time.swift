package import CivilTime

/// Counts the runs since an advance began.
/// Attempts do not count: a run that succeeds at its third attempt has fired once and succeeded once.
package struct Progress: Hashable {
    package var fired = 0
    package var succeeded = 0
    package var failed = 0

    package mutating func count(_ outcome: Outcome) {
        switch outcome {
        case .success: succeeded += 1
        case .failure: failed += 1
        }
    }
}

extension Engine {
    /// The wall-clock time of the next event, or of the next retry while the store is failing. If the store works, this
    /// is nil when nothing is planned or the clock is frozen.
    package var nextWakeUp: Instant? {
        if backoff == nil, !clock.isFrozen {
            do {
                // The cache usually saves borrowing a connection.
                let first = try agenda.firstKnown ?? store.access { db in try agenda.first(db) }
                return first.flatMap { clock.wall(at: $0.at) }
            } catch {
                failed(error)
            }
        }
        return backoff?.retryAt
    }

    /// Runs every event that is due, ordered by instant and sequence number.
    /// If the store fails, the remaining events run when it works again.
    package func catchUp() {
        if let backoff, !clock.isFrozen, clock.wall < backoff.retryAt { return }
        do {
            try recordCompleted()
            try releaseAwaitedRuns()
            _ = try runDue(upTo: clock.latest, atMost: .max)
            if faults.hasNews { try store.access(keepFaults) }
            if let backoff { failures.append("the database works again after \(clock.wall - backoff.since)") }
            backoff = nil
        } catch { failed(error) }
    }

    /// Delays the next retry. Only the first failure of a series is logged.
    private func failed(_ error: any Error) {
        if backoff == nil {
            failures.append("database error; due runs are delayed: \(error)")
            backoff = StoreBackoff(at: clock.wall)
        } else {
            backoff?.again(at: clock.wall)
        }
    }

    /// Runs the events due up to `limit` and returns their number. It stops after the batch that reaches `atMost`.
    func runDue(upTo limit: Instant, atMost: Int) throws -> Int {
        defer { clock.stand(at: nil) }
        if let first = agenda.firstKnown, first.map({ $0.at > limit }) ?? true { return 0 }
        return try store.access { db in
            var ran = 0
            while ran < atMost, let due = try next(upTo: limit, db) {
                ran += try run(due, upTo: limit, atMost: atMost - ran, db)
            }
            return ran
        }
    }

    /// Returns the next event if it may begin. A frozen clock does not move on while the engine waits for a delivery or
    /// for a local executor's report.
    private func next(upTo limit: Instant, _ db: Database) throws -> DueEvent? {
        guard let due = try agenda.first(db), due.at <= limit else { return nil }
        // Only an advance may run events that are later than the clock. Check the clock as well as `limit`, because
        // restoring a backup may have set the clock back since `limit` was chosen.
        if advance?.isSuperseded ?? true, due.at > clock.latest { return nil }
        let isHeld = !deliveries.isEmpty || !awaitedRuns.isEmpty
        return clock.isFrozen && due.at > clock.latest && isHeld ? nil : due
    }

    /// Moves the clock to the instant of the event that is about to run.
    private func reach(_ due: DueEvent) {
        if clock.isFrozen, due.at > clock.latest { clock.set(.frozen(due.at)) }
        clock.stand(at: due.at)
    }

    private func run(_ due: DueEvent, upTo limit: Instant, atMost: Int, _ db: Database) throws -> Int {
        switch due.subject {
        case .runs: return try fire(from: due, upTo: limit, atMost: atMost, db)
        case .timer(let name, let subject):
            let before = clock
            reach(due)
            defer { clock.stand(at: nil) }
            do {
                if let handler = timers[name] {
                    try handler(subject, db)
                } else {
                    try Timers(engine: self, db: db).clear(name, subject: subject)
                }
            } catch {
                clock = before
                throw error
            }
            return 1
        }
    }

    /// Fires consecutive instants in one transaction, up to the first timer. They mostly change the same database
    /// pages, which are then written only once.
    private func fire(from first: DueEvent, upTo limit: Instant, atMost: Int, _ db: Database) throws -> Int {
        try transaction(db) {
            var count = 0
            var next: DueEvent? = first
            while let due = next, case .runs(let number) = due.subject, let open = sources[number] {
                reach(due)
                count += try fire(due, open(db), db)
                next = count < atMost ? try self.next(upTo: limit, db) : nil
            }
            try saveClock(db)
            return count
        }
    }

    /// Fires a batch of one API's runs, up to the next event of another kind at that instant.
    private func fire<Source: JobSource>(_ due: DueEvent, _ source: Source, _ db: Database) throws -> Int {
        let kind = DueEvent.Kind.runs(source: Source.number)
        let boundary = agenda.boundary(of: due, kind)
        let count = try Firing(engine: self, db: db, source: source).fire(at: due.at, before: boundary)
        agenda.forget(kind)
        // If a due row yields no run, clear its due time. Otherwise the engine would find it again for ever.
        if count == 0 {
            try db.run("UPDATE schedules SET due_at = NULL WHERE source = ? AND due_at = ?", [Source.number, due.at])
        }
        return max(1, count)
    }
}
