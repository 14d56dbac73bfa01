import WireJSON

/// Reads the fields that only the first release's state documents have.
extension StateDocument {
    /// `cluster` is now a fault.
    func readClusterState(_ setting: ControlValues) throws {
        guard let row = ClusterState.fault(for: setting.json) else { return }
        world.engine.faults.switchOn(try FaultReader(world: world).read(row: row))
        try world.engine.keepFaults(db)
    }

    /// A task's `dueAt` and `sequence` are now a timer. Returns the row without them.
    func upgraded(_ row: JSON, of table: StateTable, pointer: String, _ reader: StateReader) throws -> JSON {
        guard table.table == "tasks", let task = row.objectValue else { return row }
        let columns = [StateTable.id(), StateTable.column("dueAt", .instant), StateTable.count("sequence")]
        if task["dueAt"]?.isNull == false {
            let values = try columns.compactMap { try reader.value(task[$0.key], $0, pointer: pointer) }
            try db.run(
                "INSERT OR REPLACE INTO timers (name, subject, due_at, sequence) VALUES ('\(TaskQueue.timer)', ?, ?, ?)",
                SQLArguments(values))
        }
        return .object(JSONObject(task.filter { $0.key != "dueAt" && $0.key != "sequence" }))
    }
}
