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
            var evicted = try evictedCalls(db)
            evicted[name] = .none
            try engine.keep(Self.evictedKey, JSON.object(evicted).text, db)
        }
        behaviours[name] = nil
    }

    /// Only this many of the newest calls are kept, so that a long-running world does not grow without limit.
    private static let keptCalls: Int64 = 10_000
    private static let evictedKey = "flask_evicted_calls"

    /// How many calls of each function are no longer in the log.
    private func evictedCalls(_ db: Database) throws -> JSONObject {
        try engine.value(Self.evictedKey, db).flatMap { try JSON.parse($0).objectValue } ?? [:]
    }

    /// Removes old calls in batches, and counts them so that a test can tell that the log is incomplete.
    func evictCalls(newest id: Int64, _ db: Database) throws {
        guard id > Self.keptCalls, id.isMultiple(of: 1000) else { return }
        var evicted = try evictedCalls(db)
        let last = id - Self.keptCalls
        for (name, count) in try callCounts(upTo: last, db) {
            evicted[name] = .int((evicted[name]?.intValue ?? 0) + count)
        }
        try db.run("DELETE FROM flask_calls WHERE id <= ?", [last])
        try engine.keep(Self.evictedKey, JSON.object(evicted).text, db)
    }

    /// The number of logged calls of each function, in the order of their names.
    func callCounts(upTo last: Int64 = .max, _ db: Database) throws -> [(function: String, count: Int64)] {
        try db.all("SELECT func, COUNT(*) FROM flask_calls WHERE id <= ? GROUP BY func ORDER BY func", [last]) {
            (function: $0[0] as String, count: $0[1] as Int64)
        }
    }

    /// The newest logged call for each job ID. Unlike a job's schedule, the log also has its manual runs.
    func lastCalls(_ db: Database) throws -> [String: PastRun] {
        let calls = try db.all(
            "SELECT job_id, at, failed FROM flask_calls WHERE id IN (SELECT MAX(id) FROM flask_calls GROUP BY job_id)"
        ) { ($0[0] as String, PastRun(at: $0[1], succeeded: !($0[2] as Bool), attempts: 1)) }
        return Dictionary(calls) { first, _ in first }
    }

    private enum CallColumn: Int, SelectedColumn {
        case id, at, `func`, jobID, args, kwargs
    }

    private static let callColumns = CallColumn.list

    /// The last `limit` calls of one function, or of all if `name` is nil, oldest first, and how many there were.
    func callLog(of name: String?, limit: Int64, _ db: Database) throws -> JSONObject {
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
                "args": (row[.args] as String?).flatMap(PythonJSON.read) ?? [],
                "kwargs": (row[.kwargs] as String?).flatMap(PythonJSON.read) ?? [:],
            ]
        }
        let total = try db.count("SELECT COUNT(*) FROM flask_calls WHERE ?1 IS NULL OR func = ?1", [name])
        let evicted = try evictedCalls(db).filter { name == nil || $0.key == name }.compactMap(\.value.intValue)
        var log: JSONObject = [
            "calls": .array(rows.reversed()), "total": .int(total), "evicted": .int(evicted.reduce(0, +)),
        ]
        if let name, !name.contains(":") {
            log["warning"] = .string("no job can call \"\(name)\": a function is named module:function")
        }
        return log
    }
}
