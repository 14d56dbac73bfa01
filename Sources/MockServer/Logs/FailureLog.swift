import CivilTime
import MockCore
import Synchronization
import WireJSON

/// The runs of one world that failed or were skipped without a webhook, counted by job and cause.
final class FailureLog: WorldObserver {
    /// When the log has more rows than this, it keeps the most recent half.
    private static let maximumRows = 10_000

    private let runs = Mutex(FailedRuns())

    /// The rows, ordered by their latest occurrence, oldest first.
    var rows: [FailedRun] { Self.byTime(runs.withLock { $0.all }) }

    private static func byTime(_ rows: [FailedRun]) -> [FailedRun] { rows.sorted { $0.lastAt < $1.lastAt } }

    /// `GET /__admin/failures`.
    static func list(_ context: WorldCall, _ turn: WorldTurn) -> HandlerResult {
        let job = context.parameters.json["job"]
        let rows = context.world.failures.rows.filter { job == nil || $0.job == job }.map { run -> JSON in
            [
                "jobId": run.job, "state": run.isSkipped ? "skipped" : "failed", "reason": .string(run.reason),
                "count": .int(run.count), "first": .string(run.at.rfc3339()), "last": .string(run.lastAt.rfc3339()),
            ]
        }
        return .response(ControlResponse.json(["failures": .array(rows)]))
    }

    func didFail(_ run: FailedRun) {
        runs.withLock { runs in
            runs.add(run)
            guard runs.rowCount > Self.maximumRows else { return }
            runs = FailedRuns(Array(Self.byTime(runs.all).suffix(Self.maximumRows / 2)))
        }
    }

    func didReplace(_ failure: ReplacedFailure) { runs.withLock { $0.remove(failure) } }

    /// Returns the runs that the log had.
    func replace(with new: FailedRuns) -> FailedRuns { runs.withLock { exchange(&$0, with: new) } }
}
