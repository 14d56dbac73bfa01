import ContractReport
import HTTPSyntax
import MockCore
import Synchronization
import WireJSON

/// Finds the hazard `missing-handler`: a job all of whose webhooks ended in 404 or 405, or were redirected past
/// their handler.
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
            if let finding = Self.finding(completed) {
                // A correct handler may respond 404 to a webhook that a fault has forged or sent too early.
                guard !delivery.isCopy, delivery.cause.faults.isEmpty, !state.workingRoutes.contains(route) else {
                    return
                }
                for job in delivery.cause.jobs
                where !state.clearedJobs.contains(job) && state.missing[route]?[job] == nil {
                    state.missing[route, default: [:]][job] = report(finding)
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

    /// Returns nil if a handler may have got the webhook.
    private static func finding(_ completed: CompletedDelivery) -> Finding? {
        guard case .answered(let status) = completed.delivered.outcome else { return nil }
        let redirects = completed.delivered.redirects
        func finding(_ status: Int, _ remark: String, advice: String) -> Finding {
            let path = URLParts(completed.mask.masked(completed.delivery.url)).path
            let call = "\(completed.delivery.method) \(path.isEmpty ? "/" : path)"
            let message = "every webhook of a job got \(status) from \(call)\(remark)"
            return Hazard.missingHandler.finding(about: "\(call) \(status)", message, advice: advice)
        }
        let finalURL = "Give the executor the handler's final URL."
        if status == 404 || status == 405 {
            if let last = redirects.last {
                return finding(status, ", after a redirect that was followed with \(last.method)", advice: finalURL)
            }
            let part = status == 404 ? "URL" : "method"
            return finding(status, "", advice: "Check that the executor's \(part) matches a route of the application.")
        }
        // A handler that has done its work may redirect too, and whatever follows that says nothing about it.
        guard completed.delivered.outcome.succeeded, let first = redirects.first else { return nil }
        if isLogin(URLParts(first.url), for: URLParts(completed.delivery.url)) {
            let advice = "Exempt the handler's route from the login, and check the webhook's secret there."
            return finding(first.status, ", which leads to a login page that counts as a success", advice: advice)
        }
        guard first.status == 301, first.method != completed.delivery.method else { return nil }
        return finding(301, ", which was followed with GET and without the body", advice: finalURL)
    }

    private static let loginPages: Set<String> = ["login", "logon", "signin"]

    /// Whether the page has a login's name, or is told to lead back to the webhook's path, as by `?next=`.
    private static func isLogin(_ page: URLParts, for webhook: URLParts) -> Bool {
        let (route, target) = (webhook.path.split(separator: "/"), page.path.split(separator: "/"))
        guard route != target else { return false }
        let name = (target.last ?? "").prefix { $0 != "." }.lowercased().filter(\.isLetter)
        return loginPages.contains(name)
            || !route.isEmpty && page.queryItems.contains { URLParts($0.value).path == webhook.path }
    }
}
