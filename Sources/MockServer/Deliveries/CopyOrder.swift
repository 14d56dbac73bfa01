import MockCore

/// Lets the webhooks of one instant take turns at sending their copies to a sink, so that a recording replays. Their
/// tasks would otherwise run in any order. It lives inside the world's actor.
final class CopyOrder {
    private var queue: [Delivery.ID] = []
    private var waiting: [Delivery.ID: CheckedContinuation<Void, Never>] = [:]

    /// Only a sink under a frozen clock responds at once, so no other webhook waits.
    func reserve(for delivery: Delivery, _ sinkResponse: SinkResponse?) {
        if delivery.copies != nil, sinkResponse?.takesRealTime == false { queue.append(delivery.id) }
    }

    func awaitTurn(_ id: Delivery.ID, in world: isolated WorldActor) async {
        guard queue.first != id, queue.contains(id), waiting[id] == nil else { return }
        await withCheckedContinuation { waiting[id] = $0 }
    }

    /// Lets each of the others send a copy first.
    func awaitNextTurn(_ id: Delivery.ID, in world: isolated WorldActor) async {
        guard queue.first == id else { return }
        leave(id)
        queue.append(id)
        await awaitTurn(id, in: world)
    }

    func leave(_ id: Delivery.ID) {
        queue.removeAll { $0 == id }
        if let next = queue.first { waiting.removeValue(forKey: next)?.resume() }
    }
}
