import CivilTime
import MockCore
import NIOCore

/// Under a frozen clock, lets the webhooks to a world's sinks proceed one at a time. It lives inside the world's actor.
///
/// Their tasks would otherwise send copies, and make room for queued webhooks, in any order. A webhook goes to the end
/// of the line after each of its requests, and only one at a time sends copies. Users' tests and recordings depend on
/// the order that results.
final class SinkOrder {
    /// One webhook's place in the line.
    final class Ticket {
        fileprivate var isHandedOver = false
        fileprivate var goesOverHTTP = false
        fileprivate var sendsCopies = false
        /// Whether it has left the line until it may send its copies.
        fileprivate var waitsToCopy = false
        fileprivate var waiter: CheckedContinuation<Void, Never>?
    }

    /// The other names under which the world's sinks can be reached.
    var aliases: Set<String> = []

    private var current: Ticket?
    private var line = CircularBuffer<Ticket>()
    /// These come last, as they would if all were sent at once.
    private var overHTTP = CircularBuffer<Ticket>()
    /// The webhooks that have copies. The first may send them.
    private var copiers = CircularBuffer<Ticket>()
    private var ticketCount = 0
    /// The webhooks without a ticket that wait for all those with one.
    private var others: [CheckedContinuation<Void, Never>] = []

    /// The number of webhooks that wait for another's turn to end.
    var blockedCount: Int { max(0, ticketCount - 1) + others.count }

    /// Whether it is the turn of a webhook that was handed to its sink directly, and so waits for nothing.
    var isMoving: Bool { (current ?? line.first)?.isHandedOver == true }

    /// Puts a webhook in line. Returns nil for one that can take real time, because no other may wait for it.
    func ticket(for delivery: Delivery, _ sinkResponse: SinkResponse?, in world: World) -> Ticket? {
        guard world.isClockFrozen, delivery.fault?.pause ?? .zero == .zero else { return nil }
        let ticket = Ticket()
        ticket.isHandedOver = sinkResponse != nil
        if sinkResponse == nil {
            let isForOwnSink = world.isForOwnSink(delivery, aliases: aliases)
            guard isForOwnSink, !world.usesOldRule(.indirectWebhooksTakeNoTurns) else { return nil }
            ticket.goesOverHTTP = delivery.fault == nil
        } else if delivery.copies != nil, !world.usesOldRule(.copiesAreSentTogether) {
            ticket.sendsCopies = true
            copiers.append(ticket)
        }
        if ticket.goesOverHTTP { overHTTP.append(ticket) } else { line.append(ticket) }
        ticketCount += 1
        return ticket
    }

    /// Waits until the webhook may begin. One without a ticket comes last, because its handler may use a sink.
    func enter(_ ticket: Ticket?, in actor: isolated WorldActor) async {
        guard let ticket else {
            if ticketCount > 0 { await withCheckedContinuation { others.append($0) } }
            return
        }
        if current == nil { callNext() }
        await awaitTurn(ticket, in: actor)
        if ticket.sendsCopies { await awaitEarlierCopiers(ticket, in: actor) }
    }

    /// Goes to the end of the line.
    func yield(_ ticket: Ticket?, in actor: isolated WorldActor) async {
        guard let ticket, !ticket.goesOverHTTP else { return }
        line.append(ticket)
        callNext()
        await awaitTurn(ticket, in: actor)
    }

    /// Lets each of the others send a copy first.
    func yieldToCopiers(_ ticket: Ticket?, in actor: isolated WorldActor) async {
        guard let ticket, ticket.sendsCopies else { return }
        callNextCopier()
        copiers.append(ticket)
        await awaitEarlierCopiers(ticket, in: actor)
    }

    func leave(_ ticket: Ticket?) {
        guard let ticket else { return }
        ticketCount -= 1
        if ticket.sendsCopies { callNextCopier() }
        callNext()
        if ticketCount == 0 { for other in exchange(&others, with: []) { other.resume() } }
    }

    private func awaitTurn(_ ticket: Ticket, in actor: isolated WorldActor) async {
        if current !== ticket { await withCheckedContinuation { ticket.waiter = $0 } }
    }

    private func awaitEarlierCopiers(_ ticket: Ticket, in actor: isolated WorldActor) async {
        guard copiers.first !== ticket else { return }
        ticket.waitsToCopy = true
        callNext()
        await awaitTurn(ticket, in: actor)
    }

    private func callNext() {
        current = line.popFirst() ?? overHTTP.popFirst()
        current?.waiter.take()?.resume()
    }

    private func callNextCopier() {
        copiers.removeFirst()
        guard let next = copiers.first, next.waitsToCopy else { return }
        next.waitsToCopy = false
        line.append(next)
    }
}
