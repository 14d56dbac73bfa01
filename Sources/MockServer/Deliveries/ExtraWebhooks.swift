import CivilTime
import MockCore
import WireJSON

/// Sends the webhooks that a fault adds or moves forward. It lives inside the world's actor.
final class ExtraWebhooks {
    /// The longest that an API response waits for an early webhook. There is a limit because a correct handler may wait
    /// for a lock that the application holds until it has that response.
    private static let longestHold = Duration.milliseconds(1_500)

    private let clock: WallClock
    /// The webhooks that were sent early, by their jobs. Each stands in for the first delivery of its run.
    private var early: [[JSON]: (delivery: Delivery, outcome: Task<Delivered, Never>)] = [:]
    private var unansweredEarly: Set<Delivery.ID> = []

    init(clock: WallClock) { self.clock = clock }

    /// Sends a webhook, and the copies that its fault asks for.
    func deliver(_ delivery: Delivery, sinkResponse: SinkResponse?, through world: isolated WorldActor) async
        -> Delivered
    {
        let generation = world.turn.world.generation
        if delivery.copies == .overlapping { return await overlap(delivery, sinkResponse, through: world) }
        if delivery.copies == .forged {
            for secret in ["not-the-secret", nil] {
                let forgery = delivery.setting(Delivery.secretHeader, to: secret)
                let forged = await sendCopy(of: forgery, through: world)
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

    /// Returns when the receiver has responded, or after `longestHold`. The delivery then continues in the background.
    func sendEarly(_ due: Delivery, through world: isolated WorldActor) async {
        var urgent = due.twin.setting(Delivery.urgentHeader, to: "true")
        // The world has given it no ID, and a recording needs a different one for each webhook under way.
        while !unansweredEarly.insert(urgent.id).inserted { urgent.id -= 1 }
        let delivery = urgent
        let (ends, end) = AsyncStream<Void>.makeStream()
        let outcome = Task {
            defer {
                unansweredEarly.remove(delivery.id)
                end.finish()
            }
            return await ExtraWebhooks.send(delivery, through: world)
        }
        early[due.cause.jobs] = (due, outcome)
        let limit = Task {
            try await Task.sleep(for: ExtraWebhooks.longestHold)
            end.finish()
        }
        for await _ in ends {}
        limit.cancel()
    }

    func wasSentEarly(_ delivery: Delivery) -> Bool {
        early[delivery.cause.jobs]?.delivery.cause.runAt == delivery.cause.runAt
    }

    /// Delivers the webhook of a run, unless it was sent early. Returns it as the log is to show it.
    func complete(
        _ delivery: Delivery, sinkResponse: SinkResponse?, through world: isolated WorldActor
    ) async -> (Delivery, Delivered) {
        guard wasSentEarly(delivery), let sent = early.removeValue(forKey: delivery.cause.jobs) else {
            return (delivery, await deliver(delivery, sinkResponse: sinkResponse, through: world))
        }
        var logged = delivery
        logged.cause.faults += sent.delivery.cause.faults
        return (logged, await sent.outcome.value)
    }

    func forgetEarlyOutcomes() { early = [:] }

    /// The run has succeeded if either copy has: a handler may well reject the one that loses.
    private func overlap(
        _ delivery: Delivery, _ sinkResponse: SinkResponse?, through world: isolated WorldActor
    ) async -> Delivered {
        let paired = delivery.setting(Delivery.urgentHeader, to: "pair"), start = clock.uptime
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
        let copy = delivery.asCopy, start = clock.uptime, generation = world.turn.world.generation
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
    fileprivate func setting(_ header: String, to value: String?) -> Delivery {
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
    fileprivate var twin: Delivery {
        var twin = self
        twin.id += 1 << 40
        return twin
    }
}
