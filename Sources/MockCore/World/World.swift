public import CivilTime
import WireJSON

/// A world: an engine with its own database and clock, and the APIs in front of it. Synchronous and deterministic; the
/// same calls at the same instants give the same answers, byte for byte.
///
/// Not `Sendable`: a world lives inside one actor, which calls it for one request after the other.
public final class World {
    public internal(set) var options: WorldOptions
    public let document: APIDocument
    let engine: Engine
    let shared: SharedState
    let scheduler0: Scheduler0
    let flask: FlaskAPScheduler
    let apis: [any MockedAPI]
    var snapshots: [String: Snapshot] = [:]
    var resumedCheckpoint: Result<Checkpoint, any Error>?
    var sinkExtent: Sinks.Extent?
    /// How much the store had been written to when the seed was loaded.
    private var changesWhenSeeded: Int64?

    /// Whether the seed has yet to be loaded: see ``init(awaitingSeed:sharing:document:wall:)``.
    package internal(set) var awaitsSeed = false
    var seededStore: SeededStore?

    private static let blank = Result {
        try Blank(
            Schema([
                .init(
                    mark: "3 tables",
                    sql: EngineTables.all + Scheduler0Tables.all + FlaskTables.all + Sinks.tables),
                .init(mark: "4 platform credits, nodes", sql: [Scheduler0Tables.credits, Scheduler0Tables.nodes]),
                .init(mark: "5 outcomes of calls", sql: [FlaskTables.outcomes]),
                .init(mark: "6 quota stops", sql: [Scheduler0Tables.quotaStops]),
            ]))
    }

    /// Makes the tables that all worlds begin with.
    public static func prepareTables() { _ = (blank, StateTable.scheduler0, FlaskAPScheduler.stateTables) }

    /// Opens the database at `databasePath` (nil: in memory) and seeds it when it is new.
    public convenience init(
        options: WorldOptions, databasePath: String? = nil, document: APIDocument, wall: Instant
    ) throws {
        try self.init(unopened: options, databasePath: databasePath, document: document, wall: wall)
        do { try open(wall: wall) } catch let error as DatabaseError {
            throw WorldError.database(path: databasePath ?? ":memory:", reason: Store.reason(error))
        }
    }

    /// A world that takes nothing over from its store yet.
    init(unopened options: WorldOptions, databasePath: String?, document: APIDocument, wall: Instant) throws {
        self.options = options
        self.document = document
        let store: Store
        do {
            let blank = try Self.blank.get()
            if let databasePath { try DatabaseUpgrade(path: databasePath, schema: blank.schema).convertInPlace() }
            store = try Store(path: databasePath, blank)
        } catch {
            throw WorldError.database(path: databasePath ?? ":memory:", reason: Store.reason(error))
        }
        engine = Engine(store: store, wall: wall, baseURL: options.baseURL, seed: options.randomSeed)
        shared = SharedState(options)
        scheduler0 = try Scheduler0(engine: engine, shared: shared, options: options, document: document)
        flask = FlaskAPScheduler(engine: engine, shared: shared)
        apis = [scheduler0, flask]
        scheduler0.reloadWorld = { [unowned self] db in try reload(db) }
    }

    /// Whether nothing has happened since the seed was loaded.
    var isUntouched: Bool {
        engine.store.totalChanges == changesWhenSeeded
    }

    func noteSeeded() { changesWhenSeeded = engine.store.totalChanges }

    /// Whether it holds so much that a call may take long.
    public var isLarge: Bool { engine.store.isLarge }

    /// What is there now is no seed, or was not loaded here.
    func noteTouched() { changesWhenSeeded = nil }

    // MARK: What the server has to know of the engine

    /// See `Engine.generation`.
    package var generation: Int { engine.generation }

    /// Moves the write-ahead log into the database file and closes it.
    package func closeDatabase() throws { try engine.store.close() }

    /// What the world's clock shows.
    public func now(wall: Instant) -> Instant {
        engine.clock.observe(wall)
        return engine.clock.latest
    }

    /// Where this world is reached, `http://127.0.0.1:7070/worlds/a`; known once the server listens.
    public var baseURL: String {
        get { engine.baseURL }
        set { engine.baseURL = newValue }
    }

    /// What the real server would have done otherwise, as far as it was reported since the last call.
    public func takeDifferences() -> [Differences.Entry] { shared.differences.takeNews() }

    /// A request that has met differences has the ID `id` in the request log.
    public func note(request id: Int64, of differences: [Difference]) {
        shared.differences.note(request: id, of: differences)
    }

    /// The runs that have failed without a webhook since the last call.
    package func takeFailedRuns() -> [FailedRun] { exchange(&shared.failedRuns, with: FailedRuns()).all }

    /// Advice for whoever reads the log, since the last call.
    public func takeHints() -> [String] {
        defer { shared.hints = [] }
        return shared.hints
    }

    /// Failures that are ours (a failing statement), for the log; the caller empties it.
    public var failures: [String] {
        get { engine.failures }
        set { engine.failures = newValue }
    }

    /// Wall instant of the next thing due; nil when nothing is, or when the clock is frozen.
    public var nextWakeUp: Instant? { engine.nextWakeUp }

    /// Runs what fell due. Call at `nextWakeUp`, then take the deliveries.
    public func tick(wall: Instant) {
        engine.clock.observe(wall)
        do { try loadAwaitedSeed() } catch { engine.failures.append("\(error)") }
        engine.catchUp()
    }

    /// The deliveries launched since the last call; each must come back through `settle`.
    public func takeDeliveries() -> [Delivery] { engine.deliveries.takeOutbox() }

    /// The same webhook, to be sent now.
    public func again(_ delivery: Delivery) -> Delivery {
        var copy = delivery
        copy.cause.at = engine.clock.latest
        copy.headers = delivery.headers.map { $0.name == Delivery.timeHeader ? ($0.name, "\(copy.cause.at)") : $0 }
        (copy.fault, copy.cause.faults) = (nil, [])
        (copy.copies, copy.isCopy) = (nil, false)
        return engine.withFaults(copy)
    }

    public func settle(_ id: Delivery.ID, succeeded: Bool, wall: Instant) {
        engine.clock.observe(wall)
        engine.settle(id, succeeded ? .success : .failure)
    }

    /// The call of a webhook was made.
    public func finish(_ webhook: PendingWebhook, _ result: WebhookResult, wall: Instant) -> HTTPResponse {
        engine.clock.observe(wall)
        do { return try webhook.finish(engine, result) } catch {
            engine.failures.append("\(error)")
            return ControlError.ours(error).response
        }
    }

    /// Whether the outcome of the delivery still matters: a world that was reset has forgotten it.
    public func awaits(_ id: Delivery.ID) -> Bool { engine.deliveries.awaits(id) }

    package var lastWebhookID: Delivery.ID { engine.deliveries.lastID }

    /// How long a receiver may take to respond; nil when there is no limit.
    package var webhookTimeout: Span? { (scheduler0.options.webhookTimeout ?? .after(Delivery.timeLimit)).limit }

    package var isClockFrozen: Bool { engine.clock.isFrozen }

    /// Whether the clock stands still until deliveries have completed.
    public var standsForDeliveries: Bool { engine.clock.isFrozen && engine.deliveries.awaitsOutcomes }
}
