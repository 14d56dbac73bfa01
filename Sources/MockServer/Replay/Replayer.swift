import CivilTime
import MockCore
import OpenAPIContract
import SweepPlanner
import Synchronization
import WireJSON

/// Repeats the steps of a recording in the default world, and compares the responses. It runs in that world's actor, so
/// that it sees the world only between two turns.
struct Replayer {
    /// A repeated request, which may wait for later steps.
    private final class PendingRequest: Sendable {
        let response = Mutex<HTTPResponse?>(nil)
        var isDone: Bool { response.withLock { $0 != nil } }
    }

    private let recording: Recording
    private var verdict: ReplayVerdict
    private let router: Router
    private let world: ServedWorld
    private let client: ReplayClient
    /// The key is the index of the request's step.
    private var requests: [Int: (pending: PendingRequest, task: Task<Void, Never>)] = [:]
    /// The webhooks whose step has begun and whose response is yet to come, with the index of that step.
    private var openWebhooks: [Delivery.ID: Int] = [:]
    /// For each webhook's ID, the number of its steps that have not begun.
    private var comingWebhooks: [Delivery.ID: Int] = [:]
    /// The index of the step that began last.
    private var latest = 0

    /// Returns nil unless the server was started with a recording.
    init?(_ recording: Recording, _ router: Router) {
        guard let world = router.worlds.find(.default), let client = world.replay else { return nil }
        self.recording = recording
        verdict = ReplayVerdict(of: recording)
        self.router = router
        self.world = world
        self.client = client
        for case .webhook(let id, _, _) in recording.steps.map(\.action) { comingWebhooks[id, default: 0] += 1 }
    }

    /// Repeats the first `count` steps.
    mutating func replay(count: Int) async -> ReplayVerdict { await replay(count: count, world.actor) }

    private mutating func replay(count: Int, _ actor: isolated WorldActor) async -> ReplayVerdict {
        actor.moves.timesOutWorkers = false
        defer { (actor.moves.timesOutWorkers, actor.moves.recordedEnd) = (true, nil) }
        var events: [(order: Int, index: Int, response: Recording.Response?)] = []
        for (index, step) in recording.steps.enumerated() {
            events.append((step.order, index, nil))
            if let response = step.response { events.append((response.order, index, response)) }
        }
        events.sort { $0.order < $1.order }
        let last = recording.steps.dropFirst(count).first?.order ?? .max
        for event in events where event.order < last {
            await wait(actor) { _ in actor.moves.gate.isOpen }
            if let response = event.response {
                await complete(event.index, response, actor)
            } else {
                await begin(event.index, actor)
            }
        }
        // An advance that was cut short stops at its next webhook or worker.
        await wait(actor) { $0.isAtRest(actor) }
        // A recording that ends with a webhook's response may have been saved just before the next one was sent.
        if last == .max, requests.isEmpty, let end = events.last, !recording.steps[end.index].action.isWebhook {
            _ = failUnrecordedWebhooks()
        }
        if actor.turn.world.isAdvancing { _ = await actor.endAdvance() }
        world.sweep.endRun(in: actor.turn)
        for request in requests.values { request.task.cancel() }
        client.finish()
        return verdict
    }

    private mutating func begin(_ index: Int, _ actor: isolated WorldActor) async {
        let step = recording.steps[index]
        // Until this function returns, the step's webhook does not count as unrecorded.
        defer { if case .webhook(let id, _, _) = step.action { comingWebhooks[id, default: 1] -= 1 } }
        if step.needsRunningClock, actor.turn.world.isClockFrozen { return }
        actor.setWall(step.wall)
        switch step.action {
        case .webhook(let id, _, let body): return await beginWebhook(id, body: body, at: index, actor)
        case .tick: tick(actor)
        case .workerTimeout: actor.timeOutWorkers()
        case .variant(let id): world.sweep.beginRun(try? Variant(id: id, .builtIn), in: actor.turn)
        case .request(let target, let call):
            // Every webhook that has a task must have reached the client, as it had in the live world.
            await wait(actor) { $0.client.waitingCount >= actor.openDeliveryCount }
            if let substitutes = step.substitutes {
                for call in substitutes { _ = await Self.repeatRequest(call, to: .control, router, world) }
                return
            }
            let advances = call.method == "POST" && call.path == "/clock/advance" && !actor.turn.world.isAdvancing
            if advances { actor.moves.recordedEnd = recording.earlyEnd(ofAdvance: index) }
            let begun = client.requestsBegun
            let pending = PendingRequest()
            let task = Task { [router, world] in
                let response = await Self.repeatRequest(call, to: target, router, world)
                pending.response.withLock { $0 = response }
            }
            requests[index] = (pending, task)
            await wait(actor) { $0.client.requestsBegun != begun || pending.isDone }
            if advances, actor.moves.recordedEnd != nil { await wait(actor) { $0.isAtRest(actor) } }
        }
        latest = index
    }

    private mutating func beginWebhook(_ id: Delivery.ID, body: [UInt8], at index: Int, _ actor: isolated WorldActor)
        async
    {
        if !actor.turn.world.isClockFrozen { tick(actor) }
        repeat {
            await wait(actor) {
                actor.webhooks.startNow(id, in: actor)
                return $0.client.body(ofWaiting: id) != nil
            }
        } while client.body(ofWaiting: id) == nil && failUnrecordedWebhooks()
        guard let sent = client.body(ofWaiting: id) else { return verdict.add("the webhook was not sent", at: index) }
        openWebhooks[id] = index
        verdict.compare(index, recorded: body, replayed: sent)
    }

    private mutating func complete(_ index: Int, _ recorded: Recording.Response, _ actor: isolated WorldActor) async {
        let step = recording.steps[index]
        switch step.action {
        case .tick, .workerTimeout, .variant: return
        case .webhook(let id, _, _):
            guard openWebhooks[id] == index else { return }
            openWebhooks[id] = nil
            actor.setWall(recorded.wall)
            client.complete(id, with: Delivered(outcome: recorded.outcome, body: recorded.body))
            await wait(actor) { !$0.client.isReturning }
        case .request(let target, let call):
            guard let (pending, task) = requests[index] else { return }
            // In the recording a long poll had ended by now, so its replay must stop waiting too.
            if call.method == "GET" {
                actor.setWall(recorded.wall)
                task.cancel()
            }
            // A move of the clock that ended before its webhooks or workers was interrupted, as by Ctrl-C.
            let isHeld = openWebhooks.keys.contains(where: actor.turn.world.awaits) || actor.moves.gate.standsForWorkers
            if target == .control, isHeld { task.cancel() }
            latest = index
            repeat {
                await wait(actor, endsAtRest: !task.isCancelled) { _ in pending.isDone }
            } while !pending.isDone && failUnrecordedWebhooks(evenComing: true)
            if !pending.isDone {
                // What is left to wait for is a worker, or the end of the time for which an early webhook holds it.
                if target == .control { task.cancel() }
                await wait(actor, endsAtRest: false) { _ in pending.isDone }
            }
            guard let response = pending.response.withLock({ $0 }) else { return verdict.add("no response", at: index) }
            requests[index] = nil
            if !step.isContinued { verdict.compare(index, recorded: recorded, replayed: response) }
        }
    }

    /// Lists and fails the waiting webhooks that have no step, and returns whether there were any.
    ///
    /// - Parameter evenComing: Whether a webhook is unrecorded even if a later step has its ID.
    private mutating func failUnrecordedWebhooks(evenComing: Bool = false) -> Bool {
        let unrecorded = client.waiting.filter {
            openWebhooks[$0.id] == nil && (evenComing || comingWebhooks[$0.id, default: 0] == 0)
        }
        for webhook in unrecorded {
            verdict.add("a webhook to \(webhook.url) at \(webhook.cause.at) was not recorded", at: latest)
            client.complete(webhook.id, with: ReplayClient.notSent)
        }
        return !unrecorded.isEmpty
    }

    private func tick(_ actor: isolated WorldActor) {
        actor.turn.world.tick(wall: actor.turn.wall)
        actor.worldChanged()
    }

    private static func repeatRequest(
        _ call: HTTPRequest, to target: Recording.Target, _ router: Router, _ world: ServedWorld
    ) async -> HTTPResponse {
        switch target {
        case .api: return await router.callAPI(call, world: .default)
        case .sink:
            let sink = PercentEncoding.decoded(URLParts(requestTarget: call.path).sinkName ?? "")
            return await world.actor.receive(call, atSink: sink).response
        case .control:
            do throws(ControlError) {
                let read = try ControlDocument.builtIn.read(call)
                return await ControlTable.dispatch(read, world: .default, of: router.worlds)
            } catch {
                return error.response
            }
        }
    }

    /// Whether nothing more can happen until the next step: each webhook waits for its outcome, and each request sleeps.
    private func isAtRest(_ actor: isolated WorldActor) -> Bool {
        let waiting = client.waitingCount
        return !client.isReturning && actor.moves.gate.webhooksInProgress.count == waiting
            && actor.openDeliveryCount <= waiting
            && requests.values.count { !$0.pending.isDone } <= actor.sleepingRequestCount
    }

    /// Lets the world work until the condition holds, the world is at rest, or its clock has stood for five seconds.
    private func wait(_ actor: isolated WorldActor, endsAtRest: Bool = true, until condition: (Self) -> Bool) async {
        var (idle, resting) = (0, 0)
        var time = actor.turn.now
        // A task that was just started or woken shows only when it has had its turn in the actor.
        while idle < 5_000, resting < 22 {
            actor.serveSinks()
            if condition(self) { return }
            idle = time == actor.turn.now ? idle + 1 : 0
            resting = endsAtRest && isAtRest(actor) ? resting + 1 : 0
            time = actor.turn.now
            if idle < 20 { await Task.yield() } else { try? await Task.sleep(for: .milliseconds(1)) }
        }
    }
}

extension Recording {
    /// Where an advance was cut short, unless it sent a webhook. The steps of those hold it back by themselves.
    fileprivate func earlyEnd(ofAdvance index: Int) -> (now: JSON?, fired: JSON?)? {
        guard let response = steps[index].response, let result = try? JSON.parse(response.body),
            result["cutShort"] == true, !steps[index].isContinued,
            !steps[index...].prefix(while: { $0.order < response.order }).contains(where: \.action.isWebhook)
        else { return nil }
        return (result["to"], result["fired"])
    }

    /// Says whether a world's name in the URL of a webhook for a sink was an alias of the recorded world. A recording
    /// has no aliases, but each webhook that has left the world is one of its steps.
    var isAlias: @Sendable (String, Delivery.ID) -> Bool {
        var outside: [Delivery.ID: Set<String>] = [:]
        let sent = steps.filter { !$0.needsRunningClock }.map(\.action)
        for case .webhook(let id, let url, _) in sent where URLParts(url).isSinkPath {
            outside[id, default: []].insert(URLParts(url).worldName)
        }
        return { [outside] name, id in outside[id]?.contains(name) != true }
    }
}

extension Recording.Action {
    fileprivate var isWebhook: Bool { if case .webhook = self { true } else { false } }

    var title: String {
        switch self {
        case .request(let target, let call): "\(call.method) \(target == .control ? "/__admin" : "")\(call.path)"
        case .webhook(_, let url, _): "webhook to \(url)"
        case .tick: "tick"
        case .workerTimeout: "worker timeout"
        case .variant(let id): "variant \(id)"
        }
    }
}
