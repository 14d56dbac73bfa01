import CivilTime
import MockCore

/// Sends the copies of a webhook that a fault adds. It lives inside the world's actor.
final class ExtraWebhooks {
    private let clock: WallClock
    let order = SinkOrder()

    init(clock: WallClock) { self.clock = clock }

    /// Sends a webhook, and the copies that its fault asks for.
    ///
    /// - Parameter ticket: The webhook's ticket in `order`, whose turn has come.
    func deliver(
        _ delivery: Delivery, sinkResponse: SinkResponse?, ticket: SinkOrder.Ticket? = nil,
        through world: isolated WorldActor
    ) async -> Delivered {
        let generation = world.turn.world.generation
        if delivery.copies == .overlapping {
            await order.yield(ticket, in: world)
            if world.turn.hasDropped(delivery, since: generation) { return Delivered(outcome: .cancelled) }
            let delivered = await overlap(delivery, sinkResponse, through: world)
            // It has made two requests.
            await order.yield(ticket, in: world)
            await order.yield(ticket, in: world)
            return delivered
        }
        if delivery.copies == .forged {
            for secret in ["not-the-secret", nil] {
                let forgery = delivery.setting(Delivery.secretHeader, to: secret)
                let forged = await sendCopy(of: forgery, through: world)
                await order.yield(ticket, in: world)
                if secret != nil, !forged.outcome.succeeded { await order.yieldToCopiers(ticket, in: world) }
                if world.turn.hasDropped(delivery, since: generation) { return forged }
                if forged.outcome.succeeded { break }
            }
        }
        let delivered = await world.send(delivery, sinkResponse: sinkResponse)
        await order.yield(ticket, in: world)
        let isRepeated = delivery.copies == .repeated && delivered.outcome.succeeded
        if isRepeated, !world.turn.hasDropped(delivery, since: generation) {
            _ = await sendCopy(of: delivery, through: world)
            await order.yield(ticket, in: world)
        }
        return delivered
    }

    /// Sends two copies at once. The run succeeds if either does, because a correct handler may reject the duplicate.
    private func overlap(
        _ delivery: Delivery, _ sinkResponse: SinkResponse?, through world: isolated WorldActor
    ) async -> Delivered {
        let paired = delivery.setting(Delivery.urgentHeader, to: "pair")
        let start = clock.uptime
        let generation = world.turn.world.generation
        let twin = Task { await ExtraWebhooks.send(paired.twin.asCopy, through: world) }
        let first = await world.send(paired, sinkResponse: sinkResponse)
        let second = await withTaskCancellationHandler {
            await twin.value
        } onCancel: {
            twin.cancel()
        }
        let (own, copy) = first.outcome.succeeded ? (first, second) : (second, first)
        if !world.turn.hasDropped(delivery, since: generation) { world.report(delivery.asCopy, copy, since: start) }
        return own
    }

    private func sendCopy(of delivery: Delivery, through world: isolated WorldActor) async -> Delivered {
        let copy = delivery.asCopy
        let start = clock.uptime
        let generation = world.turn.world.generation
        let delivered = await ExtraWebhooks.send(copy, through: world)
        if !world.turn.hasDropped(delivery, since: generation) { world.report(copy, delivered, since: start) }
        return delivered
    }

    private static func send(_ delivery: Delivery, through world: isolated WorldActor) async -> Delivered {
        await world.send(delivery, sinkResponse: world.turn.world.handToSink(delivery, wall: world.turn.wall))
    }
}

extension WorldTurn {
    /// Whether a reset or a restore has ended this delivery. Its copies are then neither sent nor logged.
    fileprivate func hasDropped(_ delivery: Delivery, since generation: Int) -> Bool {
        world.generation != generation && !world.awaits(delivery.id)
    }
}

extension Delivery {
    /// - Parameter value: Nil removes the header.
    func setting(_ header: String, to value: String?) -> Delivery {
        var changed = self
        changed.headers.removeAll { $0.name == header }
        if let value { changed.headers.append((name: header, value: value)) }
        return changed
    }

    fileprivate var asCopy: Delivery {
        var copy = self
        copy.isCopy = true
        return copy
    }

    /// A copy with its own ID, so that a recording can tell it from the original while both are under way.
    var twin: Delivery {
        var twin = self
        twin.id += 1 << 40
        return twin
    }
}
