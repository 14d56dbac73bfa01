import CivilTime
import MockCore
import NIOCore

/// Under a frozen clock, delivers the scheduled webhooks for a world's own sinks in one loop. It lives inside the
/// world's actor.
///
/// A webhook takes one step in each turn, and then goes to the end of the line. It ends in the turn after its last
/// step, and a queued one takes its place. Only one webhook at a time sends copies. Users' tests and recordings depend
/// on the order that results.
final class SinkLine {
    private enum Step {
        /// Sends a copy with a wrong secret.
        case forgeWrongSecret
        /// Lets the other webhooks send their copies first. It does not use up the turn.
        case giveWay
        /// Sends a copy without a secret, because the sink has refused the wrong one.
        case forgeWithoutSecret
        /// Sends the webhook itself, unless the sink got it when it joined the line.
        case send
        /// Sends a copy of a webhook that the sink has accepted.
        case sendAgain
        /// Two overlapping requests are open for three turns, and reach the sink in the middle one. The other two turns
        /// only keep the pair's place, which decides when the next queued webhook starts.
        case openPair, sendPair, closePair
    }

    private final class Webhook {
        let delivery: Delivery
        let start: Duration
        var delivered: Delivered?
        /// This is nil after its last step.
        var step: Step?
        var isCopier = false
        var waitsToCopy = false

        init(_ delivery: Delivery, start: Duration) {
            self.delivery = delivery
            self.start = start
            step =
                switch delivery.copies {
                case nil, .repeated: .send
                case .overlapping: .openPair
                case .forged: .forgeWrongSecret
                }
        }
    }

    private let clock: WallClock
    private var line = CircularBuffer<Webhook>()
    /// The webhooks whose URL is not plain. Each waits until the line is empty, and so has it to itself.
    private var last = CircularBuffer<Webhook>()
    /// The webhooks with a plain URL that have copies. Only the first may take a turn.
    private var copiers = CircularBuffer<Webhook>()
    /// Whether the line stands until the replay of an older recording has reached the step of its first webhook.
    private(set) var awaitsRecordedStep = false

    init(clock: WallClock) { self.clock = clock }

    var hasWork: Bool { !awaitsRecordedStep && !(line.isEmpty && last.isEmpty) }

    /// Returns false if the webhook needs a task instead.
    func add(_ delivery: Delivery, by route: WebhookRoute, in actor: isolated WorldActor) -> Bool {
        let world = actor.turn.world
        guard world.isClockFrozen else { return false }
        let webhook = Webhook(delivery, start: clock.uptime)
        switch route {
        case .client: return false
        case .ended:
            guard (delivery.fault?.pause ?? .zero) == .zero, !delivery.isForwarded else { return false }
            line.append(webhook)
        case .sink where route.isPlain:
            webhook.delivered = actor.hand(delivery, by: route).map(Delivered.init(withoutWaiting:))
            webhook.isCopier = delivery.copies != nil && !world.usesOldRule(.copiesAreSentTogether)
            if webhook.isCopier { copiers.append(webhook) }
            line.append(webhook)
        case .sink: last.append(webhook)
        }
        return true
    }

    /// Delivers all webhooks, including those that `settle` adds.
    func serve(in actor: isolated WorldActor, settle: (Delivery, Delivered, _ start: Duration) -> Void) {
        while !awaitsRecordedStep, let webhook = line.popFirst() ?? last.popFirst() {
            // A reset or a restore drops a webhook, which then takes no further step.
            let isWanted = actor.turn.world.awaits(webhook.delivery.id)
            if webhook.isCopier, copiers.first !== webhook {
                // It leaves the line until `callNextCopier` puts it back.
                webhook.waitsToCopy = true
            } else if let step = webhook.step, isWanted {
                takeTurn(of: webhook, step, in: actor)
            } else {
                settle(webhook.delivery, webhook.delivered ?? Delivered(outcome: .cancelled), webhook.start)
                if webhook.isCopier { callNextCopier() }
            }
        }
    }

    /// Takes one step, chooses the next, and puts the webhook back into the line.
    private func takeTurn(of webhook: Webhook, _ step: Step, in actor: isolated WorldActor) {
        let delivery = webhook.delivery
        switch step {
        case .forgeWrongSecret:
            let isAccepted = sendCopy(of: delivery.setting(Delivery.secretHeader, to: Delivery.wrongSecret), in: actor)
            webhook.step = isAccepted ? .send : .giveWay
        case .giveWay:
            if webhook.isCopier {
                callNextCopier()
                copiers.append(webhook)
            }
            webhook.step = .forgeWithoutSecret
            return line.prepend(webhook)
        case .forgeWithoutSecret:
            sendCopy(of: delivery.setting(Delivery.secretHeader, to: nil), in: actor)
            webhook.step = .send
        case .send:
            if webhook.delivered == nil, case .ended(_, isRecordedStep: true) = actor.route(of: delivery) {
                return awaitRecordedStep(of: webhook, in: actor)
            }
            let delivered = webhook.delivered ?? send(delivery, in: actor)
            webhook.delivered = delivered
            webhook.step = delivery.copies == .repeated && delivered.outcome.succeeded ? .sendAgain : nil
        case .sendAgain:
            sendCopy(of: delivery, in: actor)
            webhook.step = nil
        case .openPair: webhook.step = .sendPair
        case .sendPair:
            let first = webhook.delivered ?? send(delivery.paired, in: actor)
            let (own, copy) = Delivered.ownAndCopy(of: first, send(delivery.paired.asCopy, in: actor))
            actor.report(delivery.asCopy, copy, since: webhook.start)
            webhook.delivered = own
            webhook.step = .closePair
        case .closePair: webhook.step = nil
        }
        line.append(webhook)
    }

    private func send(_ delivery: Delivery, in actor: isolated WorldActor) -> Delivered {
        let route = actor.route(of: delivery)
        if case .ended(let outcome, _) = route { return Delivered(outcome: outcome) }
        return actor.hand(delivery, by: route).map(Delivered.init(withoutWaiting:))
            ?? Delivered(outcome: .failed(reason: "its URL no longer leads to this world"))
    }

    /// Returns whether the sink has accepted the copy.
    @discardableResult
    private func sendCopy(of delivery: Delivery, in actor: isolated WorldActor) -> Bool {
        let start = clock.uptime
        return actor.report(delivery.asCopy, send(delivery.asCopy, in: actor), since: start).delivered.outcome.succeeded
    }

    private func callNextCopier() {
        copiers.removeFirst()
        guard let next = copiers.first, next.waitsToCopy else { return }
        next.waitsToCopy = false
        line.append(next)
    }

    private func awaitRecordedStep(of webhook: Webhook, in actor: isolated WorldActor) {
        awaitsRecordedStep = true
        Task {
            webhook.delivered = await actor.send(webhook.delivery)
            awaitsRecordedStep = false
            line.prepend(webhook)
            actor.serveSinks()
        }
    }
}
