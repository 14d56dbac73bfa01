import ContractReport
import MockCore
import WireJSON

/// Decides which findings fail a test that has passed its own assertions.
struct StrictMode: Sendable {
    /// An option that forbids some kinds of findings.
    enum Rule: String, CaseIterable {
        case strict
        case failOnIgnored = "fail-on-ignored"
        case failOnHazards = "fail-on-hazards"
        case failOnUnused = "fail-on-unused"
        /// It is on unless strict mode is switched off, and forbids the grave findings of any kind.
        case standard = "default"

        var kinds: [Finding.Kind] {
            switch self {
            case .strict: [.difference, .request, .response]
            case .failOnIgnored: [.ignored]
            case .failOnHazards: [.hazard, .route]
            // Unused set-up is in no report.
            case .failOnUnused, .standard: []
            }
        }

        var heading: String {
            if self == .standard { return "the test passed, but it does not show that the code works in production:" }
            return "the test passed, but \(self == .strict ? "strict mode" : rawValue) is on:"
        }
    }

    /// A finding that a rule forbids.
    struct Failure: Sendable {
        let rule: Rule
        let finding: TestFinding

        var json: JSON {
            [
                "rule": .string(rule.rawValue), "name": .string(finding.name ?? ""),
                "kind": .string(finding.kind.rawValue), "cause": .string(finding.cause),
                "sentence": .string(finding.sentence), "advice": .string(finding.advice ?? ""),
                "source": .string(finding.source ?? ""),
            ]
        }
    }

    var rules: [Rule] = []
    var acceptedDifferences: [String] = []
    /// Whether the test has switched strict mode off, to send invalid requests on purpose.
    var allowsInvalidRequests = false

    /// The findings that the test has not accepted.
    func findings(in report: Report?) -> [TestFinding] {
        guard let report else { return [] }
        return report.findings.map { TestFinding($0, in: report) }.filter { finding in
            !finding.isAccepted && finding.name.map(acceptedDifferences.contains) != true
        }
    }

    /// Returns nil if no rule forbids the finding, which is then a warning.
    func failure(for finding: TestFinding) -> Failure? {
        if finding.neverFails || finding.standing == .ofSeed { return nil }
        return rules.first { $0 == .standard ? finding.standing == .grave : $0.kinds.contains(finding.kind) }.map {
            Failure(rule: $0, finding: finding)
        }
    }

    func failures(in report: Report?) -> [Failure] { rules.isEmpty ? [] : findings(in: report).compactMap(failure) }

    /// Returns the lines of the test's failure message. The caller must escape them.
    static func lines(_ failures: [Failure]) -> [String] {
        Rule.allCases.flatMap { rule -> [String] in
            let lines = failures.filter { $0.rule == rule }.flatMap {
                rule == .standard ? $0.finding.explanation : [$0.finding.line]
            }
            return lines.isEmpty ? [] : [rule.heading] + lines
        }
    }
}

extension StrictMode {
    /// A test's own `strict` overrides the run's. The differences that either accepts are combined.
    init(options: JSON, _ environment: TestEnvironment) throws(ControlError) {
        self.init(acceptedDifferences: environment.acceptedDifferences + options.strings("acceptDifferences"))
        let isStrictRun = try environment.isStrict
        let isStrict = options["strict"]?.boolValue ?? isStrictRun
        if isStrict == true { rules.append(.strict) }
        if try environment.isOn(.failOnIgnored) { rules.append(.failOnIgnored) }
        if try environment.isOn(.failOnHazards) { rules.append(.failOnHazards) }
        if try environment.isOn(.failOnUnused) { rules.append(.failOnUnused) }
        if isStrict != false { rules.append(.standard) }
        allowsInvalidRequests = options["strict"] == false
    }
}
