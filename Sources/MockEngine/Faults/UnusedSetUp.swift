package import CivilTime
package import WireJSON

/// A fault, script or stub that a control call has set up and that has not taken effect, with what happened instead.
package struct UnusedSetUp: Sendable {
    package enum Subject: Hashable, Sendable {
        case fault(String)
        case outcomes(executor: Int64)
        case sink(String)
        case prompt(String)
        case function(String)
    }

    /// A kind of event at which a set-up can take effect.
    package enum Occasion: Sendable {
        case request, task, run, webhook, sinkRequest, prompt, functionCall
    }

    package enum End: Sendable {
        case replaced, removed, reset
    }

    /// The first few distinct descriptions of events.
    package struct Examples: Sendable {
        package private(set) var texts: [String] = []
        package private(set) var hasMore = false

        mutating func add(_ text: String) {
            guard !texts.contains(text) else { return }
            if texts.count < 4 { texts.append(text) } else { hasMore = true }
        }
    }

    package let subject: Subject
    package let setting: JSON
    package let occasion: Occasion
    /// Which occasions it is meant for. It is nil if the subject's name alone decides that.
    package let rule: FaultRule?
    package internal(set) var since: Instant
    package internal(set) var end: End?
    /// Whether the subject has been set up again, so that a later effect is not this one's.
    var isSuperseded = false

    /// The occasions that did not fit its rule.
    package private(set) var others = Examples()
    /// The occasions that did.
    package private(set) var fitting = Examples()
    /// The occasions that would have, but came after its duration.
    package private(set) var late = Examples()
    /// The number of matches that its `after` or `every` has skipped.
    package internal(set) var skipped: Int64 = 0
    /// The other faults that have applied meanwhile.
    package internal(set) var rivals = Examples()

    package init(_ subject: Subject, setting: JSON, awaiting occasion: Occasion, rule: FaultRule? = nil, since: Instant)
    {
        self.subject = subject
        self.setting = setting
        self.occasion = occasion
        self.rule = rule
        self.since = since
    }

    mutating func see(_ text: String, _ properties: FaultSubject, at now: Instant) {
        guard let rule, rule.matches(properties) else { return others.add(text) }
        if let lasts = rule.lasts, now >= since + lasts { late.add(text) } else { fitting.add(text) }
    }
}
