import CivilTime
import MockCore
import NIOCore

/// Under a frozen clock, delivers the scheduled webhooks for a world's own sinks in one loop. It lives inside the
/// world's actor.
///
/// A webhook goes to the end of the line after each of its requests, and only one at a time sends copies. When it ends,
/// a queued one takes its place. Users' tests and recordings depend on the order that results.
final class SinkLine {
    private enum Step {
        /// Sends the webhook itself, unless the sink got it when it joined the line.
        case send
        case sendPair
        case repeatIfAccepted
        case forge(secret: String?)
        case endTurn
        /// Leaves the line until the earlier copiers have sent their copies.
        case awaitCopiers
        case becomeLastCopier
    }

    private final class Webhook {
        let delivery: Delivery
        let start: Duration
        /// Such a webhook waits until the line is empty, and then needs only one turn.
        let comesLast: Bool
        var delivered: Delivered?
        var steps: ArraySlice<Step>
        var isCopier = false
        var waitsToCopy = false

        init(_ delivery: Delivery, start: Duration, comesLast: Bool) {
            self.delivery = delivery
            self.start = start
            self.comesLast = comesLast
            steps =
                switch delivery.copies {
                case nil: [.send, .endTurn]
                case .repeated: [.awaitCopiers, .send, .endTurn, .repeatIfAccepted]
                case .overlapping: [.awaitCopiers, .endTurn, .sendPair, .endTurn, .endTurn]
                case .forged: [.awaitCopiers, .forge(secret: Delivery.wrongSecret), .send, .endTurn]
                }
        }
    }

    private let clock: WallClock
    private var line = CircularBuffer<Webhook>()
    private var last = CircularBuffer<Webhook>()
    /// The webhooks in the line that have copies. The first may send them.
    private var copiers = CircularBuffer<Webhook>()
    /// Whether the line stands until the replay of an older recording has reached the step of its first webhook.
    private(set) var awaitsRecordedStep = false

    init(clock: WallClock) { self.clock = clock }

    var hasWork: Bool { !awaitsRecordedStep && !(line.isEmpty && last.isEmpty) }

    /// Returns false if the webhook needs a task instead, because it can take real time or is a step of a recording.
    func add(_ delivery: Delivery, for sink: OwnSink, in actor: isolated WorldActor) -> Bool {
        let world = actor.turn.world
        guard world.isClockFrozen else { return false }
        let webhook = Webhook(delivery, start: clock.uptime, comesLast: delivery.fault == nil && !sink.isPlain)
        if let fault = delivery.fault {
            guard fault.pause == .zero, fault.end != nil, !delivery.isForwarded,
                !world.usesOldRule(.indirectWebhooksTakeNoTurns)
            else { return false }
        } else if sink.isPlain {
            webhook.delivered = Delivered(withoutWaiting: world.hand(delivery, to: sink, wall: actor.turn.wall))
            webhook.isCopier = delivery.copies != nil && !world.usesOldRule(.copiesAreSentTogether)
        } else if !world.callsSinksDirectly {
            return false
        }
        if webhook.isCopier { copiers.append(webhook) }
        if webhook.comesLast { last.append(webhook) } else { line.append(webhook) }
        return true
    }

    /// Delivers all webhooks, including those that `settle` adds.
    func serve(in actor: isolated WorldActor, settle: (Delivery, Delivered, _ start: Duration) -> Void) {
        while !awaitsRecordedStep, let webhook = line.popFirst() ?? last.popFirst() {
            guard takeTurn(of: webhook, in: actor) else { continue }
            settle(webhook.delivery, webhook.delivered ?? Delivered(outcome: .cancelled), webhook.start)
            if webhook.isCopier { callNextCopier() }
        }
    }

    /// Returns whether the webhook has ended.
    private func takeTurn(of webhook: Webhook, in actor: isolated WorldActor) -> Bool {
        let delivery = webhook.delivery
        while let step = webhook.steps.popFirst() {
            switch step {
            case .endTurn where !webhook.comesLast:
                line.append(webhook)
                return false
            case .awaitCopiers where webhook.isCopier && copiers.first !== webhook:
                webhook.waitsToCopy = true
                return false
            case .becomeLastCopier where webhook.isCopier:
                callNextCopier()
                copiers.append(webhook)
            case .endTurn, .awaitCopiers, .becomeLastCopier: break
            // A reset or a restore has dropped it.
            case _ where !actor.turn.world.awaits(delivery.id): break
            case .send where delivery.fault != nil && !actor.turn.world.callsSinksDirectly:
                awaitRecordedStep(of: webhook, in: actor)
                return false
            case .send: webhook.delivered = webhook.delivered ?? send(delivery, in: actor)
            case .sendPair:
                let first = webhook.delivered ?? send(delivery.paired, in: actor)
                let (own, copy) = Delivered.ownAndCopy(of: first, send(delivery.paired.asCopy, in: actor))
                actor.report(delivery.asCopy, copy, since: webhook.start)
                webhook.delivered = own
            case .repeatIfAccepted:
                guard webhook.delivered?.outcome.succeeded == true else { break }
                _ = sendCopy(of: delivery, in: actor)
                webhook.steps = [.endTurn]
            case .forge(let secret):
                let isRefused = !sendCopy(of: delivery.setting(Delivery.secretHeader, to: secret), in: actor)
                let again: [Step] =
                    isRefused && secret != nil ? [.becomeLastCopier, .awaitCopiers, .forge(secret: nil)] : []
                webhook.steps = [.endTurn] + again + webhook.steps
            }
        }
        return true
    }

    private func send(_ delivery: Delivery, in actor: isolated WorldActor) -> Delivered {
        delivery.fault?.end.map(Delivered.init) ?? actor.handToSink(delivery).map(Delivered.init(withoutWaiting:))
            ?? Delivered(outcome: .failed(reason: "its URL no longer leads to this world"))
    }

    /// Returns whether the sink has accepted the copy.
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
