extension Report {
    package struct Counts: Sendable, Hashable {
        package var passed = 0
        package var failed = 0
        package var skipped = 0
        package var exchanges = 0
        /// The number of contract violations, one for each cause, plus those omitted from the report.
        package var contractViolations = 0
        package var warnings = 0
        /// The number of findings that the user has accepted.
        package var accepted = 0
        /// The number of findings that a known deviation of the real server explains.
        package var knownDeviations = 0
        /// The sum of ``Finding/faultCount`` over all findings, before they are grouped.
        package var faults = 0
    }

    package var counts: Counts {
        var counts = Counts()
        for check in checks {
            switch check.outcome {
            case .passed: counts.passed += 1
            case .failed: counts.failed += 1
            case .skipped: counts.skipped += 1
            }
        }
        counts.exchanges = exchangeCount
        counts.contractViolations = number(of: .violation)
        counts.warnings = number(of: .warning)
        counts.accepted = number(of: .accepted)
        counts.knownDeviations = number(of: .deviation)
        counts.faults = faultCounts.values.reduce(0, +)
        return counts
    }

    /// Returns the number of occurrences of findings of these kinds, including omitted ones.
    func total(of kinds: [Finding.Kind]) -> Int {
        findings.reduce(0) { $0 + (kinds.contains($1.kind) ? $1.count : 0) }
            + kinds.compactMap { omittedByKind[$0] }.flatMap(\.values).reduce(0, +)
    }

    private func number(of severity: Finding.Severity) -> Int {
        findings.count { $0.severity == severity } + omitted[severity, default: 0]
    }
}
