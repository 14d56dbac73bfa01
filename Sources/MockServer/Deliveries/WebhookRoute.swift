import MockCore
import Sockets

/// How a webhook gets its outcome.
enum WebhookRoute {
    /// The `DeliveryClient` takes it. That can take real time, and is a step of the recording.
    case client
    /// A sink of its own world gets it by a function call.
    case sink(OwnSink)
    /// It is meant for such a sink, but ends without being sent.
    case ended(DeliveryOutcome)

    /// The one place that decides whether a sink is called directly.
    ///
    /// - Parameter isAlias: Whether another world's name leads to this world.
    init(of delivery: Delivery, in world: World, isAlias: (String) -> Bool) {
        self = .client
        guard let sink = world.ownSink(of: delivery, isAlias: isAlias) else { return }
        // Under a frozen clock, a sink is part of its world. It is deterministic, so nothing needs to be recorded.
        let isInside = world.isClockFrozen
        if let fault = delivery.fault {
            if isInside, let end = fault.end { self = .ended(Delivered(end).outcome) }
        } else if let problem = delivery.syntaxProblem {
            if isInside { self = .ended(.failed(reason: problem)) }
        } else if isInside || sink.isPlain && delivery.purpose != .request {
            self = .sink(sink)
        }
    }
}

extension Delivery {
    fileprivate var syntaxProblem: String? { HTTPClient.Request(method, url, headers: headers).syntaxProblem }
}
