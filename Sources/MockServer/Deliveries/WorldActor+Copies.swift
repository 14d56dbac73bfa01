import CivilTime
import MockCore

/// Loading a copy of a world repeats the webhooks whose outcome it lacks, so a copy first waits for them.
extension WorldActor {
    /// The wait ends if no webhook ends for this long, because the caller may be a handler. It is longer than the 2 s
    /// for which a test package keeps a webhook for the test's own thread.
    private static let patience = Span.seconds(3)

    /// Whether the frozen clock stands for webhooks that no move waits for. A replay follows its recording instead.
    var hasWebhooksToAwait: Bool { turn.world.standsForDeliveries && !moves.isUnderWay && followsClock }

    /// Waits for these webhooks, but for at most half of their time limit, so that a handler still responds in time.
    func awaitWebhooks() async {
        let deadline = turn.wall + .milliseconds((turn.world.webhookTimeout ?? .days(1)).milliseconds / 2)
        var ended: Int?
        while ended != webhooks.endedCount, hasWebhooksToAwait, turn.wall < deadline {
            ended = webhooks.endedCount
            let wait = Wait(bound: min(Self.patience, deadline - turn.wall), meanwhile: ControlResponse.done)
            _ = await resolve(writes: false) { _ in
                ended == webhooks.endedCount && hasWebhooksToAwait ? .wait(wait) : .response(wait.meanwhile)
            }
        }
    }
}
