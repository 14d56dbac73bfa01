import CScheduler0Library
import Logging
import MockCore
import Sockets
import Synchronization

/// The worlds of one server. The default world is created at the start, and each named world on first use. That
/// is also when a stored world is read, unless it has jobs that run by themselves.
final class Worlds: Sendable {
    /// The configuration and shared services from which every world of a server is created.
    struct Recipe: Sendable {
        var options: WorldOptions
        /// The default world's database file. All other worlds are in memory, and are stored beside it.
        var databasePath: String?
        var document: APIDocument
        var clock: WallClock
        var deliveryClient: HTTPDeliveryClient
        var statistics: Statistics
        var logger: Logger
        /// The maximum number of worlds, not counting the default one.
        var limit: Int
        /// The budget that the logs of all worlds share.
        let logBudget: LogBudget
        let seededStore = SeededStore()
        let aliases = WorldAliases()
        let historyMemory = HistoryMemory()
        var instruments = Instruments()
        var certificate: ServerCertificate?
    }

    /// A registry entry, whose world either exists or is still being created.
    private enum Place {
        case made(ServedWorld)
        case making(Task<Result<ServedWorld, WorldProblem>, Never>)

        /// The world, or nil while it is being created.
        var world: ServedWorld? { if case .made(let world) = self { world } else { nil } }

        /// Returns the world, waiting for its creation if necessary.
        func finished() async throws(WorldProblem) -> ServedWorld {
            switch self {
            case .made(let world): world
            case .making(let task): try await task.value.get()
            }
        }
    }

    private struct Registry {
        var places: [WorldName: Place] = [:]
        /// The stored worlds that have not been read yet, each with whether it has jobs that run by themselves.
        var unread: [WorldName: Bool] = [:]
        var isStopped = false
        /// The worlds of tests that have ended, by `WorldName.number`, in two generations to bound their memory.
        var closed: (recent: Set<UInt64>, older: Set<UInt64>) = ([], [])

        /// The name of an unread world as the file has it, which may be another Unicode form.
        func stored(_ name: WorldName) -> WorldName? { unread.index(forKey: name).map { unread[$0].key } }
    }

    /// Whether the seed loads as quickly as an ordinary request is handled. If so, it is loaded on the caller's thread,
    /// because switching threads would double the time.
    let loadsSeedQuickly: Bool
    let unnamedTests = UnnamedTests()
    private let recipe: Recipe
    let file: WorldsFile?
    private let registry = Mutex(Registry())
    private let givesMemoryBack = Atomic(false)

    /// Creates the default world. It throws if the database is unreadable or the seed is invalid, for example.
    init(_ recipe: Recipe) throws {
        self.recipe = recipe
        loadsSeedQuickly = recipe.options.seed.isSmall
        file = try recipe.databasePath.map { try WorldsFile(beside: $0) { recipe.logger.warning("\($0)") } }
        let world = try Self.make(.default, recipe, file: file)
        let stored = try file?.worlds() ?? []
        registry.withLock { registry in
            for (text, isRunning) in stored { if let name = WorldName(text) { registry.unread[name] = isRunning } }
            registry.unread[.default] = nil
            registry.places[.default] = .made(world)
        }
    }

    /// Gives the default world its first turn, which sets its alarm and passes on the findings about its seed.
    /// The stored worlds with running jobs follow in the background.
    func start() async {
        await find(.default)?.actor.worldChanged()
        if let file { Task(executorPreference: LongWork.threads) { await self.rest(file) } }
        let running = registry.withLock { $0.unread.filter(\.value).keys }
        guard !running.isEmpty else { return }
        Task(executorPreference: LongWork.threads) {
            for name in running.sorted() where !self.registry.withLock({ $0.isStopped }) { _ = self.find(name) }
        }
    }

    var certificate: ServerCertificate? { recipe.certificate }
    var aliases: WorldAliases { recipe.aliases }

    /// The world of that name, if there is one.
    func find(_ name: WorldName) -> ServedWorld? {
        let name = aliases.resolve(name)
        let (place, isUnread) = registry.withLock { ($0.places[name], $0.unread[name] != nil) }
        guard isUnread else { return place?.world }
        do { try create(name) } catch { recipe.logger.error("\(error.error); \(error.hint)") }
        return registry.withLock { $0.places[name] }?.world
    }

    /// The prefix of a world's Flask-APScheduler API, or the one that it would get if there is no such world yet.
    func flaskPrefix(of name: WorldName) -> String {
        find(name)?.flaskPrefix.current ?? recipe.options.initialFlaskPrefix
    }

    /// Returns the world of that name, and creates it if it does not exist yet.
    ///
    /// - Parameter awaitsSeed: A new world loads its seed after the settings and the clock that the caller sets next.
    /// - Parameter isForTest: A new world is not stored.
    func open(_ name: WorldName, awaitsSeed: Bool = false, isForTest: Bool = false) async throws(WorldProblem)
        -> ServedWorld
    {
        if let world = find(name) { return world }
        // A stored world that cannot be read must keep its entry.
        let isUnread = registry.withLock { $0.unread[name] != nil }
        let world =
            try await loadsSeedQuickly || awaitsSeed || isUnread
            ? makeHere(name, awaitsSeed: awaitsSeed, isForTest: isForTest) : makeAside(name)
        await world.actor.worldChanged()
        return world
    }

    /// Creates the world if there is none yet, for a caller that cannot suspend.
    func create(_ name: WorldName) throws(WorldProblem) {
        guard registry.withLock({ $0.places[name] == nil }) else { return }
        let world = try make(name).get()
        let place = try place(name) { .made(world) }
        Task { await place.world?.actor.worldChanged() }
    }

    /// Creates a world on the caller's thread. Two concurrent callers may each create one, but both get the one that
    /// was registered first.
    private func makeHere(_ name: WorldName, awaitsSeed: Bool, isForTest: Bool) async throws(WorldProblem)
        -> ServedWorld
    {
        let world = try make(name, awaitsSeed: awaitsSeed, isForTest: isForTest).get()
        return try await place(name) { .made(world) }.finished()
    }

    private func makeAside(_ name: WorldName) async throws(WorldProblem) -> ServedWorld {
        let place = try place(name) { .making(Task(executorPreference: LongWork.threads) { self.make(name) }) }
        if case .making(let task) = place {
            let world = try? await place.finished()
            // Register the world unless it was dropped meanwhile. If its creation failed, the name becomes free again.
            registry.withLock { if case .making(task) = $0.places[name] { $0.places[name] = world.map(Place.made) } }
        }
        return try await place.finished()
    }

    private func place(_ name: WorldName, otherwise new: () -> Place) throws(WorldProblem) -> Place {
        try registry.withLock { registry throws(WorldProblem) -> Place in
            if let place = registry.places[name] { return place }
            guard !registry.isStopped else { throw .stopping }
            if registry.closed.recent.contains(name.number) || registry.closed.older.contains(name.number) {
                throw .testEnded(name)
            }
            let name = registry.stored(name) ?? name
            let isStored = registry.unread.removeValue(forKey: name) != nil
            guard isStored || registry.places.count + registry.unread.count <= recipe.limit else {
                throw .tooMany(limit: recipe.limit)
            }
            let place = new()
            registry.places[name] = place
            return place
        }
    }

    private func make(_ name: WorldName, awaitsSeed: Bool = false, isForTest: Bool = false) -> Result<
        ServedWorld, WorldProblem
    > {
        // A stored world that cannot be read is never replaced by a new one.
        let stored = registry.withLock { $0.stored(name) }
        let (name, isStored) = (stored ?? name, stored != nil)
        let file = isStored || !isForTest && !name.isOfContractSuite ? file : nil
        return Result { try Self.make(name, recipe, file: file, awaitsSeed: awaitsSeed && !isStored) }.mapError {
            .cannotMake(name, "\($0)")
        }
    }

    /// The names of all worlds, with the default world first.
    var names: [WorldName] {
        let names = registry.withLock { Array($0.places.keys) + $0.unread.keys }
        return [.default] + names.filter { $0 != .default }.sorted()
    }

    /// The worlds in memory.
    var loaded: [ServedWorld] { registry.withLock { $0.places.values.compactMap(\.world) } }

    /// Deletes a world, and returns whether it did. The default world cannot be deleted.
    func drop(_ name: WorldName) async throws(WorldProblem) -> Bool {
        guard name != .default else { return false }
        let wasUnread = try await removeFromFile(name)
        aliases.removeAll(of: name)
        guard let place = registry.withLock({ $0.places.removeValue(forKey: name) }),
            let world = try? await place.finished()
        else { return wasUnread }
        await world.actor.stop(with: AdminProblem.dropped.response, isDeleted: true)
        giveMemoryBack()
        return true
    }

    /// Returns whether it was in the file alone. The name is still taken meanwhile, so no new world reads the old rows.
    private func removeFromFile(_ name: WorldName) async throws(WorldProblem) -> Bool {
        guard let file else { return false }
        let (place, unread) = registry.withLock { ($0.places[name], $0.stored(name)) }
        do {
            if let unread { try file.remove(unread.text) }
            try await (try? place?.finished())?.withTurn { try $0.world.removeFromFile() }
        } catch {
            throw .cannotDelete(name, "\(file.path): \(error)")
        }
        registry.withLock { $0.unread[name] = nil }
        return unread != nil
    }

    /// Drops a test's world. A late request gets an error instead of creating it again.
    func close(_ name: WorldName) async {
        registry.withLock { registry in
            if registry.closed.recent.count >= 50_000 { registry.closed = ([], registry.closed.recent) }
            _ = registry.closed.recent.insert(name.number)
        }
        do { _ = try await drop(name) } catch { recipe.logger.error("\(error.error)") }
    }

    /// Lets a new test use the name.
    func reopen(_ name: WorldName) {
        registry.withLock { registry in
            _ = registry.closed.recent.remove(name.number)
            _ = registry.closed.older.remove(name.number)
        }
    }

    var statistics: Statistics { recipe.statistics }
    var clock: WallClock { recipe.clock }
    var webhookHosts: WebhookHosts { recipe.deliveryClient.hosts }

    /// Returns free memory to the system. This scans all memory, so worlds dropped within a second share one pass.
    private func giveMemoryBack() {
        guard !givesMemoryBack.exchange(true, ordering: .relaxed) else { return }
        Task(executorPreference: LongWork.threads) {
            try? await Task.sleep(for: .seconds(1))
            self.givesMemoryBack.store(false, ordering: .relaxed)
            give_back_free_memory()
        }
    }

    /// Ends all waiting in every world. Requests to existing worlds are still handled.
    func stop() async {
        let places = registry.withLock { registry in
            registry.isStopped = true
            return Array(registry.places.values)
        }
        for place in places { await place.world?.actor.stop(with: AdminProblem.stopping.response, isDeleted: false) }
    }

    /// Called after the last request, so that the files are complete without their write-ahead logs.
    func closeDatabase() async {
        let places = registry.withLock { file == nil ? $0.places.filter { $0.key == .default } : $0.places }
        for world in places.values.compactMap(\.world) {
            do { try await world.withTurn { try $0.world.writeHeldOutcomes() } } catch {
                recipe.logger.warning("some answered webhooks will be sent again at the next start: \(error)")
            }
            do { try await world.withTurn { try $0.world.saveTickingClock(wall: $0.wall) } } catch {
                recipe.logger.warning("the clock will be earlier at the next start: \(error)")
            }
            await world.withTurn { $0.world.storeChanges() }
        }
        await find(.default)?.withTurn { $0.world.renewStamp() }
        file?.close()
        defer { do { try file?.settleLogs() } catch { recipe.logger.warning("\(error)") } }
        do { try await find(.default)?.withTurn { try $0.world.closeDatabase() } } catch {
            if (error as? DatabaseError)?.isLostFile == true { return recipe.logger.error("\(error)") }
            recipe.logger.warning("keep the -wal file with the database, because it still holds data: \(error)")
        }
    }

    private static func make(_ name: WorldName, _ recipe: Recipe, file: WorldsFile?, awaitsSeed: Bool = false) throws
        -> ServedWorld
    {
        var options = recipe.options
        options.baseURL += name.basePath
        // Worlds are isolated, so each has its own backup folder and derives its secrets from its own random seed.
        options.backupDirectory += name.folder
        if name != .default { options.randomSeed ^= name.number }
        return try ServedWorld(name: name, options: options, awaitsSeed: awaitsSeed, file: file, recipe)
    }
}
