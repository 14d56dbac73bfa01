package import CivilTime
import Scheduler0API
package import WireJSON

/// Writes and reads a checkpoint as JSON. Its data is a state document, which every later release can load.
package final class CheckpointCoder {
    /// The limit for all state documents of one checkpoint.
    private static let maximumMiB = 128

    private let options: WorldOptions
    private let wall: Instant
    private var bytesLeft = CheckpointCoder.maximumMiB << 20

    package init(options: WorldOptions, wall: Instant) {
        var options = options
        // The settings of a saved state are final.
        options.layers = SettingsLayers(inherited: StoredSettings())
        self.options = options
        self.wall = wall
    }

    private func emptyWorld() throws -> World {
        try World(unopened: options, databasePath: nil, document: APIDocument.builtIn.get(), wall: wall)
    }

    // MARK: Writing

    /// - Parameter restored: The snapshots to write in full. Each is as large as the world, so the others are only named.
    package func json(_ checkpoint: Checkpoint, restored: Set<String>) throws -> JSON {
        var object: JSONObject = [
            "lastWebhookId": .int(checkpoint.lastWebhookID), "untouched": .bool(checkpoint.isUntouched),
        ]
        if let forwarding = checkpoint.forwarding { object["forwarding"] = forwarding.json }
        if !checkpoint.hosts.isEmpty { object["hosts"] = .array(checkpoint.hosts.map(JSON.string)) }
        if let state = checkpoint.state { object["world"] = try json(state) }
        var snapshots: [JSON] = []
        for (name, snapshot) in checkpoint.snapshots.sorted(by: { $0.key < $1.key }) {
            var row: JSONObject = ["name": .string(name)]
            if restored.contains(name) { row["world"] = try json(snapshot) }
            snapshots.append(.object(row))
        }
        object["snapshots"] = .array(snapshots)
        return .object(object)
    }

    private func json(_ snapshot: Snapshot) throws -> JSON {
        let world = try emptyWorld()
        try snapshot.restore(into: world)
        // A name such as secret_key_number must not be a key, or its value would be masked.
        let counters = try world.engine.store.access(world.engine.counters).map { name, value -> JSON in
            ["counter": .string(name), "at": .int(value)]
        }
        // Only the state of the quirks that affects a response is written.
        let events = world.scheduler0.quirkState.taskEvents.sorted { $0.key < $1.key }.map { task, state -> JSON in
            ["task": .int(task), "state": .int(state.rawValue)]
        }
        return [
            "counters": .array(counters), "taskEvents": .array(events),
            "otherJobs": world.scheduler0.quirkState.otherJobs.json,
            "unlistedJobs": world.scheduler0.quirkState.unlistedJobs.json, "state": try stateDocument(of: world),
        ]
    }

    private func stateDocument(of world: World) throws -> JSON {
        let stream = try StateStream(world)
        var bytes: [UInt8] = []
        while let piece = try stream.next() {
            bytes += piece
            bytesLeft -= piece.count
            guard bytesLeft >= 0 else {
                throw Checkpoint.Problem(description: "the world's state is larger than \(Self.maximumMiB) MiB as JSON")
            }
        }
        var state = try JSON.parse(bytes).objectValue ?? [:]
        var settings = world.scheduler0.options.recordedSettings.objectValue ?? [:]
        // The settings show every job default, but a seed that is loaded later gets only the named ones.
        if settings.keys.contains("flaskJobDefaults") {
            settings["flaskJobDefaults"] = .object(world.flask.settings.jobDefaults.named)
        }
        state["settings"] = .object(settings)
        return .object(state)
    }

    // MARK: Reading

    package func checkpoint(_ json: JSON) throws -> Checkpoint {
        var checkpoint = Checkpoint(
            isUntouched: json["untouched"] == true, lastWebhookID: try count("lastWebhookId", of: json))
        if let forwarding = json["forwarding"] { checkpoint.forwarding = try Forwarding(ControlValues(forwarding)) }
        checkpoint.hosts = json["hosts"]?.arrayValue?.compactMap(\.stringValue) ?? []
        checkpoint.state = try json["world"].map(snapshot)
        for row in try field("snapshots", of: json, \.arrayValue) {
            let name = try field("name", of: row, \.stringValue)
            checkpoint.snapshots[name] = try row["world"].map(snapshot) ?? .omitted
        }
        return checkpoint
    }

    private func snapshot(_ json: JSON) throws -> Snapshot {
        let world = try emptyWorld()
        try world.engine.store.access { db in
            try world.loadSeed(.json(field("state", of: json, \.objectValue)), file: "state", db)
            for row in try field("counters", of: json, \.arrayValue) {
                try world.engine.setCounter(field("counter", of: row, \.stringValue), to: count("at", of: row), db)
            }
        }
        for row in try field("taskEvents", of: json, \.arrayValue) {
            let task = try count("task", of: row)
            let state: TaskState = try field("state", of: row) { $0.intValue.flatMap(TaskState.init(rawValue:)) }
            world.scheduler0.quirkState.taskEvents[task] = state
        }
        world.scheduler0.quirkState.otherJobs = .init(json: json["otherJobs"] ?? [])
        world.scheduler0.quirkState.unlistedJobs = UnlistedJobs(json: json["unlistedJobs"] ?? [], wall: wall)
        return try Snapshot(of: world)
    }

    /// Reads a counter. The upper bound leaves room to increment it without an overflow.
    private func count(_ name: String, of json: JSON) throws -> Int64 {
        let range: ClosedRange<Int64> = 0...(Int64.max / 2)
        return try field(name, of: json) { $0.intValue.flatMap { range.contains($0) ? $0 : nil } }
    }

    private func field<Value>(_ name: String, of json: JSON, _ convert: (JSON) -> Value?) throws -> Value {
        if let value = json[name].flatMap(convert) { return value }
        throw Checkpoint.Problem(description: "\(name) is missing or invalid")
    }
}
