import ContractReport
import HTTPSyntax
import MockCore
import Synchronization
import WireJSON

/// Finds the hazard `missing-handler`: a job all of whose webhooks ended in 404 or 405.
///
/// A job is reported at its first such webhook. It is withdrawn when one of its webhooks has another outcome, or when
/// the same route accepts another job's webhook.
final class MissingHandlers: Sendable {
    private struct State {
        /// The reported jobs, by the method and URL of their webhooks, without the query.
        var missing: [String: [JSON: ReportedFinding]] = [:]
        var clearedJobs: Set<JSON> = []
        var workingRoutes: Set<String> = []
    }

    private let state = Mutex(State())

    func note(_ completed: CompletedDelivery, report: (Finding) -> ReportedFinding) {
        let delivery = completed.delivery
        let outcome = completed.delivered.outcome
        guard !delivery.isForSink, !delivery.isForContractSuite, delivery.fault?.end == nil else { return }
        let route = "\(delivery.method) \(delivery.url.prefix { $0 != "?" })"
        state.withLock { state in
            if case .answered(let status) = outcome, status == 404 || status == 405 {
                // A correct handler may respond 404 to a webhook that a fault has forged or sent too early.
                guard !delivery.isCopy, delivery.cause.faults.isEmpty, !state.workingRoutes.contains(route) else {
                    return
                }
                for job in delivery.cause.jobs
                where !state.clearedJobs.contains(job) && state.missing[route]?[job] == nil {
                    state.missing[route, default: [:]][job] = report(Self.finding(completed, status))
                }
                return
            }
            for job in delivery.cause.jobs where state.clearedJobs.insert(job).inserted {
                for route in state.missing.keys { state.missing[route]?.removeValue(forKey: job)?.withdraw() }
            }
            guard outcome.succeeded else { return }
            state.workingRoutes.insert(route)
            for reported in (state.missing.removeValue(forKey: route) ?? [:]).values { reported.withdraw() }
        }
    }

    /// After a reset, the same IDs belong to other jobs.
    func forgetJobs() { state.withLock { $0 = State() } }

    private static func finding(_ completed: CompletedDelivery, _ status: Int) -> Finding {
        let path = URLParts(completed.mask.masked(completed.delivery.url)).path
        let call = "\(completed.delivery.method) \(path.isEmpty ? "/" : path)"
        var message = "every webhook of a job got \(status) from \(call)"
        var advice = "Check that the executor's \(status == 404 ? "URL" : "method") matches a route of the application."
        if let redirect = completed.delivered.redirects.last {
            message += ", after a redirect that was followed with \(redirect.method)"
            advice = "Give the executor the handler's final URL."
        }
        return Hazard.missingHandler.finding(about: "\(call) \(status)", message, advice: advice)
    }
}
