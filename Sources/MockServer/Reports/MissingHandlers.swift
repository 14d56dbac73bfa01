import ContractReport
import HTTPSyntax
import MockCore
import Synchronization
import WireJSON

/// Finds the hazard `missing-handler`: a job all of whose webhooks ended in 404 or 405.
///
/// A job is reported at its first such webhook, and withdrawn at any other outcome.
final class MissingHandlers: Sendable {
    private enum Route {
        case missing(ReportedFinding)
        case notMissing
    }

    private let routesByJob = Mutex<[JSON: Route]>([:])

    func note(_ completed: CompletedDelivery, report: (Finding) -> ReportedFinding) {
        let delivery = completed.delivery
        guard !delivery.isForSink, delivery.fault?.end == nil else { return }
        // A correct handler may respond 404 to a webhook that a fault has forged or sent too early.
        let isFaulted = delivery.isCopy || !delivery.cause.faults.isEmpty
        routesByJob.withLock { routes in
            for job in delivery.cause.jobs {
                if case .answered(let status) = completed.delivered.outcome, status == 404 || status == 405 {
                    if routes[job] == nil, !isFaulted {
                        routes[job] = .missing(report(Self.finding(completed, status)))
                    }
                } else if case .missing(let reported) = routes.updateValue(.notMissing, forKey: job) {
                    reported.withdraw()
                }
            }
        }
    }

    /// After a reset, the same IDs belong to other jobs.
    func forgetJobs() { routesByJob.withLock { $0 = [:] } }

    private static func finding(_ completed: CompletedDelivery, _ status: Int) -> Finding {
        let path = URLParts(completed.mask.shown(completed.delivery.url)).path
        let call = "\(completed.delivery.method) \(path.isEmpty ? "/" : path)"
        return Hazard.missingHandler.finding(
            about: "\(call) \(status)", "every webhook of a job got \(status) from \(call)",
            advice: "Check that the executor's \(status == 404 ? "URL" : "method") matches a route of the application.")
    }
}
