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

    private enum CallColumn: Int, SelectedColumn {
        case id, at, `func`, jobID, args, kwargs
    }

    private static let callColumns = CallColumn.list

    /// The last `limit` calls of one function, or of all if `name` is nil, oldest first.
    func calls(of name: String?, limit: Int64, _ db: Database) throws -> JSON {
        let rows = try db.all(
            """
            SELECT \(Self.callColumns) FROM flask_calls WHERE ?1 IS NULL OR func = ?1
            ORDER BY id DESC LIMIT ?2
            """, [name, limit]
        ) { row -> JSON in
            let row = row.named(CallColumn.self)
            return [
                "id": .int(row[.id]), "at": .string((row[.at] as Instant).rfc3339()), "func": .string(row[.func]),
                "jobId": .string(FlaskRuns.prefix + (row[.jobID] as String)),
                "args": PythonJSON.read(row[.args] as String) ?? .null,
                "kwargs": PythonJSON.read(row[.kwargs] as String) ?? .null,
            ]
        }
        return .array(rows.reversed())
    }
}
