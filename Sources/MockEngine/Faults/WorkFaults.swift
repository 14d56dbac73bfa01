public import CivilTime
import WireJSON

/// What can go wrong with a run when its time comes.
package enum RunFault: FaultEffect, Hashable {
    package static let conditions: [FaultCondition] = [.job, .executor]

    /// Nothing runs; the job goes on.
    case missed
    /// It runs that much later.
    case late(by: Span)
    /// It is carried out twice; nothing marks the repeat.
    case repeated
    /// It is carried out, and nobody learns how it went.
    case unrecorded
}

/// What can go wrong with a webhook. A pause takes real time, unless the clock is frozen.
public struct WebhookFault: FaultEffect {
    package static let conditions: [FaultCondition] = [.job, .executor]

    /// How it ends without a call.
    public enum End: Sendable {
        case answered(status: Int)
        case refused
        case timedOut
    }

    public internal(set) var pause = Span.zero
    /// nil: the receiver is called after the pause.
    public var end: End?

    package init(pause: Span = .zero, end: End? = nil) {
        self.pause = pause
        self.end = end
    }
}

/// A change to a webhook that is still sent.
package struct WebhookChange: FaultEffect {
    package static let conditions: [FaultCondition] = [.job, .executor]

    package let apply: @Sendable (inout Delivery) -> Void

    package init(_ apply: @escaping @Sendable (inout Delivery) -> Void) { self.apply = apply }
}

/// The copies that the server sends beside a webhook.
package enum WebhookCopies: Sendable {
    /// One copy, after the receiver has accepted the webhook.
    case repeated
    /// One copy, at the same moment.
    case overlapping
    /// One with a wrong secret and, if that is refused, one without any. They come first.
    case forged
}

extension Delivery {
    package var faultSubject: FaultSubject { [.job: cause.jobs, .executor: cause.executorID.map { [.int($0)] } ?? []] }
}
