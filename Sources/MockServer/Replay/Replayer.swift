import CivilTime
import MockCore
import OpenAPIContract
import SweepPlanner
import Synchronization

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
    /// The webhooks whose step has begun, and whose response is yet to come.
    private var openWebhooks: Set<Delivery.ID> = []

    /// Returns nil unless the server was started with a recording.
    init?(_ recording: Recording, _ router: Router) {
        guard let world = router.worlds.find(.default), let client = world.replay else { return nil }
        self.recording = recording
        verdict = ReplayVerdict(of: recording) { client.variedOrder }
        self.router = router
        self.world = world
        self.client = client
    }

    /// Repeats the first `count` steps, up to the first difference that is not intended.
    mutating func replay(count: Int) async -> ReplayVerdict { await replay(count: count, world.actor) }

    private mutating func replay(count: Int, _ actor: isolated WorldActor) async -> ReplayVerdict {
        actor.moves.timesOutWorkers = false
        defer { actor.moves.timesOutWorkers = true }
        var events: [(order: Int, index: Int, response: Recording.Response?)] = []
        for (index, step) in recording.steps.enumerated() {
            events.append((step.order, index, nil))
            if let response = step.response { events.append((response.order, index, response)) }
        }
        let last = recording.steps.dropFirst(count).first?.order ?? .max
        for event in events.sorted(by: { $0.order < $1.order }) where event.order < last {
            let step = recording.steps[event.index]
            await wait(actor) { actor.moves.gate.isOpen }
            let found: String?
            if let response = event.response {
                found = await complete(step, event.index, response, actor)
            } else {
                found = await begin(step, event.index, actor)
            }
            guard let found else { continue }
            verdict.end(at: event.index, begun: recording.steps.count { $0.order <= event.order }, with: found)
            break
        }
        // An advance that was cut short stops at its next webhook or worker.
        await wait(actor) {
            requests.values.allSatisfy(\.pending.isDone) || client.waitingCount > 0 || actor.hasWaitingRequests
                || actor.moves.gate.standsForWorkers
        }
        if actor.turn.world.isAdvancing { _ = await actor.endAdvance() }
        world.sweep.endRun(in: actor.turn)
        for request in requests.values { request.task.cancel() }
        client.finish()
        return verdict
    }

    private mutating func begin(_ step: Recording.Step, _ index: Int, _ actor: isolated WorldActor) async -> String? {
        actor.setWall(step.wall)
        switch step.action {
        case .tick: tick(actor)
        case .workerTimeout: actor.timeOutWorkers()
        case .variant(let id): world.sweep.beginRun(try? Variant(id: id, .builtIn), in: actor.turn)
        case .webhook(let id, _, let body):
            if !actor.turn.world.isClockFrozen { tick(actor) }
            await wait(actor) { client.body(ofWaiting: id) != nil }
            guard let sent = client.body(ofWaiting: id) else {
                return verdict.unmatchedWebhook("the webhook was not sent")
            }
            openWebhooks.insert(id)
            return verdict.compare(index, recorded: body, replayed: sent, in: actor.turn.world)
        case .request(let target, var call):
            if verdict.isOlder { call.recordedResponse = step.response?.body }
            // Every webhook that has a task must have reached the client, as it had in the live world.
            await wait(actor) { actor.openDeliveryCount <= client.waitingCount }
            let begun = client.requestsBegun
            let pending = PendingRequest()
            let task = Task { [router, world, call] in
                let response = await Self.repeatRequest(call, to: target, router, world)
                pending.response.withLock { $0 = response }
            }
            requests[index] = (pending, task)
            await wait(actor) { client.requestsBegun != begun || pending.isDone }
        }
        return nil
    }

    private mutating func complete(
        _ step: Recording.Step, _ index: Int, _ recorded: Recording.Response, _ actor: isolated WorldActor
    ) async -> String? {
        switch step.action {
        case .tick, .workerTimeout, .variant: return nil
        case .webhook(let id, _, _):
            openWebhooks.remove(id)
            actor.setWall(recorded.wall)
            guard client.complete(id, with: Delivered(outcome: recorded.outcome, body: recorded.body)) else {
                return "the webhook was not sent"
            }
            await wait(actor) { !client.isReturning }
            return nil
        case .request(let target, let call):
            // In the recording a long poll had ended by now, so its replay must stop waiting too.
            if call.method == "GET" {
                actor.setWall(recorded.wall)
                requests[index]?.task.cancel()
            }
            // A move of the clock that ended before its webhooks or workers was interrupted, as by Ctrl-C.
            let isHeld = openWebhooks.contains(where: actor.turn.world.awaits) || actor.moves.gate.standsForWorkers
            if target == .control, isHeld { requests[index]?.task.cancel() }
            let pending = requests[index]?.pending
            await wait(actor) { pending?.isDone != false }
            guard let response = pending?.response.withLock({ $0 }) else {
                return verdict.unmatchedWebhook("no response; the call waits for a webhook that was not recorded")
            }
            requests[index] = nil
            if step.isContinued { return nil }
            return verdict.compare(index, recorded: recorded, replayed: response, in: actor.turn.world)
        }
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

    /// Lets the world work until the condition holds, or its clock has not moved for five seconds.
    private func wait(_ actor: isolated WorldActor, until condition: () -> Bool) async {
        var idle = 0
        var time = actor.turn.now
        while idle < 5_000 {
            actor.serveSinks()
            if condition() { return }
            idle = time == actor.turn.now ? idle + 1 : 0
            time = actor.turn.now
            if idle < 20 { await Task.yield() } else { try? await Task.sleep(for: .milliseconds(1)) }
        }
    }
}

extension Recording {
    /// Says whether a world's name in the URL of a webhook for a sink was an alias of the recorded world. A recording
    /// has no aliases, but each webhook that has left the world is one of its steps.
    var isAlias: @Sendable (String, Delivery.ID) -> Bool {
        var outside: [Delivery.ID: Set<String>] = [:]
        for case .webhook(let id, let url, _) in steps.map(\.action) where URLParts(url).isSinkPath {
            outside[id, default: []].insert(URLParts(url).worldName)
        }
        return { [outside] name, id in outside[id]?.contains(name) != true }
    }
}

extension Recording.Action {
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
