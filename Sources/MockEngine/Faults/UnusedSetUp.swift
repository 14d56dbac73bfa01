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

        /// The path of the control call that sets it up.
        var controlPath: String {
            switch self {
            case .fault(let name): "faults/\(name)"
            case .outcomes(let executor): "executors/\(executor)/outcomes"
            case .sink(let name): "sinks/\(name)"
            case .prompt: "prompts"
            case .function(let name): "functions/\(name)"
            }
        }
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

        package var isEmpty: Bool { texts.isEmpty }

        package init() {}

        package mutating func add(_ text: String) {
            guard !texts.contains(text) else { return }
            if texts.count < 4 { texts.append(text) } else { hasMore = true }
        }
    }

    package let subject: Subject
    package let setting: JSON
    package let occasion: Occasion
    /// Which occasions it is meant for. It is nil if the subject's name alone decides that.
    package let rule: FaultRule?
    /// It is nil unless the subject is a prompt.
    package var promptRow: PromptRow?
    package internal(set) var since: Instant
    package internal(set) var end: End?
    /// Whether the subject has been set up again, so that a later effect is not this one's.
    var isSuperseded = false
    /// Whether it is the stub of a prompt, and another stub of its table has answered.
    package internal(set) var isInUsedTable = false
    /// Whether it was added as an exception to a wider row of that table, which has answered.
    package internal(set) var isMissedException = false
    /// Whether a test has ended in its shared world since it was set up.
    var isOfEarlierTest = false

    /// The events of its occasion that did not match its rule or its name.
    package internal(set) var otherEvents = Examples()
    /// The events that matched, and on which it still had no effect.
    package internal(set) var matchingEvents = Examples()
    /// The events that would have matched, but came after its duration or, for a prompt's stub, after its end.
    package internal(set) var lateEvents = Examples()
    /// The number of matches that its `after` or `every` has skipped.
    package internal(set) var skipped: Int64 = 0
    /// The other faults that have applied meanwhile.
    package internal(set) var otherFaults = Examples()

    package init(_ subject: Subject, setting: JSON, awaiting occasion: Occasion, rule: FaultRule? = nil, since: Instant)
    {
        self.subject = subject
        self.setting = setting
        self.occasion = occasion
        self.rule = rule
        self.since = since
    }

    /// Whether `new` is the same set-up and loses nothing of this one. It does lose something if both were meant to be
    /// on, and each to apply a number of times.
    func isMerelyRepeated(by new: UnusedSetUp) -> Bool {
        guard subject == new.subject, setting == new.setting else { return false }
        return end == .reset || end == nil && rule?.times == nil
    }

    mutating func noteEvent(_ text: String, _ properties: FaultSubject, at now: Instant) {
        guard let rule, rule.matches(properties) else { return otherEvents.add(text) }
        if let lasts = rule.lasts, now >= since + lasts { lateEvents.add(text) } else { matchingEvents.add(text) }
    }
}
