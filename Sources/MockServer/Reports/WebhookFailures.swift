import ContractReport
import HTTPSyntax
import MockCore
import Synchronization

/// Finds the hazard `webhook-failed`: a job's webhook has reached a receiver, and has not succeeded.
final class WebhookFailures: Sendable {
    private struct State {
        var expectsTrouble = false
        /// Masking a response is slow, so webhooks that fail alike share the first one's finding.
        var findings: [String: Finding] = [:]
    }

    private static let cacheLimit = 1_000
    private let state = Mutex(State())

    func beginTest() { state.withLock { $0 = State() } }

    /// From now on, a failed webhook only warns.
    func expectTrouble() { state.withLock { $0.expectsTrouble = true } }

    /// - Parameter isInvited: Whether the world has trouble that no call of this test has asked for, as from its seed.
    func finding(_ completed: CompletedDelivery, isInvited: () -> Bool) -> Finding? {
        let (delivery, outcome) = (completed.delivery, completed.delivered.outcome)
        guard completed.delivered.hadConnection, !outcome.succeeded, outcome != .cancelled, !delivery.isForSink,
            !delivery.cause.jobs.isEmpty, !delivery.isCopy, !delivery.cause.isDuplicate
        else { return nil }
        let isInvited = isInvited()
        return state.withLock { state in
            let isExpected = isInvited || state.expectsTrouble
            let key = "\(isExpected) \(delivery.method) \(delivery.url) \(outcome)"
            let finding = state.findings[key] ?? Self.finding(completed, isExpected: isExpected)
            if state.findings.count < Self.cacheLimit { state.findings[key] = finding }
            return finding
        }
    }

    private static func finding(_ completed: CompletedDelivery, isExpected: Bool) -> Finding {
        let (call, delivered) = (completed.maskedRoute, completed.delivered)
        let jobs = completed.delivery.cause.jobs.map(\.plainText).prefix(FailureReport.shortList)
        var result = "failed: \(delivered.outcome)"
        if case .answered(let status) = delivered.outcome {
            let body = FailureReport.excerpt(of: delivered.body, completed.mask)
            let redirect = delivered.redirectNote.map { ", after it was \($0)" } ?? ""
            result = "got \(status)\(redirect)" + (body.isEmpty ? "" : ": \(body)")
        }
        let message = "the webhook of job \(jobs.joined(separator: ", ")), \(call), \(result)"
        let subject = "\(call) \(delivered.outcome)"
        if isExpected { return Hazard.invitedFailure(about: subject, message) }
        return Hazard.webhookFailed.finding(about: subject, message, advice: advice(for: delivered))
    }

    private static func advice(for delivered: Delivered) -> String {
        switch delivered.outcome {
        case .answered where !delivered.redirects.isEmpty: "Give the executor the handler's final URL."
        case .answered(404): "Check that the executor's URL matches a route of the application."
        case .answered(405): "Check that the executor's method matches a route of the application."
        case .answered(401), .answered(403):
            "Give the executor the secret that the handler expects, and exempt the route from logins and CSRF checks."
        default: "Let the handler respond with a 2xx, or production counts the run as failed."
        }
    }
}

extension CompletedDelivery {
    /// The webhook's method and path, as in `POST /hooks/due`.
    var maskedRoute: String {
        let path = URLParts(mask.masked(delivery.url)).path
        return "\(delivery.method) \(path.isEmpty ? "/" : path)"
    }
}
