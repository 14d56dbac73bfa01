import WireJSON

extension Format1 {
    /// The fields of a task in a state document that are now a timer.
    static let taskTimerFields = ["dueAt", "sequence"]

    static func addTimer(ofTask task: JSONObject, pointer: String, _ input: StateInput) throws {
        guard task["dueAt"] != nil else { return }
        let columns = [StateTable.id(), StateTable.column("dueAt", .instant), StateTable.count("sequence")]
        let values = try columns.compactMap { try input.reader.value(task[$0.key], $0, pointer: pointer) }
        try input.db.run(
            "INSERT OR REPLACE INTO timers (name, subject, due_at, sequence) VALUES ('\(TaskQueue.timer)', ?, ?, ?)",
            SQLArguments(values))
    }
}
