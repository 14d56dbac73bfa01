import Synchronization

/// Changes to undo at the end of a scenario, the latest first. New rows need no step: ``RowRemoval`` deletes them.
final class Cleanup: Sendable {
    typealias Step = @Sendable () async throws -> Void

    private let steps = Mutex<[(remains: String, undo: Step)]>([])
    private let risk = Mutex<(begin: ContinuousClock.Instant, remains: String)?>(nil)

    /// Names what can stay on the server if the scenario is stopped after `begin`. A later call replaces this one.
    func addIfStopped(after begin: ContinuousClock.Instant, _ remains: String) {
        risk.withLock { $0 = (begin, remains) }
    }

    /// What can stay on the server because the scenario is stopped now.
    var remainsOfStop: [String] { risk.withLock { $0.map { .now > $0.begin ? [$0.remains] : [] } ?? [] } }

    /// - Parameter remains: What stays on the server if the step fails.
    func add(_ remains: String, _ step: @escaping Step) { steps.withLock { $0.append((remains, step)) } }

    /// Runs all steps, even in a cancelled task.
    ///
    /// - Returns: A description of what each failed step has left on the server.
    func run() async -> [String] {
        let steps = steps.withLock { steps in
            defer { steps = [] }
            return steps
        }
        return await Task.detached {
            var left: [String] = []
            for step in steps.reversed() {
                do { try await step.undo() } catch { left.append(step.remains) }
            }
            return left
        }.value
    }
}
