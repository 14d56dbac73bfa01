package import CivilTime
import WireJSON

/// A fault that affects a run when it falls due.
package enum RunFault: FaultEffect, Hashable {
    package static let conditions: [FaultCondition] = [.job, .executor]

    /// The run is skipped, and later runs continue.
    case missed
    case late(by: Span)
    /// The executor is called twice, and nothing marks the repeat.
    case repeated
    /// The executor is called, but the outcome is not logged.
    case unrecorded
}

/// A fault that delays a webhook, or simulates its result without sending it. The pause takes real time, and is skipped
/// if the clock is frozen.
package struct WebhookFault: FaultEffect {
    package static let conditions: [FaultCondition] = [.job, .executor]

    /// The simulated result of a webhook that is not sent.
    package enum End: Sendable {
        case answered(status: Int)
        case refused
        case timedOut
    }

    package internal(set) var pause = Span.zero
    /// If this is nil, the webhook is sent after the pause.
    package var end: End?

    package init(pause: Span = .zero, end: End? = nil) {
        self.pause = pause
        self.end = end
    }
}

/// A fault that modifies a webhook before it is sent.
package struct WebhookChange: FaultEffect {
    package static let conditions: [FaultCondition] = [.job, .executor]

    package let apply: @Sendable (inout Delivery) -> Void

    package init(_ apply: @escaping @Sendable (inout Delivery) -> Void) { self.apply = apply }
}

/// The extra copies of a webhook that a fault makes the server send.
package enum WebhookCopies: Sendable {
    /// One copy is sent after the receiver has accepted the webhook.
    case repeated
    /// One copy is sent at the same moment as the webhook.
    case overlapping
    /// A copy with a wrong secret is sent first. If the receiver rejects it, a copy without a secret follows.
    case forged
}

extension Delivery {
    package var faultSubject: FaultSubject { [.job: cause.jobs, .executor: cause.executorID.map { [.int($0)] } ?? []] }
}
