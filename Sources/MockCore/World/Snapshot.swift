import WireJSON

/// A copy of all the state of a world that affects responses. Logs and findings are not part of it.
struct Snapshot: Sendable {
    /// A placeholder, in a replay, for a snapshot that no recorded step restores. The recording has only its name.
    static let omitted = Snapshot()

    private(set) var contents: Store.Contents?
    private var quirkState = QuirkState()

    private init() {}

    /// The state of quirks is not stored, as that of the world itself is not.
    init(_ stored: Store.Contents) { contents = stored }

    init(of world: World, after earlier: Snapshot? = nil) throws {
        let engine = world.engine
        contents = try engine.store.copiedContents(after: earlier?.contents) { db in
            try engine.saveClock(db)
            if engine.faults.hasNews { try engine.keep("faults", engine.faults.json(at: engine.clock.latest).text, db) }
        }
        quirkState = world.scheduler0.quirkState
    }

    var byteCount: Int { contents?.byteCount ?? 0 }

    /// An estimate of the memory that is not shared with `other`.
    func memory(beside other: Snapshot?) -> Int { contents?.memory(beside: other?.contents) ?? 0 }

    /// - Parameter change: It is applied to the copy first, so that a failure or a kill cannot separate the two.
    func restore(into world: World, change: (Database) throws -> Void = { _ in }) throws {
        guard let contents else {
            throw ControlError(
                status: 409, error: "the recording has only the name of this snapshot", hint: "save a new one")
        }
        let store = try world.engine.store.sibling(holding: contents)
        try store.access(change)
        try world.replaceContents(with: store)
        world.scheduler0.quirkState = quirkState
        StandingWarnings.restate(in: world.scheduler0)
    }
}

extension World {
    /// The tables whose IDs an application sees.
    private static let numberedTables = [
        "accounts", "credentials", "projects", "executors", "jobs", "tasks", "executions", "prompt_requests",
        "credit_ledger",
    ]

    /// Restores a snapshot of this world. The names of later backups stay taken, because their files remain.
    ///
    /// - Parameter isUndo: The IDs of later rows then stay taken too, and a running clock has gone on meanwhile.
    func restore(_ snapshot: Snapshot, isUndo: Bool = false) throws {
        let (backups, ids) = try engine.store.access { db in
            let ids = try (isUndo ? Self.numberedTables : []).map { ($0, try engine.lastID(of: $0, db)) }
            return (try BackupNames(api: scheduler0, db: db).used(), Dictionary(uniqueKeysWithValues: ids))
        }
        try snapshot.restore(into: self) { db in
            try BackupNames(api: scheduler0, db: db).remember(backups)
            try engine.keep(usedIDs: ids, db)
            if isUndo { try engine.bringStoredClockUpToDate(db) }
        }
    }
}
