package import CivilTime
import WireJSON

extension World {
    /// Creates a world in memory that loads its seed only after a test has chosen its settings and its time. If the
    /// seed were loaded earlier, its jobs could run with the wrong settings, or at the wall clock's time.
    package convenience init(
        awaitingSeed options: WorldOptions, sharing shared: SeededStore, document: APIDocument, wall: Instant
    ) throws {
        try self.init(unopened: options, databasePath: nil, document: document, wall: wall)
        if case .frozen(let instant) = options.clock { engine.clock.set(.frozen(instant)) }
        awaitsSeed = true
        switch options.seed {
        case .quickstart, .empty: seededStore = shared
        case .document: break
        }
        noteSeeded()
    }

    func loadAwaitedSeed() throws {
        guard awaitsSeed else { return }
        try engine.store.access { db in
            try loadSeed(db, clock: nil)
            try reload(db)
        }
        engine.catchUp()
        noteSeeded()
    }

    func isEmpty(_ db: Database) throws -> Bool { try engine.value("created_at", db) == nil }

    /// Resumes the world from its store, or loads the seed if the store is new.
    func open(wall: Instant) throws {
        let isNew = try engine.store.access { db in
            let isNew = try isEmpty(db)
            if isNew {
                try loadSeed(db, clock: nil)
            } else {
                try engine.bringStoredClockUpToDate(db)
                try reload(db)
                try resume(db)
            }
            let unchanged = isNew ? [] : try unchangedOptions(db)
            shared.hints += IgnoredOptions(world: self, isResumed: !isNew, unchanged: unchanged).warnings
            try checkForwardPath(db)
            return isNew
        }
        if !isNew { resumedCheckpoint = Result { try Checkpoint(of: self) } }
        engine.catchUp()
        if isNew { noteSeeded() }
    }

    /// Resets the tables and the clock to the seed. If `clock` is given, it overrides the clock of the options and the
    /// seed, and the world keeps its faults, its term, its settings and the IDs that an undo has discarded.
    func resetToSeed(clock: WorldClock.Mode? = nil) throws {
        let faults = engine.faults
        let settings = try clock.map { _ in try engine.store.access { try WorldSettings.stored($0, engine).changes } }
        let elections = try clock.map { _ in
            try engine.store.access { try Raft(engine: engine, db: $0).pastElections() }
        }
        try engine.store.clear()
        let usedIDs = exchange(&engine.usedIDs, with: [:])
        // Setting the clock of an untouched world does not count as a reset, so the generation is kept.
        let generation = engine.generation
        defer { if clock != nil { engine.generation = generation } }
        if clock == nil { shared.differences.forgetAll() }
        var key: SeededStore.Key?
        if awaitsSeed, case .frozen(let now)? = clock, let settings { key = .init(now: now, settings: settings) }
        if let key, let contents = seededStore?[key] {
            engine.store.take(contents)
        } else {
            try engine.store.access { db in
                if let settings { try WorldSettings.keep(ControlValues(settings), of: self, db) }
                try loadSeed(db, clock: clock)
            }
            if let key { seededStore?[key] = engine.store.contents }
        }
        if clock != nil, !usedIDs.isEmpty { try engine.store.access { try engine.keep(usedIDs: usedIDs, $0) } }
        try engine.store.access(reload)
        if let elections, elections > 0 {
            try engine.store.access { try Raft(engine: engine, db: $0).setPastElections(elections) }
        }
        if clock != nil, !faults.isEmpty {
            engine.faults = faults
            engine.faults.restart(at: engine.clock.latest)
        }
        engine.catchUp()
        noteSeeded()
    }

    /// Makes `seed` what the next reset loads, and returns its warnings. An invalid seed changes nothing.
    package func replaceSeed(with seed: WorldOptions.Seed) throws -> [String] {
        var changed = options
        changed.seed = seed
        let trial = try World(unopened: changed, databasePath: nil, document: document, wall: engine.clock.wall)
        try trial.engine.store.access { db in try trial.loadSeed(db, clock: nil) }
        options = changed
        return trial.scheduler0.seedWarnings + trial.seededJobWarnings
    }

    /// Fills an empty store from the seed the world was made with.
    private func loadSeed(_ db: Database, clock: WorldClock.Mode?) throws {
        try engine.transaction(db) {
            switch options.clock {
            case .real: engine.clock.set(clock ?? .real)
            case .frozen(let instant): engine.clock.set(clock ?? .frozen(instant))
            }
            try engine.saveClock(db)
            guard var seed = try seedDocument().objectValue else { throw WorldError.noObject(file: seedName) }
            if clock != nil { seed["clock"] = nil }
            try loadSeed(.json(seed), file: seedName, db)
            try switchOn(standing: options.faults, db)
            try keepOptions(db)
        }
    }

    /// Switches on faults of `--faults` and of a test run. A fault of the same name that is on already wins.
    func switchOn(standing names: [String], _ db: Database) throws {
        guard !names.isEmpty else { return }
        for name in names where !engine.faults.active.contains(where: { $0.name == name }) {
            engine.faults.switchOn(try FaultReader(world: self).read(row: ["name": .string(name)]))
        }
        try engine.keepFaults(db)
    }

    /// Fills an empty store from `source`, which error messages call `file`.
    func loadSeed(_ source: StateSource, file: String, _ db: Database) throws {
        try engine.transaction(db) {
            engine.createdAt = engine.clock.latest
            engine.faults.load([])
            try engine.keep("created_at", engine.createdAt.milliseconds, db)
            try scheduler0.start(db)
            try engine.agenda.reload(db)
            try shared.differences.loadingSeed {
                try StateDocument(world: self, db: db).read(source, file: file)
            }
        }
    }

    private static let quickstart = Result { try JSON.parse(Embedded.quickstart) }

    func seedDocument() throws -> JSON {
        switch options.seed {
        case .quickstart: try Self.quickstart.get()
        case .empty: Accounts.systemSeed
        case .document(let json, _): json
        }
    }

    private var seedName: String {
        switch options.seed {
        case .quickstart: "quickstart"
        case .empty: "empty"
        case .document(_, let name): name
        }
    }

    /// Reloads cached state from the database.
    func reload(_ db: Database) throws {
        sinkUsage = nil
        awaitsSeed = false
        try useSettings(db)
        try engine.reload(db)
        for api in apis { try api.reload(db) }
        engine.faults.load(try storedFaults(db))
        try Muting(api: scheduler0, db: db).reload()
    }

    func releaseHeldJobs(_ db: Database) throws { for api in apis { try api.releaseHeldJobs(db) } }

    func storedFaults(_ db: Database) throws -> [ActiveFault] {
        let rows = try engine.value("faults", db).map { try JSON.parse($0) }?.arrayValue ?? []
        return try rows.map(FaultReader(world: self).read(row:))
    }

    /// Resumes after a stop or a crash. Unless the clock is frozen, the runs that were missed meanwhile are skipped.
    ///
    /// Read in source: server-behaviour 6.2 (missed ticks).
    private func resume(_ db: Database) throws {
        if case .frozen(let instant) = options.clock, !engine.clock.isFrozen { engine.clock.set(.frozen(instant)) }
        try engine.transaction(db) {
            try WorldSettings.applyCommandLine(of: self, db)
            try Quota(api: scheduler0, db: db).applySettingIfChanged()
            for api in apis { try api.holdUnrunnableJobs(db) }
            try releaseHeldJobs(db)
            try RereadSpecs(api: scheduler0, db: db).planAgain()
        }
        // A new world is not checked, because a test may give it other settings.
        for api in apis { shared.hints += try api.stateNotices(db) }
        let faults = engine.faults.active.filter { $0.left(at: engine.clock.latest) != 0 }.map(\.name)
        if !faults.isEmpty {
            shared.hints.append(
                "resumed with active faults: \(faults.joined(separator: ", ")); \(suggested("faults off")) ends them")
        }
        guard !engine.clock.isFrozen else {
            return shared.hints.append(
                "resumed with the clock frozen at \(engine.clock.latest); no job runs until "
                    + "\(suggested("advance --next")) or \(suggested("clock run"))")
        }
        try engine.transaction(db) { try Planner(api: scheduler0, db: db).skipMissedTicks() }
    }
}
