import CivilTime
import MockCore
import Synchronization

/// The delivery client of a replay. It calls no outside address: a webhook waits until `Replayer` comes to its recorded
/// outcome. As an observer it lets `Replayer` see how far the world has come.
final class ReplayClient: DeliveryClient, WorldObserver {
    private struct State {
        var isReplaying: Bool
        var variedOrder: VariedOrder
        var webhooks: [Delivery.ID: (body: [UInt8], waiter: CheckedContinuation<Delivered, Never>)] = [:]
        var returning = 0
        var requestsBegun = 0
    }

    private static let notSent = Delivered(outcome: .failed(reason: "not sent: a replay calls no outside address"))

    private let state: Mutex<State>

    /// - Parameter recording: Nil for a world that replays nothing, in a server that does.
    init(of recording: Recording?) {
        let order = VariedOrder(revision: recording?.revision ?? Recording.revision)
        state = Mutex(State(isReplaying: recording != nil, variedOrder: order))
    }

    var variedOrder: VariedOrder { state.withLock(\.variedOrder) }
    var requestsBegun: Int { state.withLock(\.requestsBegun) }
    /// Webhooks that wait for their recorded outcome.
    var waitingCount: Int { state.withLock(\.webhooks.count) }
    /// Whether a webhook has been given its outcome, but the world has not processed it yet.
    var isReturning: Bool { state.withLock { $0.returning > 0 } }

    func body(ofWaiting id: Delivery.ID) -> [UInt8]? { state.withLock { $0.webhooks[id]?.body } }

    /// Gives a waiting webhook its outcome. Returns false if no webhook with this ID is waiting.
    func complete(_ id: Delivery.ID, with delivered: Delivered) -> Bool {
        state.withLock { state in
            guard let webhook = state.webhooks.removeValue(forKey: id) else { return false }
            state.returning += 1
            webhook.waiter.resume(returning: delivered)
            return true
        }
    }

    /// From now on webhooks fail at once, unless they are for a built-in sink.
    func finish() {
        state.withLock { state in
            state.isReplaying = false
            for webhook in state.webhooks.values { webhook.waiter.resume(returning: Self.notSent) }
            state.webhooks = [:]
        }
    }

    func deliver(_ delivery: Delivery, sinkResponse: SinkResponse?, timeout: Span?) async -> Delivered {
        if let sinkResponse, !state.withLock(\.isReplaying) { return await Delivered(sinkResponse) }
        return await withCheckedContinuation { waiter in
            state.withLock { state in
                guard state.isReplaying, state.webhooks[delivery.id] == nil else {
                    return waiter.resume(returning: Self.notSent)
                }
                state.webhooks[delivery.id] = (delivery.body, waiter)
            }
        }
    }

    func willHandle(_ input: WorldInput, in turn: ObservedTurn) {
        switch input.kind {
        case .api, .control, .sink: state.withLock { $0.requestsBegun += 1 }
        case .webhook(let delivery): state.withLock { $0.variedOrder.noteStep(delivery) }
        case .tick: break
        }
    }

    func didComplete(_ completed: CompletedDelivery, in turn: ObservedTurn) {
        let isLast = !turn.deliveryNumbers.hasOpen
        state.withLock { $0.variedOrder.note(completed, isLast: isLast) }
    }

    func didSend(_ input: WorldInput, _ delivered: Delivered, in turn: ObservedTurn) {
        state.withLock { $0.returning = max(0, $0.returning - 1) }
    }
}
