import MockCore
import SweepPlanner
import WireJSON

/// Compares a handler's response to a forged or repeated webhook with its response to the original.
struct CopyCheck {
    struct Response {
        let outcome: DeliveryOutcome
        let handler: HandlerFacts
        /// Whether a redirect has turned the webhook into a GET, as one to a login page does.
        let lostMethod: Bool
        let redirectCount: Int

        init(_ completed: CompletedDelivery) {
            outcome = completed.delivered.outcome
            handler = HandlerFacts.of(completed.delivered)
            lostMethod = completed.delivered.redirects.contains { $0.method != completed.delivery.method }
            redirectCount = completed.delivered.redirects.count
        }

        var status: Int? { if case .answered(let status) = outcome { status } else { nil } }
        var error: TestFailure? { handler.failure(status: status) }
    }

    /// The latest copy of each job's webhook. A copy is always logged before its original.
    private var copies: [[JSON]: (response: Response, hasSecret: Bool)] = [:]

    mutating func note(_ response: Response, to delivery: Delivery, under variant: Variant?, in trace: inout Trace) {
        guard !delivery.purpose.isCopy else {
            copies[delivery.cause.jobs] = (response, delivery.hasSecret)
            return
        }
        guard let (copy, hasSecret) = copies.removeValue(forKey: delivery.cause.jobs) else { return }
        if variant == .test(.wrongSecret), Self.accepts(forgery: copy, original: response) {
            trace.violation =
                "the handler accepted a webhook with \(hasSecret ? "a wrong" : "no") secret (\(copy.outcome))"
        }
        if variant == .test(.webhookTwice), trace.refusedRepeat == nil, Self.refuses(repeat: copy, original: response) {
            trace.refusedRepeat = copy.error ?? TestFailure(kind: .application, message: copy.outcome.description)
        }
    }

    /// Whether the handler accepted the forged webhook. A redirect counts as a rejection, unless the original gets the
    /// same one.
    private static func accepts(forgery: Response, original: Response) -> Bool {
        guard forgery.outcome.succeeded, !forgery.lostMethod, let status = forgery.status else { return false }
        guard forgery.redirectCount <= original.redirectCount else { return false }
        return status < 300 || status == original.status && forgery.handler.redirect == original.handler.redirect
    }

    /// Whether the handler rejected the repeated webhook. A 409 after a 202 does not count: the first copy is still
    /// being processed, so it is right to ask the server to retry later.
    private static func refuses(repeat copy: Response, original: Response) -> Bool {
        !copy.outcome.succeeded && copy.outcome != .cancelled && (original.status, copy.status) != (202, 409)
    }
}
