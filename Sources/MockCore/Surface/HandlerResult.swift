public import CivilTime

/// What a world says to a call.
public enum HandlerResult: Sendable {
    case response(HTTPResponse)
    /// It may have more to say later: ask again whenever the world has changed, until the bound is over.
    case wait(Wait)
    /// A call has to be made first; then the webhook has the response.
    case webhook(PendingWebhook)
    /// The clock has to move first: step the world until it has the response.
    case advance
}

/// A call that waits for the world to change.
public struct Wait: Sendable {
    /// How long to wait at most, in real time.
    public package(set) var bound: Span
    /// Ask again after that long, also when nothing has changed.
    public var retry: Span?
    /// What there is to say now: for who cannot wait, or has waited long enough.
    public let meanwhile: HTTPResponse
}

/// A call to make before a request can be answered.
public struct PendingWebhook: Sendable {
    public let delivery: Delivery
    /// Writes down what has to be, and answers.
    let finish: @Sendable (Engine, WebhookResult) throws -> HTTPResponse
}

/// How the call of a webhook went.
public struct WebhookResult: Sendable {
    let succeeded: Bool
    /// Why it failed.
    let reason: String
    /// Measured, so it never enters the world's state.
    let took: Span
    /// The id of the call in the delivery log.
    let id: Int64

    public init(succeeded: Bool, reason: String, took: Span, id: Int64) {
        self.succeeded = succeeded
        self.reason = reason
        self.took = took
        self.id = id
    }
}

/// What a handler may return: a response, or a response that says when there will be one.
protocol HandlerReturn { var result: HandlerResult { get } }

extension HTTPResponse: HandlerReturn { var result: HandlerResult { .response(self) } }
extension HandlerResult: HandlerReturn { var result: HandlerResult { self } }
