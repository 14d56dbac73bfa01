import CivilTime
package import ContractReport
import Crypto
import MockCore

/// A world as the server holds it: its actor and its observers. Only this type knows which observers there are.
final class ServedWorld: Sendable {
    let actor: WorldActor
    let requests: RequestLog
    let deliveries: DeliveryLog
    let pending: PendingDeliveries
    let failures = FailureLog()
    let logResets: LogResets
    let flaskPrefix: WorldPrefix
    let reports: WorldReports
    let events: WorldEvents
    let recorder: Recorder
    let followers: ClockFollowers
    let otherClock: OtherClock
    let test = RunningTest()
    let sweep: WorldSweep
    /// Only the default world has this, and only if the server was started with a recording.
    let replay: ReplayClient?
    let inputFiles: @Sendable () -> [String]

    /// - Parameter awaitsSeed: The world loads its seed after the settings and the clock that a test sets next.
    /// - Parameter file: Where the world is stored.
    init(name: WorldName, options: WorldOptions, awaitsSeed: Bool, file: WorldsFile?, _ recipe: Worlds.Recipe) throws {
        let instruments = recipe.instruments
        let replayed = name == .default ? instruments.replay : nil
        let path = name == .default ? recipe.databasePath : nil
        let began = replayed?.began ?? recipe.clock.now
        var chosen = replayed?.options ?? options
        chosen.backupDirectory = options.backupDirectory
        chosen.decrypt = { box, key in
            try? Array(AES.GCM.open(AES.GCM.SealedBox(combined: box), using: SymmetricKey(data: key)))
        }
        let world: World
        if let checkpoint = replayed?.checkpoint {
            world = try World(at: checkpoint, options: chosen, document: recipe.document, wall: began)
        } else if replayed?.awaitsSeed ?? awaitsSeed {
            world = try World(awaitingSeed: chosen, sharing: recipe.seededStore, document: recipe.document, wall: began)
            world.stored = file.map { StoredWorld(name: name.text, in: $0) }
        } else {
            world = try World(
                options: chosen, databasePath: path, stored: file.map { StoredWorld(name: name.text, in: $0) },
                document: recipe.document, wall: began)
        }
        world.historyMemory = recipe.historyMemory

        flaskPrefix = WorldPrefix(world.awaitsSeed ? chosen.initialFlaskPrefix : world.flaskPrefix)
        requests = RequestLog(in: recipe.logBudget)
        deliveries = DeliveryLog(in: recipe.logBudget)
        logResets = LogResets(requests, deliveries, failures)
        events = WorldEvents(clock: recipe.clock)
        followers = ClockFollowers(clock: recipe.clock)
        otherClock = OtherClock(beside: followers)
        pending = PendingDeliveries(clock: recipe.clock, events: events)
        recorder = Recorder(
            world, name: name.text, from: replayed?.checkpoint, wall: began, budget: recipe.logBudget,
            archive: instruments.archive)
        sweep = WorldSweep(of: name, session: instruments.sweep, recorder: recorder)
        reports = WorldReports(of: name, server: recipe.statistics) { [sweep] in sweep.hasVariant }
        inputFiles = instruments.inputFiles
        let log = ServerLog(of: name, logger: recipe.logger, statistics: recipe.statistics)

        var observers: [any WorldObserver] = [
            sweep, recorder, logResets, deliveries, pending, failures, flaskPrefix, reports, events, log,
        ]
        observers += [followers, otherClock]
        var overHTTP = recipe.deliveryClient
        overHTTP.noteUnlisted = { [reports, statistics = recipe.statistics] host in
            statistics.add(host)
            reports.add(host)
        }
        let live = FollowedClient(followers: followers, client: overHTTP)
        let ofReplay = instruments.replay.map { _ in
            ReplayClient(isReplaying: replayed != nil, afterwards: options.forwardTo == nil ? nil : live)
        }
        replay = replayed == nil ? nil : ofReplay
        let client: any DeliveryClient = ofReplay ?? live
        if let replay { observers.append(replay) }
        let isAlias: @Sendable (String, Delivery.ID) -> Bool = { [aliases = recipe.aliases] text, _ in
            WorldName(text).map(aliases.resolve) == name
        }
        actor = WorldActor(
            world, wall: began, clock: recipe.clock, followsClock: instruments.replay == nil, client: client,
            middleware: sweep, observers: observers, lastDeliveryID: replayed?.lastDeliveryID ?? 0,
            isAlias: replayed?.isAlias ?? isAlias)
    }

    /// Reports and logs a request whose response is ready. This rarely needs a turn of the actor.
    func log(_ row: RequestRow, _ request: APIRequest) async {
        reports.add(row, request)
        await log(unreported: row)
    }

    func log(unreported row: RequestRow) async {
        let (id, isAwaited) = requests.rows.append(row)
        events.didLog(row, id: id)
        guard isAwaited || !row.differences.isEmpty else { return }
        await Self.didLog(row.differences, id: id, in: actor)
    }

    private static func didLog(_ differences: [Difference], id: Int64, in actor: isolated WorldActor) {
        actor.turn.world.note(request: id, of: differences)
        actor.wakeWaitingRequests()
    }

    /// Runs `body` in a turn of the actor.
    func withTurn<Value: Sendable>(_ body: @Sendable (WorldTurn) throws -> Value) async rethrows -> Value {
        try await Self.run(body, in: actor)
    }

    private static func run<Value: Sendable>(
        _ body: @Sendable (WorldTurn) throws -> Value, in actor: isolated WorldActor
    ) rethrows -> Value {
        actor.beginTurn()
        defer { actor.logFailures() }
        return try body(actor.turn)
    }
}

/// What a command attaches to the worlds of its server.
package struct Instruments: Sendable {
    package var sweep: SweepSession?
    package var archive: RecordingArchive?
    /// The empty report over all worlds. It starts before the first world does, so that it misses nothing.
    package var report: Report?
    /// The default world is rebuilt from this recording, and no world sends webhooks to outside addresses.
    package var replay: Recording?
    /// Lists the files that the server was started with, so that `save` replaces none of them.
    package var inputFiles: @Sendable () -> [String] = { [] }
}
