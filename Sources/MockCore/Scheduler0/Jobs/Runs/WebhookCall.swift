import CivilTime
import HTTPSyntax
import OpenAPIContract
import WireJSON

/// Builds the HTTP request for a webhook executor.
/// Read in source: server-behaviour 6.5 (method, headers, no signature).
struct WebhookCall {
    let executor: StoredExecutor
    let api: Scheduler0

    /// The method is POST by default, and the body is sent with every method.
    func delivery(id: Int64, body: JSON) -> Delivery {
        let forwarding = api.shared.forwarding
        let (url, receiver) = api.webhookDestination(of: executor)
        let chosenSecret = executor.id == Forwarding.executorID ? forwarding?.secret : nil
        var headers: Headers = [("Content-Type", "application/json")]
        headers.append((Delivery.timeHeader, api.engine.clock.now.rfc3339()))
        if let secret = chosenSecret ?? executor.webhookSecret, !secret.isEmpty {
            // Go's client trims the values of headers.
            headers.append((Delivery.secretHeader, String(secret.trimmingBlanks)))
        }
        let method = executor.webhookMethod.isEmpty ? "POST" : executor.webhookMethod.uppercased()
        // Go's client adds these. Observed by running the 2024 server.
        headers.append(("User-Agent", "Go-http-client/1.1"))
        if method != "HEAD" { headers.append(("Accept-Encoding", "gzip")) }
        if receiver == .handlerInTest { headers += headersForTestPackage }
        var delivery = Delivery(
            id: id, method: method, url: url, headers: headers, body: body.serialized(),
            cause: Delivery.Cause(at: api.engine.clock.now, executorID: executor.id))
        delivery.receiver = receiver
        delivery.addresses = api.engine.addresses
        delivery.hintForUnknownPath = api.hintForUnknownPath(of: executor, forwardedTo: url)
        return delivery
    }

    /// The headers that a test package needs to call the handler as production would, and to respond in time.
    private var headersForTestPackage: Headers {
        var headers: Headers = []
        if let origin = api.origin(of: executor) { headers.append(("X-Mock-Origin", origin)) }
        if let timeout = api.options.webhookTimeout {
            headers.append(("X-Mock-Timeout", timeout.limit.map { String($0.milliseconds) } ?? "none"))
        }
        return headers
    }
}
