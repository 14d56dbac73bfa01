import CivilTime
import MockCore
import OpenAPIContract
import SweepPlanner

/// A replay under way. Lives inside the world's actor.
struct ReplayState {
    var callsBegun = 0
    /// By the index of their step.
    fileprivate var calls: [Int: Task<Void, Never>] = [:]
    fileprivate var responses: [Int: HTTPResponse] = [:]
    /// Webhooks that wait for their recorded outcome.
    fileprivate var webhooks: [Delivery.ID: (body: [UInt8], waiter: CheckedContinuation<Delivered, Never>)] = [:]
    /// Webhooks that have their outcome and have not reached the world with it yet.
    fileprivate var returning = 0
}

extension WorldActor {
    typealias APICaller = @Sendable (HTTPRequest) async -> HTTPResponse

    /// Repeats the first `count` steps; returns the first difference, or nil.
    ///
    /// - Parameter callAPI: Calls this world through the request log.
    func replaySteps(of recording: Recording, count: Int, _ callAPI: @escaping APICaller) async -> String? {
        var events: [(order: Int, index: Int, recorded: Recording.Response?)] = []
        for (index, step) in recording.steps.enumerated() {
            events.append((step.order, index, nil))
            if let recorded = step.response { events.append((recorded.order, index, recorded)) }
        }
        let last = recording.steps.dropFirst(count).first?.order ?? .max
        var difference: String?
        for event in events.sorted(by: { $0.order < $1.order }) where event.order < last && difference == nil {
            let step = recording.steps[event.index]
            let found: String?
            if let recorded = event.recorded {
                found = await complete(step, event.index, recorded)
            } else {
                found = await begin(step, event.index, callAPI)
            }
            difference = found.map { "step \(event.index + 1) (\(step.action.title), at \(step.at)): \($0)" }
        }
        // An advance that was cut short stops at its next webhook.
        _ = await waitUntil { $0.calls.count == $0.responses.count || !$0.webhooks.isEmpty || polls.hasWaiters }
        if world.isAdvancing { _ = await endAdvance() }
        let rest = replay
        replay = nil
        _ = endWatch()
        for (_, call) in rest?.calls ?? [:] { call.cancel() }
        for (_, webhook) in rest?.webhooks ?? [:] { webhook.waiter.resume(returning: .notSent) }
        return difference
    }

    func recordedOutcome(of delivery: Delivery) async -> Delivered {
        guard replay?.webhooks[delivery.id] == nil else { return .notSent }
        let delivered = await withCheckedContinuation { (waiter: CheckedContinuation<Delivered, Never>) in
            replay?.webhooks[delivery.id] = (delivery.body, waiter)
        }
        replay?.returning -= 1
        return delivered
    }

    private func begin(_ step: Recording.Step, _ index: Int, _ callAPI: @escaping APICaller) async -> String? {
        wall = max(wall, step.wall)
        switch step.action {
        case .tick: tick()
        case .variant(let id): beginWatch(try? Variant(id: id, .builtIn))
        case .webhook(let id, _, let body):
            if !world.hasFrozenClock { tick() }
            guard await waitUntil({ $0.webhooks[id] != nil }), let sent = replay?.webhooks[id]?.body else {
                return "the webhook was not sent"
            }
            return BodyComparison.difference(recorded: body, replayed: sent)
        case .request(let target, let call):
            // Webhooks to sinks are not recorded; in the live world they had completed before the next call came.
            _ = await waitUntil { deliveries.openCount <= $0.webhooks.count }
            let begun = replay?.callsBegun
            let task = Task {
                let response = await self.repeatCall(call, to: target, callAPI)
                self.replay?.responses[index] = response
            }
            replay?.calls[index] = task
            _ = await waitUntil { $0.callsBegun != begun || $0.responses[index] != nil }
        }
        return nil
    }

    private func tick() {
        world.tick(wall: wall)
        worldChanged()
    }

    private func repeatCall(_ call: HTTPRequest, to target: Recording.Target, _ callAPI: APICaller) async
        -> HTTPResponse
    {
        switch target {
        case .api: return await callAPI(call)
        case .sink:
            return receive(sink: PercentEncoding.decoded(call.path.split(separator: "/").last ?? ""), call).response
        case .control:
            do throws(ControlError) { return await control(try ControlDocument.builtIn.read(call)) } catch {
                return error.response
            }
        }
    }

    private func complete(_ step: Recording.Step, _ index: Int, _ recorded: Recording.Response) async -> String? {
        switch step.action {
        case .tick, .variant: return nil
        case .webhook(let id, _, _):
            wall = max(wall, recorded.wall)
            guard let webhook = replay?.webhooks.removeValue(forKey: id) else { return "the webhook was not sent" }
            replay?.returning += 1
            webhook.waiter.resume(returning: Delivered(outcome: recorded.outcome, body: recorded.body))
            _ = await waitUntil { $0.returning == 0 }
            return nil
        case .request(_, let call):
            // A long poll had ended by now.
            if call.method == "GET" {
                wall = max(wall, recorded.wall)
                replay?.calls[index]?.cancel()
            }
            guard await waitUntil({ $0.responses[index] != nil }),
                let response = replay?.responses.removeValue(forKey: index)
            else { return "no response; the call waits for a webhook that was not recorded" }
            replay?.calls[index] = nil
            if case .answered(let status) = recorded.outcome, status != response.status {
                return "the status is \(response.status), but \(status) was recorded"
            }
            return BodyComparison.difference(recorded: recorded.body, replayed: response.recordedBody)
        }
    }

    /// Lets the world work until the condition holds. False when its clock has not moved for five seconds.
    private func waitUntil(_ condition: (ReplayState) -> Bool) async -> Bool {
        var idle = 0, time = world.now(wall: wall)
        while replay.map(condition) == false {
            idle = time == world.now(wall: wall) ? idle + 1 : 0
            time = world.now(wall: wall)
            guard idle < 5_000 else { return false }
            if idle < 20 { await Task.yield() } else { try? await Task.sleep(for: .milliseconds(1)) }
        }
        return true
    }
}

extension Delivered {
    static let notSent = Delivered(outcome: .failed(reason: "not sent: a replay calls no outside address"))
}

extension Recording.Action {
    fileprivate var title: String {
        switch self {
        case .request(let target, let call): "\(call.method) \(target == .control ? "/__admin" : "")\(call.path)"
        case .webhook(_, let url, _): "webhook to \(url)"
        case .tick: "tick"
        case .variant(let id): "variant \(id)"
        }
    }
}
