import MockCore

/// Under a frozen clock, keeps the webhooks for a handler in the test's process until the test waits for them, so that
/// the handler never races with the test. It lives inside the world's actor.
final class HeldWebhooks {
    /// A test may wait for its handler by means of its own, which the server cannot see.
    private static let longestHold = Duration.seconds(2)

    /// The number of control calls in which a test waits for its webhooks.
    var waitingCalls = 0
    private var held: [Delivery] = []
    private var timer: Task<Void, any Error>?

    var isEmpty: Bool { held.isEmpty }

    /// Returns the deliveries that may start, in their order.
    ///
    /// - Parameter holds: Whether new ones for a test's handler have to wait, unless a call waits for them.
    func pass(_ launched: [Delivery], holds: Bool, in actor: isolated WorldActor) -> [Delivery] {
        guard waitingCalls == 0, holds || !held.isEmpty else { return held.isEmpty ? launched : take() + launched }
        held += launched.filter(\.isInProcess)
        if !held.isEmpty, timer == nil, actor.followsClock {
            timer = Task {
                try await Task.sleep(for: Self.longestHold)
                try Task.checkCancellation()
                let overdue = take().map { $0.setting(Delivery.urgentHeader, to: "true") }
                actor.webhooks.start(overdue, in: actor)
            }
        }
        return launched.filter { !$0.isInProcess }
    }

    /// Returns whether the call waits for webhooks. The caller must then lower `waitingCalls` at its end.
    func release(for call: ControlCall, _ properties: ControlProperties, in actor: isolated WorldActor) async -> Bool {
        let changesHandler = properties.effect == .setsForwarding && !isEmpty
        guard properties.movesClock || changesHandler || call.parameters.has("atLeast") else { return false }
        waitingCalls += 1
        if !isEmpty { actor.webhooks.start(in: actor) }
        // The old handler gets the webhooks that were meant for it. A move begins by waiting for them.
        if changesHandler {
            _ = await actor.moveClock(thenAwaitingDeliveries: false) { _ in .response(ControlResponse.done) }
        }
        return true
    }

    /// Ends the hold if this webhook is part of it. A replay has no timer, and calls this when its recording says so.
    func release(_ id: Delivery.ID, in actor: isolated WorldActor) {
        if held.contains(where: { $0.id == id }) { actor.webhooks.start(take(), in: actor) }
    }

    func drop(where isUnwanted: (Delivery.ID) -> Bool) {
        held.removeAll { isUnwanted($0.id) }
        if held.isEmpty { _ = take() }
    }

    private func take() -> [Delivery] {
        timer.take()?.cancel()
        return exchange(&held, with: [])
    }
}
