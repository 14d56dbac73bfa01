package import CivilTime

/// Reads and writes one API's rows in `schedules`, which hold the next run of each job.
package struct Schedules {
    let engine: Engine
    let db: Database
    package let source: Int64

    package init(engine: Engine, db: Database, source: Int64) {
        (self.engine, self.db, self.source) = (engine, db, source)
    }

    package struct Entry {
        package let dueAt: Instant?
        package let runAt: Instant?
        package let version: Int64
        /// Whether an attempt was made or is under way.
        package let hasBegun: Bool
        package let lastRun: Instant?
        package let lastOutcome: Outcome?
        /// The number of failed attempts of the current run.
        package let failedAttempts: Int64
    }

    /// The SQL condition for a run that has not begun.
    package static let notBegun = "attempt = 0 AND attempt_at IS NULL"

    private enum Column: Int, SelectedColumn {
        case dueAt, runAt, version, hasBegun, lastRun, lastState, attempt

        var sql: String { self == .hasBegun ? "NOT (\(Schedules.notBegun))" : sqlName }
    }

    private static let columns = Column.list

    package func find(job: Int64) throws -> Entry? {
        try db.first(
            "SELECT \(Self.columns) FROM schedules WHERE source = ? AND job_id = ?", [source, job]
        ) { row in
            let row = row.named(Column.self)
            return Entry(
                dueAt: row[.dueAt], runAt: row[.runAt], version: row[.version], hasBegun: row[.hasBegun],
                lastRun: row[.lastRun],
                lastOutcome: (row[.lastState] as Int64?).flatMap(Outcome.init(rawValue:)), failedAttempts: row[.attempt]
            )
        }
    }

    // MARK: Planning

    /// Adds a new job. `next` is its first run, or nil if it has none.
    package func add(job: Int64, next: Instant?) throws {
        let sequence = try write(job: job, next: next, version: 1)
        if let next {
            engine.agenda.add(
                DueEvent(at: next, sequence: sequence, subject: .runs(source: source)), .runs(source: source))
        }
    }

    /// Replaces the job's planned run. `version` is used only if the job has no row yet.
    package func change(job: Int64, next: Instant?, version: Int64) throws {
        _ = try write(job: job, next: next, version: version)
        moved()
    }

    /// Returns the run's sequence number.
    private func write(job: Int64, next: Instant?, version: Int64) throws -> Int64 {
        let sequence = engine.agenda.next()
        try db.run(
            """
            INSERT INTO schedules (source, job_id, due_at, sequence, run_at, attempt, version, in_flight)
            VALUES (?, ?, ?, ?, ?, 0, ?, 0)
            ON CONFLICT DO UPDATE SET due_at = excluded.due_at, sequence = excluded.sequence,
                run_at = excluded.run_at, attempt = 0, attempt_at = NULL, pending_state = NULL
            """, [source, job, next, sequence, next, version])
        return sequence
    }

    /// Cancels the job's next run, unless that run has begun.
    package func unplan(job: Int64) throws {
        try db.run(
            "UPDATE schedules SET due_at = NULL WHERE source = ? AND job_id = ? AND \(Self.notBegun)", [source, job])
        moved()
    }

    /// Jobs whose run has begun, and optionally those that are due by `limit`.
    package func begun(orDueBy limit: Instant? = nil) throws -> [Int64] {
        try db.all(
            "SELECT job_id FROM schedules WHERE source = ? AND (due_at <= ? OR NOT (\(Self.notBegun)))",
            [source, limit?.milliseconds ?? Int64.min]
        ) { $0[0] as Int64 }
    }

    /// Jobs whose next run is planned and has not begun, optionally only those due before `limit`.
    package func waiting(before limit: Instant? = nil) throws -> [Int64] {
        try db.all(
            "SELECT job_id FROM schedules WHERE source = ? AND due_at < ? AND \(Self.notBegun) ORDER BY job_id",
            [source, limit?.milliseconds ?? Int64.max]
        ) { $0[0] as Int64 }
    }

    /// Jobs whose next run was planned since the world was loaded, and is due after `limit`.
    package func plannedSinceLoad(after limit: Instant) throws -> [Int64] {
        try db.all(
            "SELECT job_id FROM schedules WHERE source = ? AND sequence > ? AND due_at > ? ORDER BY job_id",
            [source, engine.sinceLoad.sequence, limit]
        ) { $0[0] as Int64 }
    }

    /// The runs that are due next, in firing order.
    package func queue(limit: Int) throws -> [(job: Int64, dueAt: Instant)] {
        try db.all(
            """
            SELECT job_id, due_at FROM schedules
            WHERE source = ? AND due_at IS NOT NULL AND in_flight = 0 ORDER BY due_at, sequence LIMIT ?
            """, [source, limit]
        ) { (job: $0[0], dueAt: $0[1]) }
    }

    /// Records a run that took place outside the engine.
    package func recordRun(job: Int64, at instant: Instant, state: Int64) throws {
        try db.run(
            """
            UPDATE schedules SET last_run = MAX(COALESCE(last_run, 0), ?), last_state = ?
            WHERE source = ? AND job_id = ?
            """, [instant, state, source, job])
    }

    /// Replaces what the job's next run knows about earlier ones.
    package func setHistory(job: Int64, version: Int64, lastRun: Instant?, lastOutcome: Outcome?) throws {
        try db.run(
            "UPDATE schedules SET version = ?, last_run = ?, last_state = ? WHERE source = ? AND job_id = ?",
            [version, lastRun, lastOutcome?.rawValue, source, job])
    }

    /// The jobs whose current run has failed at least once.
    package func retrying() throws -> [Int64] {
        try db.all("SELECT job_id FROM schedules WHERE source = ? AND attempt > 0", [source]) { $0[0] as Int64 }
    }

    /// An SQL join that adds the column `last_run` to a query of jobs whose number is in `column`.
    package static func lastRunJoin(source: Int64, on column: String) -> String {
        "LEFT JOIN schedules ON source = \(source) AND job_id = \(column)"
    }

    package func remove(job: Int64) throws {
        try db.run("DELETE FROM schedules WHERE source = ? AND job_id = ?", [source, job])
        moved()
    }

    /// Clears the agenda's cache for this API. Call it after a due time has changed.
    package func moved() { engine.agenda.forget(.runs(source: source)) }

    // MARK: Runs in progress

    /// Stores an attempt's outcome, which takes effect at `due`.
    package func wait(job: Int64, attemptAt: Instant, outcome: Outcome, until due: Instant) throws {
        try db.run(
            """
            UPDATE schedules SET due_at = ?, sequence = ?, attempt_at = ?, pending_state = ?
            WHERE source = ? AND job_id = ?
            """, [due, engine.agenda.next(), attemptAt, outcome.rawValue, source, job])
        moved()
    }

    /// Delays a run without changing its scheduled time, `run_at`.
    func postpone(job: Int64, until due: Instant) throws {
        try db.run(
            "UPDATE schedules SET due_at = ?, sequence = ? WHERE source = ? AND job_id = ?",
            [due, engine.agenda.next(), source, job])
        moved()
    }

    /// Marks the job's attempt as in flight, so that it is not due again while its outcome is awaited.
    func fly(job: Int64, attemptAt: Instant) throws {
        try db.run(
            "UPDATE schedules SET in_flight = 1, attempt_at = ? WHERE source = ? AND job_id = ?",
            [attemptAt, source, job])
        moved()
    }

    /// Makes an attempt that is in flight due again, without counting it as a retry.
    func attemptAgain(job: Int64) throws {
        try db.run(
            "UPDATE schedules SET in_flight = 0, due_at = attempt_at WHERE source = ? AND job_id = ?", [source, job])
        moved()
    }

    package func retry(job: Int64, at due: Instant) throws {
        try db.run(
            """
            UPDATE schedules SET due_at = ?, sequence = ?, attempt = attempt + 1, in_flight = 0, pending_state = NULL
            WHERE source = ? AND job_id = ?
            """, [due, engine.agenda.next(), source, job])
        moved()
    }

    /// Ends a run and plans the next one, which gets the next version.
    package func end<Job>(_ run: Run<Job>, next: Instant?, lastRun: Instant?, lastOutcome: Outcome?) throws {
        try db.run(
            """
            UPDATE schedules SET due_at = ?, sequence = ?, run_at = ?, attempt = 0, attempt_at = NULL,
                pending_state = NULL, in_flight = 0, version = ?, last_run = ?, last_state = ?
            WHERE source = ? AND job_id = ?
            """,
            [
                next, engine.agenda.next(), next, run.version + 1, lastRun, lastOutcome?.rawValue, source, run.jobID,
            ])
        moved()
    }
}
