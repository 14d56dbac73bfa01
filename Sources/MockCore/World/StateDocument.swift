import CivilTime
import WireJSON

/// A whole world as one JSON document: a seed file, and what `/__admin/state` reads and writes.
struct StateDocument {
    let world: World
    let db: Database

    private var engine: Engine { world.engine }

    /// The lists of the document, in their order.
    var tables: [StateTable] { world.apis.flatMap(\.stateTables) + [.schedules, .timers, .sinks, .sinkRequests] }

    // MARK: Reading

    /// Fills empty tables from the document. If it throws `WorldError.seed`, the caller's transaction rolls back the
    /// rows that were already inserted.
    func read(_ given: StateSource, file: String) throws {
        var reader = StateReader(file: file, now: engine.clock.now)
        let source = try given.extended(reader)
        let fields =
            ["extends", "settings", "clock", "faults", "createdAt", "cluster"] + world.apis.flatMap(\.stateFields)
        let known = tables.map(\.name) + fields
        // As in Compose files, x- fields can hold YAML anchors.
        for key in source.keys where !known.contains(key) && !key.hasPrefix("x-") {
            throw reader.unknown(key, in: "", known: known)
        }
        try readWorld(source.members(fields), &reader)
        let input = StateInput(source: source, written: given, reader: reader, db: db)
        world.shared.seededJobWarnings = []
        let plannings = try world.apis.map { try $0.loadRows(input) }
        try readOwnRows(input)
        try engine.agenda.reload(db)
        for (api, plan) in zip(world.apis, plannings) {
            try api.reload(db)
            try plan()
        }
    }

    /// Reads the tables that belong to no API: schedules, timers and sinks.
    private func readOwnRows(_ input: StateInput) throws {
        for table in [StateTable.schedules, .timers] {
            try input.rows(of: table) { try input.insert($0, into: table, pointer: $1) }
        }
        try input.rows(of: .sinks) { row, pointer in
            try input.reader.check(["answers": row["answers"] ?? []], at: "\(pointer)/answers", as: "SinkAnswers")
            try input.insert(row, into: .sinks, pointer: pointer)
        }
        try input.rows(of: .sinkRequests) { row, pointer in
            if let headers = row["headers"], headers.objectValue == nil {
                throw input.reader.fail("\(pointer)/headers", "is not an object")
            }
            try input.insert(row, into: .sinkRequests, pointer: pointer)
        }
    }

    /// Reads the top-level fields that are not tables.
    private func readWorld(_ object: JSONObject, _ reader: inout StateReader) throws {
        // The closures of `StateFields` cannot capture an inout parameter.
        let fieldReader = reader
        /// Reads a field and validates it against a schema of the control API.
        func setting(_ key: String, as schema: String) throws -> ControlValues? {
            try object[key].map { try fieldReader.check($0, at: "/\(key)", as: schema) }
        }
        func keep(_ key: String, as name: String, _ column: @autoclosure () -> StateTable.Column) throws {
            guard object[key] != nil else { return }
            guard let value = try reader.value(object[key], column(), pointer: "") else { return }
            try engine.keep(name, value, db)
        }
        let settings = try object["settings"].map {
            try fieldReader.check(SettingsUpgrade.ofFile($0), at: "/settings", as: "Settings")
        }
        if let settings {
            do throws(ControlError) { _ = try world.options.changed(by: settings) } catch {
                throw reader.fail("/settings", error.error)
            }
        }
        try WorldSettings.keep(ofSeed: settings?.json ?? [:], of: world, db)
        if let quota = settings?.json["executionQuota"] { try Quota(api: world.scheduler0, db: db).noteApplied(quota) }
        // The settings must apply before the jobs are read, because quirks change how specs are parsed.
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

    // MARK: Writing

    /// The top-level fields that are not tables. `StateStream` writes the tables after them.
    func members() throws -> JSONObject {
        var object = JSONObject()
        object.append("createdAt", .string(engine.createdAt.rfc3339()))
        object.append("settings", world.scheduler0.options.savedSettings)
        object.append("clock", ClockState.json(engine.clock))
        object.append("faults", engine.faults.json(at: engine.clock.latest))
        for api in world.apis {
            for (key, value) in try api.exportState(db) { object.append(key, value) }
        }
        return object
    }
}
