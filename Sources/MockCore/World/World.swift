package import CivilTime
import WireJSON

/// An engine with its own database and clock, and the mocked APIs that use it. A world is synchronous and
/// deterministic: the same requests at the same instants get the same responses, byte for byte.
///
/// It is not `Sendable`, because it stays inside one actor, which passes it one request at a time.
package final class World {
    package internal(set) var options: WorldOptions
    package let document: APIDocument
    let engine: Engine
    let shared: SharedState
    let scheduler0: Scheduler0
    let flask: FlaskAPScheduler
    let apis: [any MockedAPI]
    var snapshots: [String: Snapshot] = [:]
    var history = ClockHistory()
    var reversal: Reversal?
    /// The worlds of a server share one.
    package var historyMemory = HistoryMemory()
    /// This is nil unless the server has a database and the world is the user's.
    package var stored: StoredWorld?
    var advancedJobs: AdvancedJobs?
    /// The number of webhooks for which a response waits, as that of a manual run or a resend does.
    package var awaitedWebhooks = 0
    var resumedCheckpoint: Result<Checkpoint, any Error>?
    var sinkUsage: Sinks.Usage?
    /// The store's change count just after the seed was loaded.
    private var changesWhenSeeded: Int64?

    /// Whether the seed has yet to be loaded: see ``init(awaitingSeed:sharing:document:wall:)``.
    package internal(set) var awaitsSeed = false
    var seededStore: SeededStore?

    private static let blank = Result {
        try EmptyDatabase(
            Schema([
                .init(
                    mark: "3 tables",
                    sql: EngineTables.all + Scheduler0Tables.all + FlaskTables.all + Sinks.tables),
                .init(mark: "4 platform credits, nodes", sql: [Scheduler0Tables.credits, Scheduler0Tables.nodes]),
                .init(mark: "5 outcomes of calls", sql: [FlaskTables.outcomes]),
                .init(mark: "6 quota stops", sql: [Scheduler0Tables.quotaStops]),
                .init(
                    mark: "7 written dates, batches, attempts",
                    sql: [Scheduler0Tables.writtenDatesAndBatches, Scheduler0Tables.attempts]),
                .init(mark: "8 manual runs", sql: [Scheduler0Tables.manualRuns]),
                .init(mark: "9 profiles", sql: [SettingsUpgrade.ofDatabase]),
            ]))
    }

    /// Builds the empty database and table descriptions ahead of time, so that the first world opens faster.
    package static func prepareTables() { _ = (blank, StateTable.scheduler0, FlaskAPScheduler.stateTables) }

    /// Opens the database at `databasePath`, or one in memory if that is nil. A new database gets the seed.
    package convenience init(
        options: WorldOptions, databasePath: String? = nil, stored: StoredWorld? = nil, document: APIDocument,
        wall: Instant
    ) throws {
        try self.init(unopened: options, databasePath: databasePath, document: document, wall: wall)
        self.stored = stored
        try stored?.load(into: self)
        do { try open(wall: wall) } catch let error as DatabaseError {
            throw WorldError.database(path: databasePath ?? ":memory:", reason: Store.reason(error))
        }
    }

    /// Creates a world without loading its seed or reading its stored state.
    init(unopened options: WorldOptions, databasePath: String?, document: APIDocument, wall: Instant) throws {
        self.options = options
        self.document = document
        let store: Store
        do {
            let blank = try Self.blank.get()
            if let databasePath {
                try DatabaseUpgrade(path: databasePath, schema: blank.schema, decrypt: options.decrypt).convertInPlace()
            }
            store = try Store(path: databasePath, blank)
        } catch {
            throw WorldError.database(path: databasePath ?? ":memory:", reason: Store.reason(error))
        }
        engine = Engine(store: store, wall: wall, baseURL: options.baseURL, seed: options.randomSeed)
        shared = SharedState(options)
        scheduler0 = try Scheduler0(engine: engine, shared: shared, options: options, document: document)
        flask = FlaskAPScheduler(engine: engine, shared: shared)
        apis = [scheduler0, flask]
        scheduler0.restoreWorld = { [unowned self] backup, db in try restore(backup, into: db) }
    }

    deinit { if history.lastNumber > 0 { historyMemory.keep([], lasting: [], of: self) } }

    /// Whether nothing has happened since the seed was loaded.
    var isUntouched: Bool {
        engine.store.totalChanges == changesWhenSeeded
    }

    func noteSeeded() { changesWhenSeeded = engine.store.totalChanges }

    /// Whether the world holds so much data that a request may be slow.
    package var isLarge: Bool { engine.store.isLarge }

    /// Marks the contents as no longer the seed's, so that setting the clock does not load the seed again.
    func noteTouched() { changesWhenSeeded = nil }

    // MARK: The server's access to the engine

    /// See `Engine.generation`.
    package var generation: Int { engine.generation }

    package var hasLostDatabase: Bool { engine.store.lostFileError != nil }

    /// Moves the write-ahead log into the database file and closes it.
    package func closeDatabase() throws { try engine.store.close() }

    /// See ``WorldsFile/rest()``.
    package func restDatabase() -> Bool { engine.store.rest() }

    /// Stores the time of a ticking clock, so that it goes on from there after a restart.
    package func saveTickingClock(wall: Instant) throws {
        guard case .ticking = engine.clock.mode, !engine.store.isInMemory || stored != nil else { return }
        // A run that has fallen due during the stop must not count as missed.
        engine.clock.observe(engine.nextWakeUp.map { min(wall, $0 - .milliseconds(1)) } ?? wall)
        try engine.store.access(engine.saveClock)
    }

    /// The time on the world's clock, given the wall-clock time.
    package func now(wall: Instant) -> Instant {
        engine.clock.observe(wall)
        return engine.clock.latest
    }

    /// This world's URL, such as `http://127.0.0.1:7070/worlds/a`. It is final only once the server listens.
    package var baseURL: String {
        get { engine.baseURL }
        set { engine.baseURL = newValue }
    }

    /// Returns the differences from the real server whose counts have changed since the last call.
    package func takeDifferences() -> [Differences.Entry] { shared.differences.takeNews() }

    /// Links differences to the request that caused them, by its ID in the request log.
    package func note(request id: Int64, of differences: [Difference]) {
        shared.differences.note(request: id, of: differences)
    }

    /// The runs that have failed without a webhook since the last call.
    package func takeFailedRuns() -> [FailedRun] { exchange(&shared.failedRuns, with: FailedRuns()).all }

    package func takeReplacedFailures() -> [ReplacedFailure] { exchange(&shared.replacedFailures, with: []) }

    /// The IDs of the jobs that were removed without their last run since the last call.
    package func takeDroppedJobs() -> [String] { exchange(&shared.droppedJobs, with: []) }

    /// Returns the hints for the server's log that were added since the last call.
    package func takeHints() -> [String] {
        defer { shared.hints = [] }
        return shared.hints
    }

    /// The warnings about jobs of the last seed that may not run as their author expects.
    package var seededJobWarnings: [String] { shared.seededJobWarnings }

    /// Internal errors, such as a failed SQL statement. The server logs and removes them.
    package var failures: [String] {
        get { engine.failures }
        set { engine.failures = newValue }
    }

    package func takeFailures() -> [String] { exchange(&engine.failures, with: []) }

    /// The wall-clock time at which to call `tick`, or nil if nothing will fall due by itself.
    package var nextWakeUp: Instant? { engine.nextWakeUp }

    /// Runs everything that has fallen due. Call it at `nextWakeUp`, and then call `takeDeliveries`.
    package func tick(wall: Instant) {
        engine.clock.observe(wall)
        do { try loadAwaitedSeed() } catch { engine.failures.append("\(error)") }
        engine.catchUp()
    }

    /// Returns the deliveries created since the last call. The caller must pass the outcome of each to `settle`.
    package func takeDeliveries() -> [Delivery] { engine.deliveries.takeOutbox() }

    /// Copies a webhook, with a new time and the faults that apply now.
    func again(_ delivery: Delivery, at time: Instant) -> Delivery {
        var copy = delivery
        copy.cause.at = time
        copy.headers = delivery.headers.map { $0.name == Delivery.timeHeader ? ($0.name, "\(copy.cause.at)") : $0 }
        (copy.fault, copy.cause.faults) = (nil, [])
        (copy.copies, copy.purpose) = (nil, .run)
        return engine.withFaults(copy)
    }

    package func settle(_ id: Delivery.ID, succeeded: Bool, wall: Instant) {
        engine.clock.observe(wall)
        engine.settle(id, succeeded ? .success : .failure)
    }

    /// Returns the response to a request that was waiting for this webhook's result.
    package func finish(_ webhook: PendingWebhook, _ result: WebhookResult, wall: Instant) -> HTTPResponse {
        engine.clock.observe(wall)
        do { return try webhook.finish(engine, result) } catch { return response(toInternalError: error) }
    }

    /// Logs an error of the mock itself, and returns a 500 that names it.
    package func response(toInternalError error: any Error) -> HTTPResponse {
        engine.failures.append("\(error)")
        return ControlError.ours(error).response
    }

    /// Whether the world still waits for this delivery's outcome. After a reset it no longer does.
    package func awaits(_ id: Delivery.ID) -> Bool { engine.deliveries.awaits(id) }

    package var lastWebhookID: Delivery.ID { engine.deliveries.lastID }

    /// How long a receiver may take to respond, or nil if there is no limit.
    package var webhookTimeout: Span? { (scheduler0.options.webhookTimeout ?? .after(Delivery.timeLimit)).limit }

    package var isClockFrozen: Bool { engine.clock.isFrozen }

    /// Whether the clock stands still until deliveries have completed.
    package var standsForDeliveries: Bool {
        engine.clock.isFrozen && engine.deliveries.awaitsOutcomes && !engine.deliveries.isEndless
    }
}
