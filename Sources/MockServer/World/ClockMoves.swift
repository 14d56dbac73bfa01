import CivilTime
import MockCore
import WireJSON

/// Runs the requests that move one world's clock one at a time. Under a frozen clock, each first waits for pending
/// deliveries. Other requests are served meanwhile. It lives inside the world's actor.
final class ClockMoves {
    typealias Ticket = Int

    /// After working for this long without a wait, an advance lets the world's other requests have their turn.
    private static let longestTurn = Duration.milliseconds(1)

    let gate = RequestGate()
    /// A replay switches this off, because its recording says when workers timed out.
    var timesOutWorkers = true
    /// Where a recorded advance was ended while it waited for nothing. Its replay waits there to be ended.
    var recordedEnd: (now: JSON?, fired: JSON?)?

    private let world: World
    private var lastTicket = 0
    private var current: Ticket?
    private var waiting: [CheckedContinuation<Void, Never>] = []
    private var sleeper: Sleeper?
    private var sleepsForDeliveries = false
    /// Until when the current advance waits for an application that refuses connections.
    private var endOfRestart: ContinuousClock.Instant?
    /// The moves that were asked to stop early, at whatever instant they have reached.
    private var ended: Set<Ticket> = []
    /// The callers of `endCurrent` that wait for the current move's response.
    private var enders: [CheckedContinuation<HTTPResponse, Never>] = []
    /// The response to every move once the world has stopped.
    private(set) var stopResponse: HTTPResponse?

    init(of world: World) { self.world = world }

    /// The moves that sleep, and the requests that the gate holds back.
    var sleeperCount: Int { waiting.count + (sleeper == nil ? 0 : 1) + gate.waiting.count }

    var isUnderWay: Bool { current != nil }

    func newTicket() -> Ticket {
        lastTicket += 1
        return lastTicket
    }

    /// Runs `handler` when its turn has come, unless the world has been replaced since `generation`. The next move
    /// waits until the caller has called `finish`.
    func run(
        _ ticket: Ticket, generation: Int, thenAwaitingDeliveries: Bool, in actor: isolated WorldActor,
        _ handler: (WorldTurn) -> HandlerResult
    ) async -> HTTPResponse {
        await begin(ticket)
        var response = stopResponse ?? ControlError.superseded.response
        guard stopResponse == nil, world.generation == generation else { return response }
        let result = handler(actor.turn)
        if case .advance = result {
            response = await advance(ticket, in: actor)
        } else {
            response = await actor.resolve(writes: true) { _ in result }
        }
        if thenAwaitingDeliveries, response.status < 400 {
            await awaitDeliveries(ticket)
            do { response = ControlResponse.json(try world.readClockOverview()) } catch {
                response = world.response(toInternalError: error)
            }
        }
        return response
    }

    private func goesOn(_ ticket: Ticket) -> Bool { stopResponse == nil && !ended.contains(ticket) }

    private func begin(_ ticket: Ticket, isolation: isolated (any Actor)? = #isolation) async {
        while current != nil { await withCheckedContinuation { waiting.append($0) } }
        current = ticket
        await awaitDeliveries(ticket)
    }

    func finish(_ ticket: Ticket, with response: HTTPResponse) {
        for ender in enders { ender.resume(returning: response) }
        enders = []
        ended.remove(ticket)
        current = nil
        if !waiting.isEmpty { waiting.removeFirst().resume() }
    }

    private func awaitDeliveries(_ ticket: Ticket, isolation: isolated (any Actor)? = #isolation) async {
        sleepsForDeliveries = true
        while world.standsForDeliveries, goesOn(ticket) { await sleep() }
        sleepsForDeliveries = false
    }

    private func sleep(isolation: isolated (any Actor)? = #isolation) async {
        let new = Sleeper()
        sleeper = new
        await new.sleep()
    }

    /// Waits until the awaited runs have changed, for at most the webhook timeout. Each result therefore gives a worker
    /// the full time for its next job.
    private func awaitWorkers(_ ticket: Ticket, in actor: isolated WorldActor) async {
        let count = world.awaitedRunCount
        let limit = timesOutWorkers ? world.webhookTimeout : nil
        let timer = limit.map { limit in
            Task {
                try await Task.sleep(for: limit.duration)
                if !Task.isCancelled, world.awaitedRunCount == count { actor.timeOutWorkers() }
            }
        }
        defer { timer?.cancel() }
        while world.awaitedRunCount == count, goesOn(ticket) {
            await sleep()
        }
        // The worker's report has been handled and the next run has not begun, so a recording can take a checkpoint.
        actor.worldChanged()
    }

    /// Runs the advance that the world has begun, until it reaches its target or is ended. At each instant it waits for
    /// the deliveries, and then for the workers.
    private func advance(_ ticket: Ticket, in actor: isolated WorldActor) async -> HTTPResponse {
        var turnBegan = ContinuousClock.now
        endOfRestart = nil
        while goesOn(ticket) {
            if let recordedEnd, let at = world.advanceProgress, (at["now"], at["fired"]) == recordedEnd {
                await sleep()
                continue
            }
            switch actor.stepAdvance() {
            case .deliveries where world.standsForDeliveries:
                await awaitDeliveries(ticket)
                turnBegan = .now
            case .more, .deliveries:
                guard turnBegan.duration(to: .now) >= Self.longestTurn else { continue }
                await MoveThread.yield()
                turnBegan = .now
            case .pause(let pause): try? await Task.sleep(for: pause.duration)
            case .workers: await awaitWorkers(ticket, in: actor)
            case .finished(let response): return response
            }
        }
        if let stopResponse { return stopResponse }
        defer { actor.worldChanged() }
        return world.endAdvance()
    }

    /// Returns true, after a pause, if a webhook of an advance should be tried again because the application may be
    /// restarting. An advance would otherwise use up all its runs within that moment.
    func awaitsRestart(
        of delivery: Delivery, after delivered: Delivered, isolation: isolated (any Actor)? = #isolation
    ) async -> Bool {
        guard delivery.receiver == .application, delivered.contact == .failed, delivered.redirects.isEmpty,
            world.isAdvancing
        else { return false }
        let end = endOfRestart ?? .now + .seconds(5)
        endOfRestart = end
        guard ContinuousClock.now < end else { return false }
        return (try? await Task.sleep(for: .milliseconds(50))) != nil
    }

    /// Ends the current move between two instants, and returns its response; nil when there is none. Active deliveries
    /// complete later, and the next move waits for them.
    func endCurrent(isolation: isolated (any Actor)? = #isolation) async -> HTTPResponse? {
        guard let current else { return nil }
        let response: HTTPResponse = await withCheckedContinuation { ender in
            enders.append(ender)
            end(current)
        }
        return response
    }

    func end(_ ticket: Ticket) {
        ended.insert(ticket)
        worldChanged()
    }

    func stop(with response: HTTPResponse) {
        stopResponse = response
        worldChanged()
    }

    /// Call this whenever a delivery or an awaited run may have ended.
    func worldChanged() {
        gate.standsForWorkers = world.awaitedRunCount > 0 && !world.standsForDeliveries && current.map(goesOn) == true
        if !world.standsForDeliveries || !sleepsForDeliveries || current.map(goesOn) != true { sleeper.take()?.wake() }
    }
}
