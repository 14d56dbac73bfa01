package import CivilTime

/// Schedules events other than job runs on the world's clock. There is at most one timer for each name and subject.
package struct Timers {
    let engine: Engine
    let db: Database

    package init(engine: Engine, db: Database) { (self.engine, self.db) = (engine, db) }

    /// Moves each timer of this name that is due after `latest` to `latest`.
    package func bringForward(_ name: String, to latest: Instant) throws {
        try db.run("UPDATE timers SET due_at = ?1 WHERE name = ?2 AND due_at > ?1", [latest, name])
        engine.agenda.forget(.timer)
    }

    package func subjects(of name: String) throws -> Set<Int64> {
        Set(try db.all("SELECT subject FROM timers WHERE name = ?", [name]) { $0[0] as Int64 })
    }

    /// Sets the timer, or clears it if `due` is nil.
    package func set(_ name: String, subject: Int64, at due: Instant?) throws {
        guard let due else { return try clear(name, subject: subject) }
        try db.run(
            "INSERT OR REPLACE INTO timers (name, subject, due_at, sequence) VALUES (?, ?, ?, ?)",
            [name, subject, due, engine.agenda.next()])
        engine.agenda.forget(.timer)
    }

    package func clear(_ name: String, subject: Int64) throws {
        try db.run("DELETE FROM timers WHERE name = ? AND subject = ?", [name, subject])
        engine.agenda.forget(.timer)
    }

    /// If `subject` is nil, any timer of that name counts.
    package func isSet(_ name: String, subject: Int64? = nil) throws -> Bool {
        let range: SQLArguments = [name, subject ?? Int64.min, subject ?? Int64.max]
        return try db.count("SELECT COUNT(*) FROM timers WHERE name = ? AND subject BETWEEN ? AND ?", range) > 0
    }
}
