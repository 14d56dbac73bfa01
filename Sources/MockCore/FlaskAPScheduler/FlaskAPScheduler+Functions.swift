import CivilTime
import WireJSON

/// Stubbed functions and the log of their calls.
extension FlaskAPScheduler {
    func setFunction(_ name: String, _ behaviour: FunctionBehaviour, _ db: Database) throws {
        try db.run(
            "INSERT OR REPLACE INTO flask_functions (name, behaviour) VALUES (?, ?)", [name, behaviour.json.text])
        behaviours[name] = behaviour
    }

    func forgetFunction(_ name: String, _ db: Database) throws {
        try db.transaction {
            try db.run("DELETE FROM flask_functions WHERE name = ?", [name])
            try db.run("DELETE FROM flask_calls WHERE func = ?", [name])
        }
        behaviours[name] = nil
    }

    /// The last `limit` calls of one function, or of all if `name` is nil, oldest first.
    func calls(of name: String?, limit: Int64, _ db: Database) throws -> JSON {
        let rows = try db.all(
            """
            SELECT id, at, func, job_id, args, kwargs FROM flask_calls WHERE ?1 IS NULL OR func = ?1
            ORDER BY id DESC LIMIT ?2
            """, [name, limit]
        ) { row -> JSON in
            [
                "id": .int(row[0]), "at": .string((row[1] as Instant).rfc3339()), "func": .string(row[2]),
                "jobId": .string(FlaskRuns.prefix + (row[3] as String)),
                "args": PythonJSON.read(row[4] as String) ?? .null,
                "kwargs": PythonJSON.read(row[5] as String) ?? .null,
            ]
        }
        return .array(rows.reversed())
    }
}
