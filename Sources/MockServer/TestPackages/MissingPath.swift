import MockCore
import Synchronization
import WireJSON

/// Detects that executor 456's webhooks went to its sink because a test forwarded webhooks without a path.
///
/// Two kinds of test get no warning. One that reads or configures a sink knows where its webhooks go, and an
/// application with an executor of its own needs no path.
final class MissingPath: WorldObserver {
    private struct State {
        var usesSink = false
        /// The webhooks that the current forwarding has missed.
        var missed = 0
        /// How many of those have been judged.
        var judged = 0
        /// The webhooks that the next verdict warns of, also those of an earlier forwarding.
        var unreported = 0

        mutating func judge(in turn: ObservedTurn) {
            if missed > judged, !turn.world.hasForwardedExecutor { unreported += missed - judged }
            judged = missed
        }
    }

    private let state = Mutex(State())

    func willHandle(_ input: WorldInput, in turn: ObservedTurn) {
        guard case .control(_, let properties) = input.kind else { return }
        // The application's executor may be gone afterwards, or no longer forwarded.
        if [.setsForwarding, .resets, .replacesState].contains(properties.effect) {
            state.withLock { $0.judge(in: turn) }
        }
    }

    func didHandle(_ input: WorldInput, _ response: HTTPResponse, in turn: ObservedTurn) {
        guard case .control(_, let properties) = input.kind else { return }
        switch properties.effect {
        case .usesSink: state.withLock { $0 = State(usesSink: true) }
        case .setsForwarding where response.status < 400: state.withLock { $0 = State(unreported: $0.unreported) }
        case .resets: state.withLock { $0 = State(usesSink: $0.usesSink, unreported: $0.unreported) }
        default: break
        }
    }

    func didComplete(_ completed: CompletedDelivery, in turn: ObservedTurn) {
        guard completed.delivery.missesHandler else { return }
        state.withLock { if !$0.usesSink { $0.missed += 1 } }
    }

    /// Returns the warning about the webhooks since the last verdict. A package adds the remedy in its own language.
    func takeWarning(in turn: ObservedTurn) -> String? {
        let count = state.withLock { state in
            state.judge(in: turn)
            defer { state.unreported = 0 }
            return state.unreported
        }
        return count == 0 ? nil : "\(count) of executor 456's webhooks went to a sink instead of the application"
    }

    /// The field `missed` of `GET forwarding`. The Python client reads it, because it also works without a verdict.
    func overview(in turn: ObservedTurn) -> JSON? {
        let count = state.withLock { $0.missed }
        guard count > 0 else { return .none }
        return .object(["count": .int(Int64(count)), "needsPath": .bool(!turn.world.hasForwardedExecutor)])
    }
}
