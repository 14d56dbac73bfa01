/// The output of `sweep --rules`.
package enum RulesPage {
    package static var markdown: String {
        """
        # The sweep's rules

        Each result of a sweep has a `rule` in the JSON report. These tables say what those names mean, and which
        outcome each rule gives.

        The *event* is the failure, quirk or date that a variant injects. A *declared call* is one that must succeed,
        by your declaration.

        ## Rules about a test

        The first rule that applies to a rerun decides. Those below `test-passed` apply only if the test has failed.
        Under a fault that only `--all` tries, a rule that would give a finding gives a risk.

        \(table(Rule.precedence.map { ($0.name, $0.outcome, $0.summary) }))

        ## Rules about several reruns

        \(table(TrialRule.allCases.map { ($0.rawValue, $0.verdict.outcome, $0.summary) }))

        ## Rules about a handler

        These apply when a handler fails every attempt of a run.

        \(table(Rule.handlerPrecedence.map { ($0.name, $0.outcome, $0.summary) }))

        ## What counts as a programming error

        The first row that applies to an exception or a panic decides, in every language. The report does not show
        these names.

        | Rule | In a handler | In a call from the test | Applies when |
        |---|---|---|---|
        \(ErrorRule.allCases.map(row).joined(separator: "\n"))

        """
    }

    private static func table(_ rules: [(name: String, outcome: VariantResult.Outcome, summary: String)]) -> String {
        let rows = rules.map { "| `\($0.name)` | \($0.outcome.word) | \($0.summary) |" }
        return (["| Rule | Outcome | Applies when |", "|---|---|---|"] + rows).joined(separator: "\n")
    }

    private static func row(_ rule: ErrorRule) -> String {
        let answers = [rule.isCrashOfHandler, rule.isCrashOfCall].map { $0 ? "yes" : "no" }.joined(separator: " | ")
        return "| `\(rule.rawValue)` | \(answers) | \(rule.summary) |"
    }
}
