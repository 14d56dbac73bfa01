import CivilTime
import WireJSON

/// Scripted outcomes of an executor, one for each attempt, in place of a webhook.
///
/// Documented: product decisions, `PUT /__admin/executors/<id>/outcomes`.
enum OutcomeScript {
    enum Step: Hashable {
        case outcome(Outcome, delay: Span)
        case live
    }

    /// The default result of a script's entries, and of the attempts after its last entry.
    static let usual = "success"

    static func store(_ script: JSON, executor: Int64, _ db: Database) throws {
        try db.run(
            "INSERT OR REPLACE INTO outcome_scripts (executor_id, script, position) VALUES (?, ?, 0)",
            [executor, script.text])
    }

    static func remove(executor: Int64, _ db: Database) throws {
        try db.run("DELETE FROM outcome_scripts WHERE executor_id = ?", [executor])
    }

    static func canScript(executor: Int64, _ db: Database) throws -> Bool {
        try db.count("SELECT COUNT(*) FROM executors WHERE id = ? AND date_deleted IS NULL", [executor]) == 1
    }

    /// Returns the executor's script and the number of its outcomes that have been used.
    static func find(executor: Int64, _ db: Database) throws -> (JSON, Int64)? {
        try db.first("SELECT script, position FROM outcome_scripts WHERE executor_id = ?", [executor]) {
            (try JSON.parse($0[0] as String), $0[1] as Int64)
        }
    }

    /// Returns the scripts whose `then` is not `live`, so that their executor never returns to sending webhooks.
    static func endless(_ db: Database) throws -> [(executor: Int64, then: String)] {
        let scripts = try db.all("SELECT executor_id, script FROM outcome_scripts ORDER BY executor_id") { row in
            let script = ControlValues(try JSON.parse(row[1] as String))
            return (executor: row[0] as Int64, then: script.text("then") ?? usual)
        }
        return scripts.filter { $0.then != "live" }
    }

    /// Consumes and returns the next step of the executor's script, or returns nil if the executor has no script.
    static func take(_ executor: Int64, of api: Scheduler0, _ db: Database) throws -> Step? {
        guard api.hasScripts, let (json, position) = try find(executor: executor, db) else { return nil }
        api.engine.setUps.use(.outcomes(executor: executor))
        let script = ControlValues(json)
        var count: Int64 = 0
        for entry in script.list("outcomes") {
            count += entry.number("times") ?? 1
            guard position < count else { continue }
            try db.run("UPDATE outcome_scripts SET position = position + 1 WHERE executor_id = ?", [executor])
            return step(entry.text("result") ?? usual, delay: entry.span("delay") ?? .zero)
        }
        return step(script.text("then") ?? usual, delay: .zero)
    }

    /// Whether the script has no failure and no delay.
    static func onlySucceeds(_ script: ControlValues) -> Bool {
        let steps = script.list("outcomes").map { step($0.text("result") ?? usual, delay: $0.span("delay") ?? .zero) }
        let last = step(script.text("then") ?? usual, delay: .zero)
        return Set(steps + [last]).isSubset(of: [.live, .outcome(.success, delay: .zero)])
    }

    /// A timeout fails after the 30 s that a real webhook may take.
    private static func step(_ result: String, delay: Span) -> Step {
        switch result {
        case "failure": .outcome(.failure, delay: delay)
        case "timeout": .outcome(.failure, delay: Delivery.timeLimit)
        case "live": .live
        default: .outcome(.success, delay: delay)
        }
    }
}
