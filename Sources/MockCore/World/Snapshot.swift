import WireJSON

/// A copy of all the state of a world that affects responses. Logs and findings are not part of it.
struct Snapshot: Sendable {
    /// A placeholder, in a replay, for a snapshot that no recorded step restores. The recording has only its name.
    static let omitted = Snapshot()

    private var contents: Store.Contents?
    private var quirkState = QuirkState()

    private init() {}

    init(of world: World, after earlier: Snapshot? = nil) throws {
        let engine = world.engine
        contents = try engine.store.copiedContents(after: earlier?.contents) { db in
            try engine.saveClock(db)
            if engine.faults.hasNews { try engine.keep("faults", engine.faults.json(at: engine.clock.latest).text, db) }
        }
        quirkState = world.scheduler0.quirkState
    }

    var byteCount: Int { contents?.byteCount ?? 0 }

    /// Reads the copy, without changing the world.
    func read<Value>(in world: World, _ body: (Database) throws -> Value) throws -> Value {
        try store(beside: world).access(body)
    }

    private func store(beside world: World) throws -> Store {
        guard let contents else {
            throw ControlError(
                status: 409, error: "the recording has only the name of this snapshot", hint: "save a new one")
        }
        return try world.engine.store.sibling(holding: contents)
    }

    func restore(into world: World) throws {
        try world.replaceContents(with: store(beside: world))
        world.scheduler0.quirkState = quirkState
        StandingWarnings.restate(in: world.scheduler0)
    }
}

extension World {
    /// Restores a snapshot of this world. The names of later backups stay taken, because their files remain.
    func restore(_ snapshot: Snapshot) throws {
        let backups = try engine.store.access { try BackupNames(api: scheduler0, db: $0).used() }
        try snapshot.restore(into: self)
        try engine.store.access { try BackupNames(api: scheduler0, db: $0).remember(backups) }
    }
}
