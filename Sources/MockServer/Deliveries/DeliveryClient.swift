import CivilTime
import MockCore

/// Sends a webhook to its receiver and returns the outcome.
protocol DeliveryClient: Sendable {
    /// Never throws: a receiver that cannot be reached is an outcome.
    ///
    /// - Parameters:
    ///   - sinkResponse: The response of the built-in sink that has the webhook already; its delay is yet to pass.
    ///   - timeout: How long the receiver may take; nil when there is no limit.
    func deliver(_ delivery: Delivery, sinkResponse: SinkResponse?, timeout: Span?) async -> Delivered
}

extension HTTPDeliveryClient: DeliveryClient {
    /// Calls the receiver, unless a fault ends the delivery first.
    func deliver(_ delivery: Delivery, sinkResponse: SinkResponse?, timeout: Span?) async -> Delivered {
        if let sinkResponse { return await Delivered(sinkResponse) }
        guard let fault = delivery.fault else { return await deliver(delivery, timeout: timeout) }
        do { if fault.pause > .zero { try await Task.sleep(for: fault.pause.duration) } } catch {
            return Delivered(outcome: .cancelled)
        }
        if let end = fault.end { return Delivered(end) }
        return await deliver(delivery, timeout: timeout)
    }
}

extension WebhookResult {
    init(_ completed: CompletedDelivery) {
        let outcome = completed.delivered.outcome
        self.init(
            succeeded: outcome.succeeded, reason: outcome.description,
            took: Span(milliseconds: Int64(completed.took / .milliseconds(1))), id: completed.id)
    }
}
