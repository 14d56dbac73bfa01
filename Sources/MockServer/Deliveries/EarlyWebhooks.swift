import MockCore

/// Sends the webhooks of `webhook-early`, and keeps each outcome for its run. It lives inside the world's actor.
final class EarlyWebhooks {
    /// A webhook that was sent early, and replaces the first attempt of its run.
    private enum Sent {
        /// The task says whether the receiver has accepted it.
        case logged(Task<Bool, Never>)
        /// See `EarlyWebhook.isLoggedWithRun`.
        case unlogged(Task<Delivered, Never>, faults: [String])
    }

    /// The longest that an API response waits for an early webhook. There is a limit because a correct handler may wait
    /// for a lock that the application holds until it has that response.
    private static let longestHold = Duration.milliseconds(1_500)

    private var sent: [EarlyWebhook.RunID: Sent] = [:]
    private var unanswered: Set<Delivery.ID> = []
    /// The number of runs that are due and wait for the outcome of a logged webhook.
    private(set) var waitingRuns = 0

    /// Sends the webhook that has to precede this response, if there is one. Returns the response, or a 500 if the
    /// database has failed, because a test must not pass without the fault that it has asked for.
    func send(before response: HTTPResponse, through actor: isolated WorldActor) async -> HTTPResponse {
        do {
            if let early = try actor.turn.world.earlyWebhook(before: response) { await send(early, through: actor) }
            return response
        } catch {
            defer { actor.logFailures() }
            return actor.turn.world.response(toInternalError: error)
        }
    }

    /// Returns when the receiver has responded, or after `longestHold`. The delivery then continues in the background.
    private func send(_ early: EarlyWebhook, through actor: isolated WorldActor) async {
        var twin = early.delivery.twin
        // The world has given it no ID, and a recording needs a different one for each webhook under way.
        while !unanswered.insert(twin.id).inserted { twin.id -= 1 }
        let delivery = early.isLoggedWithRun ? actor.prepared(twin) : twin
        let run = EarlyWebhook.RunID(twin)
        let sinkResponse = actor.hand(delivery, by: actor.route(of: delivery))
        let (ends, end) = AsyncStream<Void>.makeStream()
        let outcome = Task {
            defer {
                unanswered.remove(delivery.id)
                end.finish()
            }
            if early.isLoggedWithRun { return await actor.send(delivery, sinkResponse: sinkResponse) }
            let completed = await actor.deliverNow(delivery, sinkResponse: sinkResponse)
            if completed.id != 0, !actor.isStopped {
                actor.turn.world.setEarlyOutcome(of: run, succeeded: completed.delivered.outcome.succeeded)
                actor.worldChanged()
            }
            return completed.delivered
        }
        sent[run] =
            early.isLoggedWithRun
            ? .unlogged(outcome, faults: delivery.cause.faults)
            : .logged(Task { await outcome.value.outcome.succeeded })
        let limit = Task {
            try await Task.sleep(for: EarlyWebhooks.longestHold)
            end.finish()
        }
        for await _ in ends {}
        limit.cancel()
    }

    /// Call this when the world was opened or its data was replaced.
    func reload(from world: World) {
        do { sent = try world.earlyOutcomes().mapValues { succeeded in .logged(Task { succeeded }) } } catch {
            sent = [:]
            world.failures.append("database error; an early webhook may be sent again: \(error)")
        }
    }

    func replaces(_ delivery: Delivery) -> Bool { find(delivery) != nil }

    /// Ends the delivery with the outcome of its early webhook, if that is logged on its own. Otherwise returns false.
    func settleIfLogged(_ delivery: Delivery, in actor: isolated WorldActor) -> Bool {
        guard case .logged(let outcome)? = find(delivery) else { return false }
        let run = EarlyWebhook.RunID(delivery)
        sent[run] = nil
        waitingRuns += 1
        Task {
            let succeeded = await outcome.value
            let world = actor.turn.world
            waitingRuns -= 1
            guard !actor.isStopped, world.awaits(delivery.id) else { return }
            world.settle(delivery.id, succeeded: succeeded, wall: actor.turn.wall)
            world.setEarlyOutcome(of: run, succeeded: nil)
            actor.worldChanged()
        }
        return true
    }

    /// Takes the early webhook that is to be logged as this delivery.
    func takeUnlogged(for delivery: Delivery) -> (row: Delivery, outcome: Task<Delivered, Never>)? {
        guard case .unlogged(let outcome, let faults)? = find(delivery) else { return nil }
        sent[EarlyWebhook.RunID(delivery)] = nil
        var row = delivery
        row.cause.faults += faults
        return (row, outcome)
    }

    private func find(_ delivery: Delivery) -> Sent? {
        sent.isEmpty || delivery.cause.attempt > 1 ? nil : sent[EarlyWebhook.RunID(delivery)]
    }
}
