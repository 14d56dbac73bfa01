import ContractReport
import MockCore
import Synchronization

/// Finds the hazard `missing-handler` in a test that forwards webhooks without a path, so that those of executor 456
/// go to its sink.
///
/// Two kinds of test are right to do so. One that reads or configures a sink knows where its webhooks go, and an
/// application with an executor of its own needs no path.
final class MissingPath: Sendable {
    private struct State {
        var isIntended = false
        /// Whether the current forwarding has missed a webhook, although the test has not used a sink.
        var hasMissed = false
        /// The finding, while the test can still show that it means it.
        var reported: ReportedFinding?
    }

    private static let message = "executor 456's webhooks went to a sink, and not to the handler"
    private static let advice = "Pass the handler's path after the handler, such as \"/hooks/due\"."
    private let state = Mutex(State())

    /// The lines for the report of a failed test.
    var lines: [String] { state.withLock { $0.hasMissed } ? [Self.message, "  \(Self.advice)"] : [] }

    func note(_ completed: CompletedDelivery, in turn: ObservedTurn, report: (Finding) -> ReportedFinding) {
        guard turn.world.missesHandler(completed.delivery) else { return }
        state.withLock { state in
            guard !state.isIntended, !state.hasMissed else { return }
            state.hasMissed = true
            guard !turn.world.hasForwardedExecutor else { return }
            state.reported = report(Hazard.missingHandler.finding(about: "path", Self.message, advice: Self.advice))
        }
    }

    func note(_ effect: ControlProperties.Effect) {
        switch effect {
        case .usesSink:
            state.withLock {
                $0.reported?.withdraw()
                $0 = State(isIntended: true)
            }
        case .setsForwarding: state.withLock { $0 = State() }
        case .resets, .replacesState: keepFinding()
        default: break
        }
    }

    /// The application may have created its own executor.
    func noteWrite(in turn: ObservedTurn) {
        state.withLock { state in
            guard let reported = state.reported, turn.world.hasForwardedExecutor else { return }
            reported.withdraw()
            state.reported = nil
        }
    }

    /// Nothing withdraws the finding after this, and another missed webhook gets a new one.
    func keepFinding() { state.withLock { $0 = State(isIntended: $0.isIntended) } }
}
