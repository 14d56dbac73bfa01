package import CivilTime

/// The retries of a test invocation. Observed: observed 7 (J15).
extension World {
    /// Read in source: server-behaviour 4.5, calls.
    private static let invocationLimit = Span.seconds(35)

    /// The next call of a webhook that has failed `calls` times, and the pause before it. Returns nil if there is none.
    package func retry(_ webhook: PendingWebhook, calls: Int64, took: Span) -> (delivery: Delivery, pause: Span)? {
        let pause = Retries.pause
        guard calls <= webhook.retryMax, took + pause < Self.invocationLimit,
            scheduler0.meets(.testInvokeRetries, "the real server retries a failed test invocation")
        else { return nil }
        // A request cannot move a frozen clock, so the pauses show only in the time that each webhook carries.
        var delivery = again(webhook.delivery, at: engine.clock.latest + pause * (isClockFrozen ? calls : 1))
        delivery.id = engine.deliveries.nextID()
        delivery.cause.attempt = calls + 1
        return (delivery, pause)
    }
}
