import ContractReport
import HTTPSyntax
import MockCore
import Synchronization
import WireJSON

/// Finds the hazard `missing-handler`: a job all of whose webhooks were redirected past their handler.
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
        guard !delivery.isForSink, delivery.fault?.end == nil else { return }
        let route = "\(delivery.method) \(delivery.url.prefix { $0 != "?" })"
        state.withLock { state in
            if let finding = Self.finding(completed) {
                // A correct handler may redirect a webhook that a fault has forged or sent too early.
                guard !delivery.purpose.isCopy, delivery.cause.faults.isEmpty, !state.workingRoutes.contains(route)
                else {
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
        let (delivery, redirects) = (completed.delivery, completed.delivered.redirects)
        func path(_ url: String) -> String { URLParts(completed.mask.masked(url)).path }
        func finding(_ status: Int, _ remark: String, advice: String) -> Finding {
            let call = completed.maskedRoute
            let message = "every webhook of a job got \(status) from \(call)\(remark)"
            return Hazard.missingHandler.finding(about: "\(call) \(status)", message, advice: advice)
        }
        // A handler that has done its work may redirect too, so only the first redirect says whether it was reached.
        if let first = redirects.first, isLogin(URLParts(first.url), for: URLParts(delivery.url)) {
            let advice = "Exempt the handler's route from the login, and check the webhook's secret there."
            return finding(first.status, ", which leads to the login page \(path(first.url))", advice: advice)
        }
        guard completed.delivered.outcome.succeeded, let first = redirects.first, first.status == 301,
            first.method != delivery.method
        else { return nil }
        let advice =
            "Give the executor the handler's final URL. A handler that has done its work should respond with a 2xx."
        return finding(301, ", which was followed with GET and without the body", advice: advice)
    }

    private static let loginPages: Set<String> = ["login", "logon", "signin", "sso", "auth", "authorize"]
    /// How the parameters begin that tell a login page where to go afterwards.
    private static let waysBack = ["next", "return", "redirect", "continue", "callback"]

    /// Whether the page has a login's name, or is told to lead back to the webhook's path.
    private static func isLogin(_ page: URLParts, for webhook: URLParts) -> Bool {
        let (route, target) = (webhook.path.split(separator: "/"), page.path.split(separator: "/"))
        guard route != target else { return false }
        let name = (target.last ?? "").prefix { $0 != "." }.lowercased().filter(\.isLetter)
        let leadsBack = page.queryItems.contains {
            waysBack.contains(where: $0.name.lowercased().hasPrefix) && URLParts($0.value).path == webhook.path
        }
        return loginPages.contains(name) || leadsBack && !route.isEmpty
    }
}
