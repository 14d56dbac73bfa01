import CivilTime
import MockCore

/// Sends a webhook together with the copies that a fault adds. `SinkLine` follows the same rules in its loop.
struct ExtraWebhooks {
    let clock: WallClock

    func deliver(
        _ delivery: Delivery, sinkResponse: SinkResponse?, through world: isolated WorldActor
    ) async -> Delivered {
        let generation = world.turn.world.generation
        if delivery.copies == .overlapping { return await overlap(delivery, sinkResponse, through: world) }
        var request = delivery.firstRequest
        var own = Delivered(outcome: .cancelled)
        while true {
            let start = clock.uptime
            let delivered = await world.send(request, sinkResponse: request.purpose.isCopy ? nil : sinkResponse)
            if !request.purpose.isCopy { own = delivered }
            if world.turn.hasDropped(delivery, since: generation) { return own }
            if request.purpose.isCopy { world.report(request, delivered, since: start) }
            guard let next = delivery.request(after: request, delivered) else { return own }
            request = next
        }
    }

    /// Sends two copies at once.
    private func overlap(
        _ delivery: Delivery, _ sinkResponse: SinkResponse?, through world: isolated WorldActor
    ) async -> Delivered {
        let paired = delivery.paired
        let start = clock.uptime
        let generation = world.turn.world.generation
        let twin = Task { await world.send(paired.twin.sent(as: .copy)) }
        let first = await world.send(paired, sinkResponse: sinkResponse)
        let second = await withTaskCancellationHandler {
            await twin.value
        } onCancel: {
            twin.cancel()
        }
        let (own, copy) = Delivered.ownAndCopy(of: first, second)
        if !world.turn.hasDropped(delivery, since: generation) {
            world.report(delivery.sent(as: .copy), copy, since: start)
        }
        return own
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
    private static let wrongSecret = "not-the-secret"

    /// Forged copies come before the webhook itself.
    var firstRequest: Delivery { copies == .forged ? forged(secret: Self.wrongSecret) : self }

    /// What follows one of this webhook's requests. A refused copy with a wrong secret is followed by one without any,
    /// and a webhook is repeated only if it was accepted.
    func request(after last: Delivery, _ delivered: Delivered) -> Delivery? {
        let isAccepted = delivered.outcome.succeeded
        guard last.purpose.isCopy else { return copies == .repeated && isAccepted ? sent(as: .copy) : nil }
        guard copies == .forged else { return nil }
        let hadSecret = last.headers.contains { $0.name == Self.secretHeader }
        return hadSecret && !isAccepted ? forged(secret: nil) : self
    }

    /// The webhook as one of two that overlap.
    var paired: Delivery { receiver == .handlerInTest ? setting(Self.pairHeader, to: "true") : self }

    private func forged(secret: String?) -> Delivery { setting(Self.secretHeader, to: secret).sent(as: .forgery) }

    /// - Parameter value: Nil removes the header.
    private func setting(_ header: String, to value: String?) -> Delivery {
        var changed = self
        changed.headers.removeAll { $0.name == header }
        if let value { changed.headers.append((name: header, value: value)) }
        return changed
    }

    func sent(as purpose: Purpose) -> Delivery {
        var changed = self
        changed.purpose = purpose
        return changed
    }

    /// A copy with its own ID, so that a recording can tell it from the original while both are under way.
    var twin: Delivery {
        var twin = self
        twin.id += 1 << 40
        return twin
    }
}
