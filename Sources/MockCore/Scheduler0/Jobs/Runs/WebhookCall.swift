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
    ///
    /// - Parameter isAwaited: Whether the response to a request waits for this webhook.
    func delivery(id: Int64, body: JSON, isAwaited: Bool = false) -> Delivery {
        let forwarding = api.shared.forwarding
        let (url, isForwarded) = api.webhookDestination(of: executor)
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
        let isInProcess = isForwarded && forwarding?.isInProcess == true
        if isInProcess { headers += headersForTestPackage(isAwaited: isAwaited) }
        var delivery = Delivery(
            id: id, method: method, url: url, headers: headers, body: body.serialized(),
            cause: Delivery.Cause(at: api.engine.clock.now, executorID: executor.id))
        delivery.isInProcess = isInProcess
        delivery.isForHandler = isForwarded
        delivery.missesHandler = forwarding != nil && !isForwarded && executor.id == Forwarding.executorID
        delivery.isForwarded = isForwarded || api.options.forwardTo != nil && !executor.isOfContractSuite
        delivery.addresses = api.engine.addresses
        delivery.hintForUnknownPath = api.hintForUnknownPath(of: executor, forwardedTo: url)
        return delivery
    }

    /// The headers that a test package needs to call the handler as production would, and to respond in time.
    private func headersForTestPackage(isAwaited: Bool) -> Headers {
        var headers: Headers = []
        if isAwaited || !api.engine.clock.isFrozen { headers.append((Delivery.urgentHeader, "true")) }
        if let origin = api.origin(of: executor) { headers.append(("X-Mock-Origin", origin)) }
        if let timeout = api.options.webhookTimeout {
            headers.append(("X-Mock-Timeout", timeout.limit.map { String($0.milliseconds) } ?? "none"))
        }
        return headers
    }
}
