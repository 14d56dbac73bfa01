import MockCore
import Synchronization

/// Empties a world's logs at a reset. One that can be undone only hides their rows, so that its undo can show them.
final class LogResets: WorldObserver {
    /// What the logs show. By default that is nothing.
    private struct View {
        var requests: LogPosition?
        var deliveries: LogPosition?
        var failedWebhooks: LogPosition?
        var failures = FailedRuns()
    }

    private let requests: RequestLog
    private let deliveries: DeliveryLog
    private let failures: FailureLog
    /// The view before each reset, and before each undo of one, by its number in the clock's history.
    private let earlier = Mutex<[Int: View]>([:])

    init(_ requests: RequestLog, _ deliveries: DeliveryLog, _ failures: FailureLog) {
        (self.requests, self.deliveries, self.failures) = (requests, deliveries, failures)
    }

    func didReset(in turn: ObservedTurn) {
        if let move = turn.world.undoableReset {
            _ = show(View(), asMove: move, in: turn)
            return
        }
        requests.rows.clear()
        deliveries.rows.clear()
        deliveries.failed.clear()
        _ = failures.replace(with: FailedRuns())
        earlier.withLock { $0 = [:] }
    }

    /// After the undo or the redo of a reset, shows the logs as they were before what it has taken back.
    /// Returns the ID of the last delivery before that reset.
    func follow(_ reversal: Reversal, in turn: ObservedTurn) -> Int64? {
        guard let view = earlier.withLock({ $0[reversal.takenBack] }) else { return nil }
        let before = show(view, asMove: reversal.number, in: turn)
        return [view, before].compactMap(\.deliveries?.id).max()
    }

    /// Returns the previous view. A repeated reset has the number of the first, and keeps the view before that.
    private func show(_ view: View, asMove number: Int, in turn: ObservedTurn) -> View {
        let before = View(
            requests: requests.rows.start(at: view.requests), deliveries: deliveries.rows.start(at: view.deliveries),
            failedWebhooks: deliveries.failed.rows.start(at: view.failedWebhooks),
            failures: failures.replace(with: view.failures))
        let gone = earlier.withLock { Array($0.keys) }.filter { !turn.world.hasCopy($0) }
        earlier.withLock { earlier in
            for each in gone { earlier[each] = nil }
            earlier[number] = earlier[number] ?? before
        }
        return before
    }
}
