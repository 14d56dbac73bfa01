import CivilTime
import MockCore

/// Sends a webhook together with the copies that a fault adds. `SinkLine` does that for the webhooks in its loop.
struct ExtraWebhooks {
    let clock: WallClock

    func deliver(
        _ delivery: Delivery, sinkResponse: SinkResponse?, through world: isolated WorldActor
    ) async -> Delivered {
        let generation = world.turn.world.generation
        if delivery.copies == .overlapping { return await overlap(delivery, sinkResponse, through: world) }
        if delivery.copies == .forged {
            for secret in [Delivery.wrongSecret, nil] {
                let forged = await sendCopy(of: delivery.setting(Delivery.secretHeader, to: secret), through: world)
                if world.turn.hasDropped(delivery, since: generation) { return forged }
                if forged.outcome.succeeded { break }
            }
        }
        let delivered = await world.send(delivery, sinkResponse: sinkResponse)
        let isRepeated = delivery.copies == .repeated && delivered.outcome.succeeded
        if isRepeated, !world.turn.hasDropped(delivery, since: generation) {
            _ = await sendCopy(of: delivery, through: world)
        }
        return delivered
    }

    /// Sends two copies at once.
    private func overlap(
        _ delivery: Delivery, _ sinkResponse: SinkResponse?, through world: isolated WorldActor
    ) async -> Delivered {
        let paired = delivery.paired
        let start = clock.uptime
        let generation = world.turn.world.generation
        let twin = Task { await world.send(paired.twin.asCopy) }
        let first = await world.send(paired, sinkResponse: sinkResponse)
        let second = await withTaskCancellationHandler {
            await twin.value
        } onCancel: {
            twin.cancel()
        }
        let (own, copy) = Delivered.ownAndCopy(of: first, second)
        if !world.turn.hasDropped(delivery, since: generation) { world.report(delivery.asCopy, copy, since: start) }
        return own
    }

    private func sendCopy(of delivery: Delivery, through world: isolated WorldActor) async -> Delivered {
        let copy = delivery.asCopy
        let start = clock.uptime
        let generation = world.turn.world.generation
        let delivered = await world.send(copy)
        if !world.turn.hasDropped(delivery, since: generation) { world.report(copy, delivered, since: start) }
        return delivered
    }
}

extension WorldTurn {
    /// Whether a reset or a restore has ended this delivery. Its copies are then neither sent nor logged.
    fileprivate func hasDropped(_ delivery: Delivery, since generation: Int) -> Bool {
        world.generation != generation && !world.awaits(delivery.id)
    }
}

extension Delivered {
    /// Assigns the responses to two overlapping copies. The run succeeds if either does, because a correct handler may
    /// reject the duplicate.
    static func ownAndCopy(of first: Delivered, _ second: Delivered) -> (own: Delivered, copy: Delivered) {
        first.outcome.succeeded ? (first, second) : (second, first)
    }
}

extension Delivery {
    static let wrongSecret = "not-the-secret"

    /// The webhook as one of two that overlap.
    var paired: Delivery { setting(Self.urgentHeader, to: "pair") }

    /// - Parameter value: Nil removes the header.
    func setting(_ header: String, to value: String?) -> Delivery {
        var changed = self
        changed.headers.removeAll { $0.name == header }
        if let value { changed.headers.append((name: header, value: value)) }
        return changed
    }

    var asCopy: Delivery {
        var copy = self
        (copy.isCopy, copy.isManual) = (true, false)
        return copy
    }

    /// A copy with its own ID, so that a recording can tell it from the original while both are under way.
    var twin: Delivery {
        var twin = self
        twin.id += 1 << 40
        return twin
    }
}
