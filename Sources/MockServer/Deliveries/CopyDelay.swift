import CivilTime
import MockCore

/// Loading a copy of a world repeats the webhooks whose outcome it lacks, so a copy first waits for them.
enum CopyDelay {
    /// The wait ends if no webhook ends for this long, because the caller may be a handler. It is longer than the 2 s
    /// for which a test package keeps a webhook for the test's own thread.
    private static let patience = Span.seconds(3)

    /// Whether the frozen clock stands for webhooks that no move waits for. A replay follows its recording instead.
    static func isNeeded(in actor: isolated WorldActor) -> Bool {
        actor.turn.world.standsForDeliveries && !actor.moves.isUnderWay && actor.followsClock
    }

    /// Waits for these webhooks, but for at most half of their time limit, so that a handler still responds in time.
    static func wait(in actor: isolated WorldActor) async {
        let deadline = actor.turn.wall + .milliseconds((actor.turn.world.webhookTimeout ?? .days(1)).milliseconds / 2)
        var ended: Int?
        while ended != actor.webhooks.endedCount, isNeeded(in: actor), actor.turn.wall < deadline {
            ended = actor.webhooks.endedCount
            let wait = Wait(bound: min(patience, deadline - actor.turn.wall), meanwhile: ControlResponse.done)
            _ = await actor.resolve(writes: false) { _ in
                ended == actor.webhooks.endedCount && isNeeded(in: actor) ? .wait(wait) : .response(wait.meanwhile)
            }
        }
    }
}
