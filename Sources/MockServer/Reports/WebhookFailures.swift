import ContractReport
import HTTPSyntax
import MockCore
import OpenAPIContract
import Scheduler0MockSecrets
import Synchronization

/// Makes the findings of the hazard `webhook-failed`.
final class WebhookFailures: Sendable {
    private static let cacheLimit = 1_000

    /// Masking a response is slow, so webhooks that fail alike share the first one's text.
    private let messages = Mutex<[String: (subject: String, message: String)]>([:])

    /// - Parameter isInVariant: Whether a sweep's variant is on.
    func finding(_ completed: CompletedDelivery, isInVariant: Bool) -> Finding {
        let key =
            "\(completed.delivery.purpose) \(completed.delivery.method) \(completed.delivery.url) \(completed.delivered.outcome)"
        let (subject, message) = messages.withLock { messages in
            let text = messages[key] ?? Self.describe(completed)
            if messages.count < Self.cacheLimit { messages[key] = text }
            return text
        }
        if isInVariant { return Hazard.invitedFailure(about: subject, message) }
        return Hazard.webhookFailed.finding(about: subject, message, advice: Self.advice(for: completed))
    }

    /// A handler has raised an error that its response does not show.
    static func finding(ofError error: String, isInVariant: Bool) -> Finding {
        let headline = PlainText.short(SecretMask.masked(text: error), 300)
        let message = "the handler failed, although its response was a success: \(headline)"
        let subject = "after its response \(headline.prefix { $0 != ":" })"
        if isInVariant { return Hazard.invitedFailure(about: subject, message) }
        let advice = "Production counts such a run as a success, and does not retry it, so its work is lost."
        return Hazard.webhookFailed.finding(about: subject, message, advice: advice)
    }

    func forget() { messages.withLock { $0 = [:] } }

    private static func describe(_ completed: CompletedDelivery) -> (subject: String, message: String) {
        let (call, delivered) = (completed.maskedRoute, completed.delivered)
        var result = "failed: \(delivered.outcome)"
        if case .answered(let status) = delivered.outcome {
            let body = completed.failureText
            let redirect = delivered.redirectNote.map { ", after it was \($0)" } ?? ""
            result = "got \(status)\(redirect)" + (body.isEmpty ? "" : ": \(body)")
        }
        let webhook = completed.delivery.isRepeat ? "a repeated webhook" : "the webhook"
        return ("\(call) \(delivered.outcome)", "\(webhook) of \(completed.delivery.subject), \(call), \(result)")
    }

    private static func advice(for completed: CompletedDelivery) -> String {
        switch completed.delivered.outcome {
        case _ where completed.delivered.contact == .failed: "Start the application first, and check its address."
        case _ where completed.delivery.isRepeat: "Let the handler recognise a repeat, and respond to it with a 2xx."
        case .answered where !completed.delivered.redirects.isEmpty: "Give the executor the handler's final URL."
        case .answered(404):
            "Check that the webhook's path matches a route of the application. If the handler itself responds with "
                + "404, as for a deleted row, respond with a 2xx, or production counts the run as failed."
        case .answered(405): "Check that the executor's method matches a route of the application."
        case .answered(401), .answered(403):
            "Give the executor the secret that the handler expects, and exempt the route from logins and CSRF checks."
        default: "Let the handler respond with a 2xx, or production counts the run as failed."
        }
    }
}

extension Delivery {
    /// Its jobs, as in `job 1, 2`.
    var subject: String {
        let jobs = cause.jobs.prefix(FailureReport.shortList).map(\.plainText).joined(separator: ", ")
        return jobs.isEmpty ? "a test invocation" : "job \(jobs)"
    }

    fileprivate var isRepeat: Bool { purpose == .copy || purpose == .secondRun }
}

extension CompletedDelivery {
    /// Whether it has failed through its receiver, and not through anything that the mock has injected.
    var hasFailedAtReceiver: Bool {
        guard !delivered.outcome.succeeded, delivered.outcome != .cancelled, !delivery.isForSink else { return false }
        // A test need not serve the URL of every executor that it creates.
        let isReached = delivered.contact == .made || delivered.contact == .failed && delivery.receiver != .executor
        guard isReached, delivery.purpose != .forgery else { return false }
        if delivery.isRepeat, case .answered(..<500) = delivered.outcome { return false }
        return true
    }

    /// The handler's exception, if a test package has named it, or else the start of the response.
    var failureText: String {
        let error = delivered.headers.first { $0.name.lowercased() == "x-mock-error" }?.value
        return FailureReport.excerpt(
            of: error.map { Array(PercentEncoding.decoded($0[...]).utf8) } ?? delivered.body, mask)
    }

    /// The webhook's method and path, as in `POST /hooks/due`.
    var maskedRoute: String {
        let path = URLParts(mask.masked(delivery.url)).path
        return "\(delivery.method) \(path.isEmpty ? "/" : path)"
    }
}
