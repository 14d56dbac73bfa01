package import CivilTime

/// The result of handling a request: a response, or what the server must do before there is one.
package enum HandlerResult: Sendable {
    case response(HTTPResponse)
    /// The server must handle the request again whenever the world changes, until the wait times out.
    case wait(Wait)
    /// The server must send a webhook, and pass its result to `World.finish` to get the response.
    case webhook(PendingWebhook)
    /// The server must call `World.stepAdvance` until that returns the response.
    case advance
}

/// A request that waits for the world to change.
package struct Wait: Sendable {
    /// How long to wait at most, in real time.
    package var bound: Span
    /// The interval after which the request is handled again even if nothing has changed.
    package var retry: Span?
    /// The response to send if the wait times out or the caller cannot wait.
    package let meanwhile: HTTPResponse
}

/// A webhook that must be sent before its request has a response.
package struct PendingWebhook: Sendable {
    package let delivery: Delivery
    /// Stores any effects of the webhook's result, and builds the response.
    var finish: @Sendable (Engine, WebhookResult) throws -> HTTPResponse
    /// How often the real server would repeat the webhook after a failure: see `World.retry`.
    var retryMax: Int64 = 0
}

/// The result of sending a `PendingWebhook`.
package struct WebhookResult: Sendable {
    package let succeeded: Bool
    /// The reason why the delivery failed.
    let reason: String
    /// The duration in real time. It is never stored, because the world's state must be deterministic.
    package var took: Span
    /// The webhook's ID in the delivery log.
    let id: Int64

    package init(succeeded: Bool, reason: String, took: Span, id: Int64) {
        self.succeeded = succeeded
        self.reason = reason
        self.took = took
        self.id = id
    }
}

/// Lets a handler return either an `HTTPResponse` or a `HandlerResult`.
package protocol HandlerReturn { var result: HandlerResult { get } }

extension HTTPResponse: HandlerReturn { package var result: HandlerResult { .response(self) } }
extension HandlerResult: HandlerReturn { package var result: HandlerResult { self } }
