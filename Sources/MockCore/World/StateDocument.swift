import CivilTime
import Cron
import Scheduler0API
import WireJSON

/// A whole world as one JSON document: a seed file, and what `/__admin/state` reads and writes.
struct StateDocument {
    let world: World
    let db: Database

    private var engine: Engine { world.engine }
    private var scheduler0: Scheduler0 { world.scheduler0 }

    private static let otherMembers = [
        "settings", "clock", "tasks", "prompts", "faults", "raftIndex", "createdAt", "flaskScheduler", "cluster",
    ]

    private static let knownMembers = StateTable.all.map(\.name) + otherMembers

    // MARK: Reading

    /// Fills empty tables from `source`. Throws `WorldError.seed`; the caller's transaction undoes the rest.
    func read(_ source: StateSource, file: String) throws {
        var reader = StateReader(file: file, now: engine.clock.now)
        let known = Self.knownMembers
        for key in source.keys where !known.contains(key) {
            throw reader.unknown(key, in: "", known: known)
        }
        try readWorld(source.members(Self.otherMembers), &reader)
        let rows = SeedRows(source: source, reader: reader, db: db) { [reader] row, table, pointer in
            try insert(row, into: table, pointer: pointer, reader)
        }
        for table in StateTable.all {
            let isList = try source.rows(of: table.name) { index, row in
                let pointer = "/\(table.name)/\(index)"
                try rows.add(upgraded(row, of: table, pointer: pointer, reader), to: table, pointer: pointer)
                if index == 0 { try SeedLogin(api: world.scheduler0, db: db).noteFirstRow(of: table.name) }
            }
            guard isList else { throw reader.fail("/\(table.name)", "is not a list") }
        }
        if scheduler0.options.deliveries == .live { try rules(reader).checkWebhookURLs(in: source) }
        try plan(reader)
        for job in rows.resumedJobs { try Planner(api: scheduler0, db: db).plan(job: job) }
        if !rows.borrowed.isEmpty {
            scheduler0.hints.append(
                "a seed replaces the quickstart world; \(file) has no accounts, so it gets the quickstart "
                    + rows.borrowed.joined(separator: ", "))
        }
    }

    private func rules(_ reader: StateReader) -> StateRules {
        StateRules(reader: reader, db: db, quirks: scheduler0.quirks)
    }

    /// The members that are no tables.
    private func readWorld(_ object: JSONObject, _ reader: inout StateReader) throws {
        // The closures of `StateFields` cannot capture an inout parameter.
        let fieldReader = reader
        /// What a control call sets, as its document has it.
        func setting(_ key: String, as schema: String) throws -> ControlValues? {
            do throws(ControlError) {
                guard let value = object[key] else { return nil }
                return try ControlDocument.builtIn.read(value, as: schema)
            } catch {
                throw fieldReader.fail("/\(key)", "\(error.error) (\(error.hint))")
            }
        }
        func keep(_ key: String, as name: String, _ column: @autoclosure () -> StateTable.Column) throws {
            guard object[key] != nil else { return }
            guard let value = try reader.value(object[key], column(), pointer: "") else { return }
            try engine.keep(name, value, db)
        }
        let settings = try setting("settings", as: "Settings")
        if let settings {
            do throws(ControlError) { _ = try world.options.changed(by: settings) } catch {
                throw reader.fail("/settings", error.error)
            }
        }
        try WorldSettings.keep(ofSeed: settings?.json ?? [:], of: world, db)
        // How specs are read depends on them.
        try world.useSettings(db)
        if let clock = try setting("clock", as: "ClockSetting") {
            engine.clock.set(ClockState.mode(clock, of: engine.clock))
            try engine.saveClock(db)
            reader.now = engine.clock.now
            try engine.keep("created_at", reader.now.milliseconds, db)
        }
        try readFaults(object["faults"] ?? [], reader)
        let fields = StateFields(setting: setting) { key in
            try object[key].flatMap { try fieldReader.value($0, StateTable.count(key), pointer: "") }
        }
        for api in world.apis { try api.loadState(fields, db) }
        if let cluster = try setting("cluster", as: "ClusterState") { try readClusterState(cluster) }
        try keep("createdAt", as: "created_at", StateTable.column("createdAt", .instant))
        engine.createdAt = Instant(milliseconds: try engine.number("created_at", db))
    }

    private func readFaults(_ list: JSON, _ reader: StateReader) throws {
        guard let rows = list.arrayValue else { throw reader.fail("/faults", "is not a list") }
        guard !rows.isEmpty else { return }
        for (index, row) in rows.enumerated() {
            do throws(ControlError) { engine.faults.switchOn(try FaultReader(world: world).read(row: row)) } catch {
                throw reader.fail("/faults/\(index)", "\(error.error) (\(error.hint))")
            }
        }
        try engine.keepFaults(db)
    }

    private func insert(_ object: JSONObject, into table: StateTable, pointer: String, _ reader: StateReader) throws {
        try rules(reader).check(object, of: table, pointer: pointer)
        var reader = reader
        if let zone = object["timezone"]?.stringValue.flatMap({ Zone(identifier: $0) }) { reader.zone = zone }
        let values = try table.columns.map {
            try reader.value(object[$0.key], $0, pointer: pointer) ?? Int64?.none as any StoredValue
        }
        do {
            try db.run(table.insertion, SQLArguments(values))
        } catch let error as DatabaseError {
            if case .missingReference = error.cause { try rules(reader).checkReferences(object, pointer: pointer) }
            throw reader.fail(pointer, reason(error))
        }
    }

    private func reason(_ error: DatabaseError) -> String {
        switch error.cause {
        case .notUnique:
            "is there already (\(error.message))"
        case .missingReference, .other: error.message
        }
    }

    /// What the document does not say of the future: next runs, monthly resets, the nightly sweep.
    private func plan(_ reader: StateReader) throws {
        try engine.agenda.reload(db)
        for api in world.apis {
            try api.reload(db)
            try api.planLoadedJobs(db)
        }
    }

    // MARK: Writing

    /// What comes before the tables, which `StateStream` writes.
    func members() throws -> JSONObject {
        var object = JSONObject()
        object.append("createdAt", .string(engine.createdAt.rfc3339()))
        object.append("settings", world.scheduler0.options.settingsJSON)
        object.append("clock", ClockState.json(engine.clock))
        object.append("faults", engine.faults.json(at: engine.clock.latest))
        for api in world.apis {
            for (key, value) in try api.exportState(db) { object.append(key, value) }
        }
        return object
    }
}
