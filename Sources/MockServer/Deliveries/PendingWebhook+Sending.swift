import CivilTime
import MockCore

extension PendingWebhook {
    /// Sends the webhook and its retries, and returns the response to the request that waits for them.
    ///
    /// - Parameter waits: Whether a pause takes real time while the clock runs. In a replay it does not.
    func complete(through actor: isolated WorldActor, waits: Bool) async -> HTTPResponse {
        let world = actor.turn.world
        let generation = world.generation
        var result = WebhookResult(await actor.deliverNow(delivery.sent(as: .request)))
        var calls: Int64 = 1
        while !result.succeeded, world.generation == generation {
            guard let retry = world.retry(self, calls: calls, took: result.took) else { break }
            if waits, !world.isClockFrozen { try? await Task.sleep(for: retry.pause.duration) }
            guard !Task.isCancelled, !actor.isStopped, world.generation == generation else { break }
            let earlier = result.took + retry.pause
            result = WebhookResult(await actor.deliverNow(retry.delivery.sent(as: .request)))
            result.took = earlier + result.took
            calls += 1
        }
        defer { actor.worldChanged() }
        return world.finish(self, result, wall: actor.turn.wall)
    }
}
