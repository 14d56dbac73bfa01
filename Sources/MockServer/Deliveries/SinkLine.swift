import CivilTime
import MockCore
import NIOCore

/// Under a frozen clock, delivers the scheduled webhooks for a world's own sinks in the order of their IDs, each with
/// its copies. It lives inside the world's actor.
final class SinkLine {
    private let clock: WallClock
    private var line = CircularBuffer<(delivery: Delivery, route: WebhookRoute)>(initialCapacity: 1)

    init(clock: WallClock) { self.clock = clock }

    var hasWork: Bool { !line.isEmpty }

    /// Returns false if the webhook needs a task instead.
    func add(_ delivery: Delivery, in actor: isolated WorldActor) -> Bool {
        guard actor.turn.world.isClockFrozen else { return false }
        let route = actor.route(of: delivery)
        if case .client = route { return false }
        line.append((actor.prepared(delivery), route))
        return true
    }

    /// Delivers all webhooks, including those that `settle` adds.
    func serve(in actor: isolated WorldActor, settle: (Delivery, Delivered, _ start: Duration) -> Void) {
        while let (delivery, route) = line.popFirst() {
            let start = clock.uptime
            // A reset or a restore drops a webhook.
            let isWanted = actor.turn.world.awaits(delivery.id)
            settle(delivery, isWanted ? deliver(delivery, by: route, in: actor) : Delivered(outcome: .cancelled), start)
        }
    }

    /// Sends a webhook, and logs its copies.
    private func deliver(_ delivery: Delivery, by route: WebhookRoute, in actor: isolated WorldActor) -> Delivered {
        func send(_ request: Delivery) -> Delivered {
            if case .ended(let outcome) = route { return Delivered(outcome: outcome) }
            return actor.hand(request, by: route).map(Delivered.init(withoutWaiting:)) ?? Delivered(outcome: .cancelled)
        }
        let start = clock.uptime
        if delivery.copies == .overlapping {
            let (own, copy) = Delivered.ownAndCopy(of: send(delivery), send(delivery.sent(as: .copy)))
            actor.report(delivery.sent(as: .copy), copy, since: start)
            return own
        }
        var own = Delivered(outcome: .cancelled)
        var next: Delivery? = delivery.firstRequest
        while let request = next {
            let delivered = send(request)
            if request.purpose.isCopy { actor.report(request, delivered, since: start) } else { own = delivered }
            next = delivery.request(after: request, delivered)
        }
        return own
    }
}
