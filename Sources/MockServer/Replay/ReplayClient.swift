import CivilTime
import MockCore
import Synchronization

/// The delivery client of a replay. It calls no outside address: a webhook waits until `Replayer` comes to its recorded
/// outcome. As an observer it lets `Replayer` see how far the world has come.
final class ReplayClient: DeliveryClient, WorldObserver {
    private struct State {
        var isReplaying: Bool
        var webhooks: [Delivery.ID: (delivery: Delivery, waiter: CheckedContinuation<Delivered, Never>)] = [:]
        var returning = 0
        var requestsBegun = 0
    }

    static let notSent = Delivered(outcome: .failed(reason: "not sent: a replay calls no outside address"))

    private let state: Mutex<State>
    private let afterwards: (any DeliveryClient)?

    /// - Parameter isReplaying: False for a world that replays nothing, in a server that does.
    /// - Parameter afterwards: Sends the webhooks once the replay has ended.
    init(isReplaying: Bool, afterwards: (any DeliveryClient)?) {
        state = Mutex(State(isReplaying: isReplaying))
        self.afterwards = afterwards
    }
    var requestsBegun: Int { state.withLock(\.requestsBegun) }
    /// Webhooks that wait for their recorded outcome.
    var waitingCount: Int { state.withLock(\.webhooks.count) }
    /// Whether a webhook has been given its outcome, but the world has not processed it yet.
    var isReturning: Bool { state.withLock { $0.returning > 0 } }

    func body(ofWaiting id: Delivery.ID) -> [UInt8]? { state.withLock { $0.webhooks[id]?.delivery.body } }

    /// The waiting webhooks, in the order of their IDs.
    var waiting: [Delivery] { state.withLock { $0.webhooks.values.map(\.delivery) }.sorted { $0.id < $1.id } }

    /// Gives a waiting webhook its outcome.
    func complete(_ id: Delivery.ID, with delivered: Delivered) {
        state.withLock { state in
            guard let webhook = state.webhooks.removeValue(forKey: id) else { return }
            state.returning += 1
            webhook.waiter.resume(returning: delivered)
        }
    }

    /// From now on webhooks fail at once, unless they are for a built-in sink or go to an application.
    func finish() {
        state.withLock { state in
            state.isReplaying = false
            for webhook in state.webhooks.values { webhook.waiter.resume(returning: Self.notSent) }
            state.webhooks = [:]
        }
    }

    func deliver(_ delivery: Delivery, sinkResponse: SinkResponse?, timeout: Span?) async -> Delivered {
        if let afterwards, !state.withLock(\.isReplaying) {
            return await afterwards.deliver(delivery, sinkResponse: sinkResponse, timeout: timeout)
        }
        if let sinkResponse, !state.withLock(\.isReplaying) { return await Delivered(sinkResponse) }
        return await withCheckedContinuation { waiter in
            state.withLock { state in
                guard state.isReplaying, state.webhooks[delivery.id] == nil else {
                    return waiter.resume(returning: Self.notSent)
                }
                state.webhooks[delivery.id] = (delivery, waiter)
            }
        }
    }

    func willHandle(_ input: WorldInput, in turn: ObservedTurn) {
        switch input.kind {
        case .api, .control, .sink: state.withLock { $0.requestsBegun += 1 }
        case .webhook, .tick: break
        }
    }

    func didSend(_ input: WorldInput, _ delivered: Delivered, in turn: ObservedTurn) {
        state.withLock { $0.returning = max(0, $0.returning - 1) }
    }
}
