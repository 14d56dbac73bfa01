import MockCore
import SweepPlanner
import Synchronization

/// Sends the webhooks that a variant adds.
extension SweepObserver: DeliveryInterceptor {
    /// A correct handler may wait for a lock that the application holds until it has its response.
    private static let longestHold = Duration.milliseconds(1_500)

    func deliver(_ delivery: Delivery, through world: isolated WorldActor) async -> Delivered {
        if let early = run.withLock({ $0?.takeEarlyOutcome(for: delivery) }) { return await early.value }
        if copies(delivery, for: .webhookOverlap) { return await overlap(delivery, through: world) }
        if copies(delivery, for: .wrongSecret) { await forge(delivery, through: world) }
        let delivered = await world.send(delivery)
        if delivered.outcome.succeeded, copies(delivery, for: .webhookTwice) {
            _ = await sendHidden(delivery, through: world)
        }
        return delivered
    }

    func willRespond(to input: WorldInput, through world: isolated WorldActor) async {
        let turn = world.turn
        guard let due = run.withLock({ $0?.earlyWebhook(of: input, in: turn) }) else { return }
        let delivery = due.twin.setting(Delivery.urgentHeader, to: "true")
        let (ends, end) = AsyncStream<Void>.makeStream()
        let outcome = Task {
            let delivered = await world.send(delivery)
            self.run.withLock { $0?.trace.chosenDelivery?.wasAccepted = delivered.outcome.succeeded }
            end.finish()
            return delivered
        }
        run.withLock { $0?.webhooks.early = (delivery.cause.jobs, outcome) }
        let limit = Task {
            try await Task.sleep(for: Self.longestHold)
            end.finish()
        }
        for await _ in ends {}
        limit.cancel()
    }

    private func copies(_ delivery: Delivery, for event: Variant.TestEvent) -> Bool {
        run.withLock { $0?.copies(delivery, for: event) == true }
    }

    /// The run has succeeded if either copy has: a handler may well reject the one that loses.
    private func overlap(_ delivery: Delivery, through world: isolated WorldActor) async -> Delivered {
        let paired = delivery.setting(Delivery.urgentHeader, to: "pair"), start = clock.uptime
        let twin = Task { await world.send(paired.twin) }
        let first = await world.send(paired), second = await twin.value
        let (shown, hidden) = first.outcome.succeeded ? (first, second) : (second, first)
        hide(world.report(delivery, hidden, since: start))
        return shown
    }

    private func forge(_ delivery: Delivery, through world: isolated WorldActor) async {
        let forgeries: [(secret: String?, words: String)] = [("not-the-secret", "a wrong secret"), (nil, "no secret")]
        for (secret, words) in forgeries {
            let outcome = await sendHidden(delivery.setting(Delivery.secretHeader, to: secret), through: world)
            guard outcome.succeeded else { continue }
            run.withLock { $0?.trace.violation = "the handler accepted a webhook with \(words) (\(outcome))" }
            return
        }
    }

    private func sendHidden(_ delivery: Delivery, through world: isolated WorldActor) async -> DeliveryOutcome {
        let start = clock.uptime
        let delivered = await world.send(delivery)
        hide(world.report(delivery, delivered, since: start))
        return delivered.outcome
    }

    private func hide(_ completed: CompletedDelivery) {
        run.withLock { _ = $0?.webhooks.hiddenRows.insert(completed.id) }
    }
}
