import CScheduler0Library
import Logging
import MockCore
import Synchronization

/// The worlds of one server: the default one, made at start, and the named ones, each made at its first use.
final class Worlds: Sendable {
    /// What every world of a server is made from.
    struct Recipe: Sendable {
        var options: WorldOptions
        /// Of the default world; the others live in memory.
        var databasePath: String?
        var document: APIDocument
        var clock: WallClock
        var deliveryClient: any DeliveryClient
        var statistics: Statistics
        var logger: Logger
        /// Worlds beside the default one.
        var limit: Int
        /// What the logs of all worlds share.
        let logBudget: LogBudget
        let seededStore = SeededStore()
        var instruments = Instruments()
    }

    /// A name that somebody has used, and the world that is made for it or there already.
    enum Place {
        case made(WorldActor)
        case making(Task<Result<WorldActor, WorldProblem>, Never>)

        /// The world, if it is there already.
        var world: WorldActor? { if case .made(let world) = self { world } else { nil } }

        /// The world, as soon as it is there.
        func finished() async throws(WorldProblem) -> WorldActor {
            switch self {
            case .made(let world): world
            case .making(let task): try await task.value.get()
            }
        }
    }

    private struct Shelf {
        var places: [WorldName: Place] = [:]
        var isStopped = false
        /// The worlds of tests that have ended, by `WorldName.number`, in two generations to bound their memory.
        var closed: (recent: Set<UInt64>, older: Set<UInt64>) = ([], [])
    }

    /// Whether the seed is loaded in the time of an ordinary request: to hand that to another thread would double it.
    let loadsSeedQuickly: Bool
    private let recipe: Recipe
    private let shelf = Mutex(Shelf())
    private let givesMemoryBack = Atomic(false)

    /// Makes the default world. Errors are the core's: an unreadable database, a wrong seed.
    init(_ recipe: Recipe) throws {
        self.recipe = recipe
        loadsSeedQuickly = recipe.options.seed.isSmall
        let world = try Self.make(.default, recipe)
        shelf.withLock { $0.places[.default] = .made(world) }
        Task { await world.wakeUp() }
    }

    /// The world of that name, if there is one.
    func find(_ name: WorldName) -> WorldActor? { shelf.withLock { $0.places[name] }?.world }

    /// The world of that name, made now if there is none yet.
    ///
    /// - Parameter awaitsSeed: A new world loads its seed after the settings and the clock that the caller sets next.
    func open(_ name: WorldName, awaitsSeed: Bool = false) async throws(WorldProblem) -> WorldActor {
        if let world = find(name) { return world }
        let world = try await loadsSeedQuickly || awaitsSeed ? makeHere(name, awaitsSeed: awaitsSeed) : makeAside(name)
        await world.wakeUp()
        return world
    }

    /// As `open`, for a caller that cannot suspend. The world may still be in the making for another caller.
    func openNow(_ name: WorldName) throws(WorldProblem) -> Place {
        if let place = shelf.withLock({ $0.places[name] }) { return place }
        let world = try make(name).get()
        let place = try place(name) { .made(world) }
        Task { await place.world?.wakeUp() }
        return place
    }

    /// Of two first calls each may make one; both get that which was on the shelf first.
    private func makeHere(_ name: WorldName, awaitsSeed: Bool) async throws(WorldProblem) -> WorldActor {
        let world = try make(name, awaitsSeed: awaitsSeed).get()
        return try await place(name) { .made(world) }.finished()
    }

    private func makeAside(_ name: WorldName) async throws(WorldProblem) -> WorldActor {
        let place = try place(name) { .making(Task(executorPreference: LongWork.threads) { self.make(name) }) }
        if case .making(let task) = place {
            let world = try? await place.finished()
            // Unless it was dropped meanwhile. What could not be made leaves its name free.
            shelf.withLock { if case .making(task) = $0.places[name] { $0.places[name] = world.map(Place.made) } }
        }
        return try await place.finished()
    }

    private func place(_ name: WorldName, otherwise new: () -> Place) throws(WorldProblem) -> Place {
        try shelf.withLock { shelf throws(WorldProblem) -> Place in
            if let place = shelf.places[name] { return place }
            guard !shelf.isStopped else { throw .stopping }
            if shelf.closed.recent.contains(name.number) || shelf.closed.older.contains(name.number) {
                throw .testEnded(name)
            }
            guard shelf.places.count <= recipe.limit else { throw .tooMany(limit: recipe.limit) }
            let place = new()
            shelf.places[name] = place
            return place
        }
    }

    private func make(_ name: WorldName, awaitsSeed: Bool = false) -> Result<WorldActor, WorldProblem> {
        Result { try Self.make(name, recipe, awaitsSeed: awaitsSeed) }.mapError { .cannotMake(name, "\($0)") }
    }

    /// Every world that is there, the default one first.
    var names: [WorldName] {
        let names = shelf.withLock { Array($0.places.keys) }
        return [.default] + names.filter { $0 != .default }.sorted()
    }

    /// Forgets a world; false when there is none. The default world stays.
    func drop(_ name: WorldName) async -> Bool {
        guard name != .default, let place = shelf.withLock({ $0.places.removeValue(forKey: name) }),
            let world = try? await place.finished()
        else { return false }
        await world.stop(because: .dropped)
        giveMemoryBack()
        return true
    }

    /// Drops a test's world. A late request gets an error instead of creating it again.
    func close(_ name: WorldName) async {
        shelf.withLock { shelf in
            if shelf.closed.recent.count >= 50_000 { shelf.closed = ([], shelf.closed.recent) }
            _ = shelf.closed.recent.insert(name.number)
        }
        _ = await drop(name)
    }

    /// Lets a new test use the name.
    func reopen(_ name: WorldName) {
        shelf.withLock { shelf in
            _ = shelf.closed.recent.remove(name.number)
            _ = shelf.closed.older.remove(name.number)
        }
    }

    var statistics: Statistics { recipe.statistics }

    /// Once for all worlds that are dropped within a second, since it goes through all memory.
    private func giveMemoryBack() {
        guard !givesMemoryBack.exchange(true, ordering: .relaxed) else { return }
        Task(executorPreference: LongWork.threads) {
            try? await Task.sleep(for: .seconds(1))
            self.givesMemoryBack.store(false, ordering: .relaxed)
            give_back_free_memory()
        }
    }

    /// Ends whatever waits in any world; calls are answered still.
    func stop() async {
        let places = shelf.withLock { shelf in
            shelf.isStopped = true
            return Array(shelf.places.values)
        }
        for place in places { await place.world?.stop(because: .stopping) }
    }

    private static func make(_ name: WorldName, _ recipe: Recipe, awaitsSeed: Bool = false) throws -> WorldActor {
        var options = recipe.options
        options.baseURL += name.basePath
        // Worlds never see each other, nor the backups of another, nor its secrets.
        options.backupDirectory += name.folder
        if name != .default { options.randomSeed ^= name.number }
        return try WorldActor(name: name, options: options, awaitsSeed: awaitsSeed, recipe)
    }
}
