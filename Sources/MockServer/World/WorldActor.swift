import CivilTime
import MockCore
import OpenAPIContract
import Synchronization

/// One world and its turn-taking: calls are served one after the other, and other worlds run beside it.
///
/// The core decides. This actor gives it the time, waits where the core says to wait, sends its webhooks and wakes it
/// when something falls due. Everything else is the middleware or an observer.
actor WorldActor {
    private let world: World
    private let clock: WallClock
    /// If this is false, as in a replay, time moves only through ``setWall(_:)`` and no alarm rings.
    var followsClock: Bool
    private let client: any DeliveryClient
    /// Whether a world's name in a webhook's URL leads to this world.
    private let isAlias: @Sendable (String, Delivery.ID) -> Bool
    private var hooks: WorldHooks

    private var wall: Instant
    private let polls = LongPolls()
    let moves: ClockMoves
    let webhooks: ScheduledWebhooks
    private var alarm = Alarm()
    private let chosenLane = Mutex<LongWork?>(nil)

    init(
        _ world: sending World, wall: Instant, clock: WallClock, followsClock: Bool, client: any DeliveryClient,
        middleware: any WorldMiddleware, observers: [any WorldObserver], lastDeliveryID: Int64,
        isAlias: @escaping @Sendable (String, Delivery.ID) -> Bool
    ) {
        self.world = world
        moves = ClockMoves(of: world)
        self.wall = wall
        self.clock = clock
        self.followsClock = followsClock
        self.client = client
        self.isAlias = isAlias
        webhooks = ScheduledWebhooks(clock: clock, lastDeliveryID: lastDeliveryID)
        hooks = WorldHooks(middleware: middleware, observers: observers)
    }

    /// After changing the world through this, call ``worldChanged()``.
    var turn: WorldTurn { WorldTurn(world: world, wall: wall, deliveryNumbers: webhooks.numbers) }
    var openDeliveryCount: Int { webhooks.openCount }
    /// The requests that sleep until a webhook ends, a worker reports or the world changes.
    var sleepingRequestCount: Int { polls.sleeperCount + moves.sleeperCount + world.awaitedWebhooks }
    /// The thread for a large world's requests, which may be slow. With nil they run on their connection's thread.
    nonisolated var lane: LongWork? { chosenLane.withLock(\.self) }
    var isStopped: Bool { moves.stopResponse != nil }

    // MARK: Requests

    /// Handles a request to a mocked API.
    func handle(_ request: APIRequest) async -> HTTPResponse {
        if !webhooks.held.deliveries.isEmpty { await webhooks.held.sendBeforeRequest(in: self) }
        await moves.gate.pass()
        let input = begin(.api(request.call))
        for delivery in moves.gate.webhooksInProgress.values { world.revealJobs(of: delivery) }
        // A client that repeats an unacknowledged write must not make it twice.
        if let refusal = world.responseWhileUnstored(to: request) { return hooks.finish(input, refusal, in: turn) }
        let handled = await resolve(writes: request.call.method != "GET") {
            $0.world.handle(request, wall: $0.wall)
        } afterTimeout: {
            world.giveUp(request.call, after: $0, wall: wall)
        }
        let stored = world.responseWhileUnstored(to: request) ?? handled
        let response = await webhooks.early.send(before: stored, through: self)
        return hooks.finish(input, response, in: turn)
    }

    /// Runs the handler of a control call between the observers' hooks.
    func control(
        _ call: ControlCall, _ properties: ControlProperties,
        by handler: @Sendable (isolated WorldActor) async -> HTTPResponse
    ) async -> HTTPResponse {
        let gate = moves.gate
        if properties.isObserved, properties.isRecorded, call.operation.method == "GET" { await gate.pass() }
        let closesGate = properties.effect == .resets ? gate.callsInProgress > 0 : call.body.flag("waitForWorkers")
        if closesGate { gate.callsInProgress += 1 }
        defer { if closesGate { gate.callsInProgress -= 1 } }
        beginTurn()
        guard properties.isObserved else { return await handler(self) }
        if let refusal = world.errorBeforeStoring(call) { return refusal.response }
        if properties.isRecorded, properties.waitsForRuns(call) { world.revealNewJobs() }
        let response = await webhooks.held.send(before: call, properties, in: self) {
            let input = begin(.control(call, properties))
            let handled = await handler(self)
            return hooks.finish(input, handled, in: turn)
        }
        guard call.operation.method != "GET", response.status < 400 else { return response }
        if properties.effect == .resets { hooks.didReset(in: turn) }
        return world.errorWhileUnstored(for: call)?.response ?? response
    }

    /// Handles a request to a built-in sink.
    func receive(_ request: HTTPRequest, atSink sink: String) -> SinkResponse {
        let input = begin(.sink(request))
        let received = world.receive(sink: sink, call: request, wall: wall)
        _ = hooks.finish(input, received.response, in: turn)
        worldChanged()
        return received
    }

    /// Calls `handler` and does what its result asks for, until there is a response.
    func resolve(
        writes: Bool, _ handler: (WorldTurn) -> HandlerResult, afterTimeout: (Wait) -> HTTPResponse = { $0.meanwhile }
    ) async -> HTTPResponse {
        func attempt() -> HandlerResult {
            defer { if writes { worldChanged() } else { worldRead() } }
            return handler(turn)
        }
        var result = attempt()
        if case .wait(let wait) = result {
            let generation = world.generation
            result = await polls.wait(wait, clock: clock) { isOver in
                beginTurn()
                // A write that waited for a locked database is not retried in a world that has been replaced.
                if wait.retry != nil, world.generation != generation { return .wait(wait) }
                let retried = attempt()
                if case .wait = retried, !isOver { return nil }
                return retried
            }
        }
        switch result {
        case .response(let response): return response
        case .wait(let wait): return afterTimeout(wait)
        case .webhook(let webhook): return await webhook.complete(through: self, waits: followsClock)
        // No request gets here, because every advance goes through `moveClock`.
        case .advance: return world.endAdvance()
        }
    }

    private func begin(_ kind: WorldInput.Kind) -> WorldInput {
        if case .webhook = kind {} else { beginTurn() }
        world.noteAddress(host: kind.recordedHost)
        return hooks.begin(kind, in: turn)
    }

    // MARK: Time

    /// Runs a handler that moves the clock or needs it to stand still, normally on a `MoveThread`.
    func moveClock(
        thenAwaitingDeliveries: Bool, _ handler: @escaping @Sendable (WorldTurn) -> HandlerResult
    ) async -> HTTPResponse {
        let ticket = moves.newTicket()
        let generation = world.generation
        let move: @Sendable () async -> HTTPResponse = {
            await self.move(ticket, generation, thenAwaitingDeliveries, handler)
        }
        // A test's set-up has already chosen a thread that suits the size of its seed.
        let staysHere = world.awaitsSeed
        let response = await withTaskCancellationHandler {
            staysHere ? await move() : await MoveThread.run(move)
        } onCancel: {
            Task { await self.end(ticket) }
        }
        // This is the caller's task again, so the observers get this response before the next move can begin.
        moves.finish(ticket, with: response)
        return response
    }

    private func move(
        _ ticket: ClockMoves.Ticket, _ generation: Int, _ awaitsDeliveries: Bool,
        _ handler: (WorldTurn) -> HandlerResult
    ) async -> HTTPResponse {
        await moves.run(ticket, generation: generation, thenAwaitingDeliveries: awaitsDeliveries, in: self, handler)
    }

    private func end(_ ticket: ClockMoves.Ticket) { moves.end(ticket) }

    /// Ends the move of the clock that is under way, and returns its response.
    func endAdvance() async -> HTTPResponse? { await moves.endCurrent() }

    func timeOutWorkers() {
        for each in hooks.observers { each.willTimeOutWorkers(in: turn.observed) }
        world.timeOutWorkers()
        worldChanged()
    }

    /// The wall clock as the core sees it never goes back.
    func setWall(_ instant: Instant) { wall = max(wall, instant) }

    private func readClock() { if followsClock { setWall(clock.now) } }

    /// Call this before anything reads the world on behalf of a request, so that none finds a sink half served.
    func beginTurn() {
        readClock()
        serveSinks()
    }

    private func setAlarm(atLeast shortest: Span) {
        alarm.set(to: world.nextWakeUp, now: clock.now, atLeast: shortest) { await self.ring() }
    }

    private func ring() {
        guard !Task.isCancelled else { return }
        // The alarm rings early during a long wait, and then has to be set again.
        if let due = world.nextWakeUp, due > clock.now { return setAlarm(atLeast: Alarm.shortestRepeat) }
        _ = begin(.tick)
        world.tick(wall: wall)
        setAlarm(atLeast: Alarm.shortestRepeat)
        worldChanged()
    }

    // MARK: Webhooks

    /// The webhook as the middleware wants it to be sent.
    func prepared(_ delivery: Delivery) -> Delivery { hooks.middleware.prepare(delivery, in: turn) }

    /// Sends a webhook that a response waits for, and reports it unless the world was replaced meanwhile (ID 0).
    func deliverNow(_ delivery: Delivery, sinkResponse: SinkResponse? = nil) async -> CompletedDelivery {
        let generation = world.generation
        let start = clock.uptime
        let number = webhooks.numbers.next()
        let delivery = prepared(delivery)
        world.awaitedWebhooks += 1
        defer { world.awaitedWebhooks -= 1 }
        let delivered = await ExtraWebhooks(clock: clock).deliver(delivery, sinkResponse: sinkResponse, through: self)
        guard world.generation != generation else { return report(delivery, delivered, since: start, number: number) }
        webhooks.numbers.close(number)
        return CompletedDelivery(id: 0, delivery: delivery, delivered: delivered, took: clock.uptime - start)
    }

    func route(of delivery: Delivery) -> WebhookRoute {
        WebhookRoute(of: delivery, in: world) { isAlias($0, delivery.id) }
    }

    /// Passes a webhook to a sink of this world. Returns nil if its route is another one.
    func hand(_ delivery: Delivery, by route: WebhookRoute) -> SinkResponse? {
        guard case .sink(let sink) = route else { return nil }
        var delivery = delivery
        delivery.headers = delivery.headers.addingLogin(of: delivery.url)
        return world.hand(delivery, to: sink, wall: wall)
    }

    /// Under a frozen clock, delivers and logs the webhooks that are due for the world's own sinks.
    func serveSinks() { if webhooks.serveSinks(in: self) { worldChanged() } }

    /// Runs one step of the advance, and serves the sinks that it calls.
    func stepAdvance() -> AdvanceStep {
        let step = world.stepAdvance()
        webhooks.startAndServeSinks(in: self)
        worldChanged()
        return step
    }

    /// Sends one webhook to its receiver, without extra copies and without logging it.
    ///
    /// - Parameter sinkResponse: The response of the sink, if that has got the webhook already.
    func send(_ delivery: Delivery, sinkResponse: SinkResponse? = nil) async -> Delivered {
        let route = route(of: delivery)
        let sinkResponse = sinkResponse ?? hand(delivery, by: route)
        if let sinkResponse, !sinkResponse.takesRealTime { return Delivered(withoutWaiting: sinkResponse) }
        if case .ended(let outcome) = route { return Delivered(outcome: outcome) }
        let input = begin(.webhook(delivery))
        moves.gate.webhooksInProgress[input.id] = delivery
        defer { moves.gate.webhooksInProgress[input.id] = nil }
        var delivered: Delivered
        repeat {
            delivered = await client.deliver(delivery, sinkResponse: sinkResponse, timeout: world.webhookTimeout)
        } while await moves.awaitsRestart(of: delivery, after: delivered)
        readClock()
        for each in hooks.observers { each.didSend(input, delivered, in: turn.observed) }
        return delivered
    }

    /// Passes a delivery that has ended to the observers. By default it gets the next ID of the delivery log.
    @discardableResult
    func report(_ delivery: Delivery, _ delivered: Delivered, since start: Duration, number: Int64? = nil)
        -> CompletedDelivery
    {
        let id = number ?? webhooks.numbers.next()
        webhooks.numbers.close(id)
        let completed = CompletedDelivery(id: id, delivery: delivery, delivered: delivered, took: clock.uptime - start)
        for each in hooks.observers { each.didComplete(completed, in: turn.observed) }
        return completed
    }

    // MARK: After a call

    /// Call this after anything that may have changed the world, and at the start to resume work from before a restart.
    func worldChanged() {
        polls.worldChanged()
        moves.worldChanged()
        worldRead()
    }

    /// Runs after reads too, because time may have moved and jobs may have run.
    private func worldRead() {
        webhooks.start(in: self)
        if followsClock, !isStopped, world.nextWakeUp != alarm.due {
            setAlarm(atLeast: .zero)
            // The request may have run the work that the old alarm was set for, so long polls must check again.
            polls.worldChanged()
        }
        world.storeChanges()
        hooks.observers.takeNotices(of: world)
        logFailures()
        for each in hooks.observers { each.didChange(in: turn.observed) }
        if world.isLarge != (lane != nil) { chosenLane.withLock { $0 = world.isLarge ? .nextLane() : nil } }
    }

    func logFailures() { hooks.observers.takeFailures(of: world) }

    /// Lets waiting requests try again, after a change outside the world.
    func wakeWaitingRequests() { polls.worldChanged() }

    /// Ends all waiting: long polls return at once, moves of the clock get `response`, and deliveries are cancelled.
    func stop(with response: HTTPResponse, isDeleted: Bool) {
        serveSinks()
        hooks.willStop(isDeleted: isDeleted, in: turn)
        logFailures()
        moves.stop(with: response)
        polls.stop()
        alarm.cancel()
        webhooks.cancel()
    }
}
