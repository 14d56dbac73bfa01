import CivilTime
import MockCore

/// Holds a webhook back until the followers of its world's clock have the time of its run.
struct FollowedClient: DeliveryClient {
    let followers: ClockFollowers
    let client: HTTPDeliveryClient

    func deliver(_ delivery: Delivery, sinkResponse: SinkResponse?, timeout: Span?) async -> Delivered {
        await followers.awaitAcknowledgements()
        return await client.deliver(delivery, sinkResponse: sinkResponse, timeout: timeout)
    }
}
