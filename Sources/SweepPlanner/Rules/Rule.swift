/// What a rule concludes.
struct Verdict {
    var outcome: VariantResult.Outcome
    /// What the application did wrong, or why this is only a risk.
    let reason: String?
    /// Whether the test has to fail a second time before this is listed.
    var needsRepeat: Bool
    /// The name of the rule that gave this verdict.
    var rule = ""

    init(_ outcome: VariantResult.Outcome, _ reason: String? = nil) {
        self.outcome = outcome
        self.reason = reason
        needsRepeat = outcome == .finding || outcome == .risk
    }

    static func finding(_ reason: String? = nil) -> Verdict { Verdict(.finding, reason) }

    static func risk(_ reason: String? = nil) -> Verdict { Verdict(.risk, reason) }

    /// Returns a risk that needs no second run to confirm it, because the trace itself shows the problem.
    static func evidentRisk(_ reason: String? = nil) -> Verdict {
        var verdict = risk(reason)
        verdict.needsRepeat = false
        return verdict
    }

    func named(_ rule: String) -> Verdict {
        var verdict = self
        verdict.rule = rule
        return verdict
    }
}

/// One reason for a verdict. The JSON report shows its name.
struct Rule: Sendable {
    let name: String
    /// The rule's usual outcome. `RulesPage` prints it beside `summary`, which says when the rule applies.
    let outcome: VariantResult.Outcome
    let summary: String
    let events: [Facts.Event]
    /// Whether the rule reads `Facts.control`, which costs a rerun.
    let needsControl: Bool
    /// The observations that the rule needs from the test package. If the self-check of one has failed, neither this
    /// rule nor a later one is applied.
    let reads: Set<FailedSelfCheck.Observation>
    private let decide: @Sendable (Facts) -> Verdict?

    init(
        _ name: String, _ outcome: VariantResult.Outcome, for events: [Facts.Event] = Facts.Event.allCases,
        needsControl: Bool = false, reads: Set<FailedSelfCheck.Observation> = [], when summary: String,
        _ decide: @escaping @Sendable (Facts) -> Verdict?
    ) {
        self.name = name
        self.outcome = outcome
        self.summary = summary
        self.events = events
        self.reads = reads
        self.needsControl = needsControl
        self.decide = decide
    }

    /// Returns nil if the rule does not apply.
    func verdict(on facts: Facts) -> Verdict? { events.contains(facts.event) ? decide(facts)?.named(name) : nil }
}

extension [Rule] {
    /// The verdict of the first rule that applies.
    ///
    /// - Parameter control: Called at most once, and only if a rule that needs it is reached.
    func verdict<Failure>(on facts: Facts, control: () throws(Failure) -> Facts.Control) throws(Failure) -> Verdict? {
        var facts = facts
        for rule in self where rule.events.contains(facts.event) {
            guard rule.reads.isDisjoint(with: facts.unobserved) else { return TrialRule.selfCheckFailed.verdict }
            if rule.needsControl, facts.control == nil { facts.control = try control() }
            if let verdict = rule.verdict(on: facts) { return verdict }
        }
        return nil
    }
}
