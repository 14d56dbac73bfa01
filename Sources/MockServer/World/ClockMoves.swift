import CivilTime
import MockCore

/// Runs the requests that move one world's clock one at a time. Under a frozen clock, each first waits for pending
/// deliveries. Other requests are served meanwhile. It lives inside the world's actor.
final class ClockMoves {
    typealias Ticket = Int

    private let world: World
    private var lastTicket = 0
    private var current: Ticket?
    private var waiting: [CheckedContinuation<Void, Never>] = []
    private var awaitingDeliveries: CheckedContinuation<Void, Never>?
    /// The moves that were asked to stop at the instant that they have reached.
    private var ended: Set<Ticket> = []
    /// The callers of `endCurrent` that wait for the current move's response.
    private var enders: [CheckedContinuation<HTTPResponse, Never>] = []
    /// The response to every move once the world has stopped.
    private(set) var stopResponse: HTTPResponse?

    init(of world: World) { self.world = world }

    func newTicket() -> Ticket {
        lastTicket += 1
        return lastTicket
    }

    func begin(_ ticket: Ticket, isolation: isolated (any Actor)? = #isolation) async {
        while current != nil { await withCheckedContinuation { waiting.append($0) } }
        current = ticket
        await awaitDeliveries(ticket)
    }

    func finish(_ ticket: Ticket, with response: HTTPResponse) {
        for ender in enders { ender.resume(returning: response) }
        enders = []
        ended.remove(ticket)
        current = nil
        if !waiting.isEmpty { waiting.removeFirst().resume() }
    }

    func awaitDeliveries(_ ticket: Ticket, isolation: isolated (any Actor)? = #isolation) async {
        while world.standsForDeliveries, stopResponse == nil, !ended.contains(ticket) {
            await withCheckedContinuation { awaitingDeliveries = $0 }
        }
    }

    /// Runs the advance that the world has begun, until it reaches its target or is ended. At each instant with
    /// deliveries it waits for them to complete.
    func advance(
        _ ticket: Ticket, isolation: isolated (any Actor)? = #isolation, afterStep: () -> Void
    ) async -> HTTPResponse {
        while stopResponse == nil, !ended.contains(ticket) {
            let step = world.stepAdvance()
            afterStep()
            switch step {
            case .more: await Task.yield()
            case .pause(let pause): try? await Task.sleep(for: pause.duration)
            case .deliveries: await awaitDeliveries(ticket)
            case .finished(let response): return response
            }
        }
        return stopResponse ?? world.endAdvance()
    }

    /// Ends the current move between two instants, and returns its response; nil when there is none. Active deliveries
    /// complete later, and the next move waits for them.
    func endCurrent(isolation: isolated (any Actor)? = #isolation) async -> HTTPResponse? {
        guard let current else { return nil }
        let response: HTTPResponse = await withCheckedContinuation { ender in
            enders.append(ender)
            end(current)
        }
        return response
    }

    func end(_ ticket: Ticket) {
        ended.insert(ticket)
        worldChanged()
    }

    func stop(with response: HTTPResponse) {
        stopResponse = response
        worldChanged()
    }

    /// Call this whenever a delivery may have completed.
    func worldChanged() {
        awaitingDeliveries?.resume()
        awaitingDeliveries = nil
    }
}
