import CivilTime
import Logging
import MockCore
import OpenAPIContract
import Synchronization
import WireJSON

/// One world and its turn-taking: calls are answered one after the other, other worlds run beside it.
///
/// The core decides; this actor gives it the time, waits where the core says to wait, carries its deliveries out and
/// wakes it when something falls due.
actor WorldActor {
    let name: WorldName
    let world: World
    let clock: WallClock
    let logger: Logger
    let deliveryClient: any DeliveryClient
    let statistics: Statistics
    let instruments: Instruments
    let recorder: Recorder

    /// The wall clock as the core sees it; `readClock()` updates it.
    var wall: Instant
    var watch: SweepWatch?
    var replay: ReplayState?
    var polls = LongPolls()
    var deliveries = DeliveryQueue()
    var alarm = Alarm()
    /// Why nothing waits in this world any more; nil while it is in use.
    private(set) var end: AdminProblem?
    var isStopped: Bool { end != nil }
    var advances = AdvanceQueue()
    let repeats = Repeats()
    var told = Told()
    nonisolated let events: EventFeed
    nonisolated let reports: WorldReports
    /// What clients sent to the API.
    nonisolated let requests: BoundedLog<RequestRow>
    /// The webhooks that were sent.
    nonisolated let sent: BoundedLog<DeliveryRow>
    /// Where its calls are answered once it is so large that one may take long; nil: where they came in.
    nonisolated let lane = Mutex<LongWork?>(nil)

    init(name: WorldName, options: WorldOptions, awaitsSeed: Bool = false, _ recipe: Worlds.Recipe) throws {
        self.name = name
        clock = recipe.clock
        deliveryClient = recipe.deliveryClient
        statistics = recipe.statistics
        logger = recipe.logger
        reports = WorldReports(of: name, server: recipe.statistics.liveReport)
        requests = BoundedLog(in: recipe.logBudget)
        sent = BoundedLog(in: recipe.logBudget)
        events = EventFeed(firstID: clock.now.milliseconds * 1000)
        instruments = recipe.instruments
        let replayed = name == .default ? recipe.instruments.replay : nil
        let path = name == .default ? recipe.databasePath : nil, began = replayed?.began ?? recipe.clock.now
        var chosen = replayed?.options ?? options
        chosen.backupDirectory = options.backupDirectory
        wall = began
        replay = replayed.map { _ in ReplayState() }
        let made =
            try replayed?.awaitsSeed ?? awaitsSeed
            ? World(awaitingSeed: chosen, sharing: recipe.seededStore, document: recipe.document, wall: began)
            : World(options: chosen, databasePath: path, document: recipe.document, wall: began)
        recorder = Recorder(made, name: name.text, isStored: path != nil, wall: began, budget: recipe.logBudget)
        world = made
    }

    /// Takes up what a world has to do from its start: work left over from before a restart, say.
    func wakeUp() { worldChanged() }

    /// What the world's clock shows.
    var now: Instant {
        readClock()
        return world.now(wall: wall)
    }

    /// Answers a call of an API.
    func respond(to call: HTTPRequest) async -> HTTPResponse {
        let response = await response(afterWaiting: { world.answer(call, after: $0, wall: wall) }) {
            let answer = world.answer(call, wall: wall)
            if call.method == "GET" { worldRead() } else { worldChanged() }
            return answer
        }
        tell(of: call, response)
        return response
    }

    /// Carries out a control call.
    func carryOut(_ call: ControlCall) async -> HTTPResponse {
        switch call.operation.id {
        case "endAdvance": return await endAdvance()
        case "sendDelivery": return await sendAgain(call)
        case "setState": return await load(call)
        case "resetWorld":
            while world.isAdvancing { _ = await endAdvance() }
        default: break
        }
        let response = call.movesClock ? await moveClock(call) : await response { controlNow(call) }
        if response.status < 400, call.operation.id == "resetWorld" { forget() }
        if response.status < 400 { tell(of: call.operation) }
        return response
    }

    /// The document is read beside the world, which is served meanwhile.
    private func load(_ call: ControlCall) async -> HTTPResponse {
        let generation = world.generation
        do throws(ControlError) {
            let load = try world.load(call.rawBody, overrides: call.parameters.text("settings"), wall: wall)
            let state = try await LongWork.run { Result { () throws(ControlError) in try load.read() } }.get()
            guard world.generation == generation else { throw ControlError.superseded }
            let response = try world.take(state, wall: wall)
            worldChanged()
            tell(of: call.operation)
            return response
        } catch {
            if error.status == 500 { logger.error("\(error.error)", metadata: ["world": "\(name)"]) }
            return error.response
        }
    }

    func controlNow(_ call: ControlCall) -> HandlerResult {
        let answer = recorded(call) ?? world.control(call, wall: wall)
        if call.operation.method == "GET" {
            worldRead()
        } else {
            worldChanged()
        }
        return answer
    }

    /// Does what a response asks for, until there is a response.
    func response(afterWaiting: (Wait) -> HTTPResponse = { $0.meanwhile }, _ ask: () -> HandlerResult) async
        -> HTTPResponse
    {
        var answer = ask()
        if case .wait(let wait) = answer { answer = await longPoll(wait, ask) }
        switch answer {
        case .response(let response): return response
        case .wait(let wait): return afterWaiting(wait)
        case .webhook(let webhook): return await run(webhook)
        // Begun out of turn, which no call does: see `moveClock`.
        case .advance: return world.endAdvance()
        }
    }

    /// Makes a call that a response waits for.
    private func run(_ webhook: PendingWebhook) async -> HTTPResponse {
        let generation = world.generation
        let start = clock.uptime
        let delivered = await deliver(webhook.delivery)
        let took = clock.uptime - start
        let id = world.generation == generation ? note(webhook.delivery, delivered, took: took) : 0
        let result = WebhookResult(
            succeeded: delivered.outcome.succeeded, reason: delivered.outcome.description,
            took: Span(milliseconds: Int64(took / .milliseconds(1))), id: id)
        defer { worldChanged() }
        return world.finish(webhook, result, wall: wall)
    }

    /// Ends what waits: long polls answer at once, deliveries are broken off (after a restart they start anew).
    func stop(because end: AdminProblem) {
        _ = endWatch()
        let isDeleted = if case .dropped = end { true } else { false }
        instruments.archive?.add(recorder, isDeleted: isDeleted)
        self.end = end
        events.close()
        polls.stop()
        alarm.cancel()
        deliveries.cancel()
        advances.deliveryCompleted()
    }

    /// To be called after whatever may have changed the world.
    func worldChanged() {
        polls.worldChanged()
        advances.deliveryCompleted()
        worldRead()
    }

    /// To be called after every call: time may have moved even where nothing was asked to change.
    private func worldRead() {
        startDeliveries()
        setAlarm()
        tellChanges()
        reportFailures()
        reportDifferences()
        if world.isLarge != (lane.withLock(\.self) != nil) {
            lane.withLock { $0 = world.isLarge ? .nextLane() : nil }
        }
    }

    /// One line for each name, however many worlds and requests meet it.
    private func reportDifferences() {
        let differences = world.takeDifferences()
        reports.add(differences)
        for difference in statistics.add(differences) {
            logger.warning(
                "differs from the real server (\(difference.name)): \(difference.sentence). \(difference.instead)",
                metadata: ["world": "\(name)"])
        }
        for hint in world.takeHints() where statistics.isNew(hint) { logger.warning("\(hint)") }
    }

    private func reportFailures() {
        guard !world.failures.isEmpty else { return }
        for failure in world.failures { logger.error("\(failure)", metadata: ["world": "\(name)"]) }
        world.failures = []
    }

    /// Asks again whenever the world has changed, until there is another response or the wait is over.
    private func longPoll(_ wait: Wait, _ ask: () -> HandlerResult) async -> HandlerResult {
        let id = polls.begin(), generation = world.generation
        let expiry = Task {
            let end = clock.uptime + wait.bound.duration
            while let retry = wait.retry, clock.uptime < end {
                try await Task.sleep(for: retry.duration)
                polls.wake(id)
            }
            try await Task.sleep(for: max(.zero, end - clock.uptime))
            polls.giveUp(id)
        }
        defer {
            expiry.cancel()
            polls.end(id)
        }
        while true {
            await withTaskCancellationHandler {
                await withCheckedContinuation { polls.sleep(id, $0) }
            } onCancel: {
                Task { await self.giveUp(id) }
            }
            readClock()
            // A write that waited for a locked database is not retried in a world that has been replaced.
            if wait.retry != nil, world.generation != generation { return .wait(wait) }
            let isOver = polls.isOver(id)
            let answer = ask()
            guard case .wait = answer, !isOver else { return answer }
        }
    }

    private func giveUp(_ id: LongPolls.ID) { polls.giveUp(id) }
}
