import CivilTime
import MockCore

/// Starts the webhooks of a world's scheduled runs, and passes their outcomes back. It lives inside the world's actor.
///
/// A webhook that the world has launched waits for its turn: in the `SinkLine` if it stays inside the world, and
/// otherwise in the `DeliveryQueue`, after any hold. It is then sent by its `WebhookRoute`, and settled.
final class ScheduledWebhooks {
    var numbers: DeliveryNumbers
    let early = EarlyWebhooks()
    let held = HeldWebhooks()

    private let clock: WallClock
    private let sinks: SinkLine
    private var queue = DeliveryQueue()
    /// Whether something is about to serve the sinks, or is doing so.
    private var willServeSinks = false

    init(clock: WallClock, lastDeliveryID: Int64) {
        self.clock = clock
        sinks = SinkLine(clock: clock)
        numbers = DeliveryNumbers(after: lastDeliveryID)
    }

    /// The deliveries that have a task.
    var openCount: Int { queue.taskCount + early.waitingRuns }

    /// Starts what the world has launched, as far as the limits allow. Each outcome goes back as soon as it is in, so a
    /// slow receiver does not hold up the others. (With a frozen clock the world itself puts them in order.)
    func start(in actor: isolated WorldActor) {
        let world = actor.turn.world
        if queue.generation != world.generation {
            queue.generation = world.generation
            queue.drop { !world.awaits($0) }
            held.drop { !world.awaits($0) }
            early.reload(from: world)
            numbers.drop { !world.awaits($0) }
        }
        let launched = world.takeDeliveries().filter { !early.settleIfLogged($0, in: actor) }
        numbers.launch(launched)
        let queued = launched.filter { actor.isStopped || early.replaces($0) || !sinks.add($0, in: actor) }
        // The request that has launched them must be finished first, because what follows it reads the world.
        if queued.count < launched.count, !exchange(&willServeSinks, with: true) { Self.serveSinksSoon(of: actor) }
        // What a running handler causes follows it at once.
        let holds = !queued.isEmpty && world.isClockFrozen && !queue.isTurnTaken
        enqueue(held.pass(queued, holds: holds, in: actor), in: actor)
        if !queue.isTurnTaken { held.wakeRequests() }
    }

    /// Starts a webhook that is held or waits for its turn, because a recording has it next.
    func startNow(_ id: Delivery.ID, in actor: isolated WorldActor) {
        if held.deliveries.contains(where: { $0.id == id }) { held.release(in: actor) }
        queue.skipTurn(id)
        enqueue([], in: actor)
    }

    func enqueue(_ deliveries: [Delivery], in actor: isolated WorldActor) {
        queue.append(deliveries, isClockFrozen: actor.turn.world.isClockFrozen)
        while !actor.isStopped, let next = queue.popStartable() {
            let delivery = actor.prepared(next)
            let isSentNow = !early.replaces(delivery) && delivery.copies != .forged
            let sinkResponse = isSentNow ? actor.hand(delivery, by: actor.route(of: delivery)) : nil
            queue.started(delivery, send(delivery, sinkResponse, in: actor))
        }
    }

    /// Serves the sinks at once, so that they need no task.
    func startAndServeSinks(in actor: isolated WorldActor) {
        willServeSinks = true
        start(in: actor)
        _ = serveSinks(in: actor)
    }

    /// Delivers and logs the webhooks that are due for the world's own sinks, and returns whether there were any.
    func serveSinks(in actor: isolated WorldActor) -> Bool {
        defer { willServeSinks = false }
        guard sinks.hasWork else { return false }
        sinks.serve(in: actor) { delivery, delivered, start in
            settle(delivery, delivered, since: start, in: actor)
            self.start(in: actor)
        }
        return true
    }

    func cancel() {
        queue.cancel()
        held.drop { _ in true }
        held.wakeRequests()
    }

    private static func serveSinksSoon(of actor: WorldActor) {
        Task(executorPreference: LongWork.threads) { await actor.serveSinks() }
    }

    private func send(_ delivery: Delivery, _ sinkResponse: SinkResponse?, in actor: isolated WorldActor)
        -> Task<Void, Never>
    {
        guard delivery.receiver == .handlerInTest, let thread = MoveThread.current else {
            return Task { await finishSending(delivery, sinkResponse, in: actor) }
        }
        return Self.send(delivery, sinkResponse, on: thread, through: actor)
    }

    /// The task begins outside the actor, which would choose another thread for it. Only one of these webhooks is
    /// under way at a time, so they keep their order.
    private static func send(
        _ delivery: Delivery, _ sinkResponse: SinkResponse?, on thread: MoveThread, through actor: WorldActor
    ) -> Task<Void, Never> {
        @Sendable func finish(in actor: isolated WorldActor) async {
            await actor.webhooks.finishSending(delivery, sinkResponse, in: actor)
        }
        return Task(executorPreference: thread.executor) { await finish(in: actor) }
    }

    func finishSending(_ delivery: Delivery, _ sinkResponse: SinkResponse?, in actor: isolated WorldActor) async {
        // An application's handler may read a sink.
        actor.serveSinks()
        let start = clock.uptime
        var row = delivery
        var delivered = Delivered(outcome: .cancelled)
        if !Task.isCancelled, let sent = early.takeUnlogged(for: delivery) {
            (row, delivered) = (sent.row, await sent.outcome.value)
        } else if !Task.isCancelled {
            delivered = await ExtraWebhooks(clock: clock).deliver(delivery, sinkResponse: sinkResponse, through: actor)
        }
        settle(row, delivered, since: start, in: actor)
        if !actor.isStopped { actor.worldChanged() }
    }

    private func settle(
        _ delivery: Delivery, _ delivered: Delivered, since start: Duration, in actor: isolated WorldActor
    ) {
        queue.deliveryCompleted(delivery.id)
        let number = numbers.finish(delivery.id)
        let world = actor.turn.world
        // A cancelled delivery gets no outcome, so it stays in the database and is sent again at the next start.
        // A delivery from before a reset must not appear in the new log.
        guard !actor.isStopped, world.awaits(delivery.id) else { return }
        actor.report(delivery, delivered, since: start, number: number)
        world.settle(delivery.id, succeeded: delivered.outcome.succeeded, wall: actor.turn.wall)
    }
}
