import WireJSON

/// Finds what people and applications have changed since a move of the clock. What time and runs have done is left out.
struct LaterChanges {
    let world: World
    let move: ClockHistory.Move

    private struct Entry: Equatable {
        let name: String
        var values: String
        var exists = true
        var isOff = false
    }

    private enum Kind: String, CaseIterable { case created, changed, deleted }

    private static let maximumNames = 5
    private static let sinks = ComparedTable(
        noun: "script", table: "sinks", key: "'of sink ' || name", ignored: ["position"])
    /// The single values of the store that someone sets.
    private static let settings = [
        "settings": "the settings were", "task_pace": "the pace of tasks was", "prompts": "the prompt stubs were",
        "flask_state": "the state of Flask-APScheduler was",
    ]

    /// One phrase for each kind of change, such as `jobs 2, 3 were created`.
    ///
    /// - Parameter rowsBefore: The world whose rows count as unchanged. It is `before`, unless the seed was loaded again.
    func phrases(since before: Snapshot, rowsBefore: Snapshot) throws -> [String] {
        var phrases: [String] = []
        for table in world.apis.flatMap(\.comparedTables) + [Self.sinks] {
            let old = try rowsBefore.read(in: world) { try entries(of: table, $0) }
            var new = try world.engine.store.access { try entries(of: table, $0) }
            for job in table.jobSource.map({ world.shared.endedJobs.jobs(of: $0, since: move.number) }) ?? [] {
                new["\(job)"] = new["\(job)"] ?? old["\(job)"]
                new["\(job)"]?.isOff = false
            }
            phrases += Self.phrases(table.noun, old, new, kinds: table.countsOnlyNewRows ? [.created] : Kind.allCases)
        }
        for (key, subject) in Self.settings.sorted(by: { $0.key < $1.key }) {
            func value(_ db: Database) throws -> String? { try world.engine.value(key, db) }
            if try before.read(in: world, value) != world.engine.store.access(value) {
                phrases.append("\(subject) changed")
            }
        }
        let faults = Self.entries(of: try before.read(in: world, world.storedFaults))
        return phrases
            + Self.phrases("fault", faults, Self.entries(of: world.engine.faults.active))
            .map { $0.replacing(/created$/, with: "switched on").replacing(/deleted$/, with: "switched off") }
    }

    private enum Column: Int, SelectedColumn { case key, name, values, exists, isOff }

    private func entries(of table: ComparedTable, _ db: Database) throws -> [String: Entry] {
        let columns = try db.all("SELECT name FROM pragma_table_info(?)", [table.table]) { $0[0] as String }
        let values = columns.filter { !table.ignored.contains($0) }.map { "quote(\"\($0)\")" }.joined(
            separator: " || ',' || ")
        let selected = [table.key, table.name ?? table.key, values, table.exists, table.isOff].joined(separator: ", ")
        let rows = try db.all("SELECT \(selected) FROM \(table.table)") { row -> (String, Entry) in
            let row = row.named(Column.self)
            return (row[.key], Entry(name: row[.name], values: row[.values], exists: row[.exists], isOff: row[.isOff]))
        }
        return Dictionary(rows) { first, _ in first }
    }

    private static func entries(of faults: [ActiveFault]) -> [String: Entry] {
        Dictionary(faults.map { ($0.name, Entry(name: $0.name, values: JSON.object($0.setting).text)) }) { $1 }
    }

    private static func phrases(
        _ noun: String, _ old: [String: Entry], _ new: [String: Entry], kinds: [Kind] = Kind.allCases
    ) -> [String] {
        let (old, new) = (old.filter(\.value.exists), new.filter(\.value.exists))
        var names: [Kind: [String]] = [.deleted: old.filter { new[$0.key] == nil }.map(\.value.name)]
        for (key, entry) in new where entry != old[key] {
            names[old[key] == nil ? .created : .changed, default: []].append(entry.name)
        }
        return kinds.compactMap { kind in
            guard let names = names[kind]?.sorted(by: { ($0.count, $0) < ($1.count, $1) }), !names.isEmpty else {
                return nil
            }
            guard names.count > 1 else { return "\(noun) \(names[0]) was \(kind)" }
            let more = names.count > maximumNames ? " and \(names.count - maximumNames) more" : ""
            return "\(noun)s \(names.prefix(maximumNames).joined(separator: ", "))\(more) were \(kind)"
        }
    }
}
