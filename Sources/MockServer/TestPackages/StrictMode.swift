import ContractReport
import MockCore
import WireJSON

/// Decides which findings fail a test that has passed its own assertions.
struct StrictMode: Sendable {
    /// An option that forbids some kinds of findings.
    enum Rule: String, CaseIterable {
        case strict
        case failOnIgnored = "fail-on-ignored"

        var kinds: [Finding.Kind] { self == .strict ? [.difference, .request, .response] : [.ignored] }
        fileprivate var title: String { self == .strict ? "strict mode" : rawValue }
    }

    /// A finding that a rule forbids.
    struct Failure: Sendable {
        let rule: Rule
        /// The finding as a JSON report has it.
        let finding: JSON

        var cause: String { finding.shown("cause") }
        var count: Int64 { finding["count"]?.intValue ?? 1 }
        var isDifference: Bool { finding.shown("kind") == Finding.Kind.difference.rawValue }
        var line: String { (isDifference ? "\(cause): " : "") + finding.shown("sentence") }

        var json: JSON {
            var fields: JSONObject = ["rule": .string(rule.rawValue)]
            for name in ["kind", "cause", "sentence", "advice", "source"] {
                fields.append(name, .string(finding.shown(name)))
            }
            return .object(fields)
        }
    }

    var rules: [Rule] = []
    var acceptedDifferences: [String] = []

    func failures(in report: Report?) -> [Failure] {
        guard let report, !rules.isEmpty else { return [] }
        return (JSONReport(report).partial["findings"]?.arrayValue ?? []).compactMap { finding in
            guard let rule = rules.first(where: { $0.kinds.map(\.rawValue).contains(finding.shown("kind")) }) else {
                return nil
            }
            let failure = Failure(rule: rule, finding: finding)
            return failure.isDifference && acceptedDifferences.contains(failure.cause) ? nil : failure
        }
    }

    /// Returns the lines of the test's failure message. The caller must escape them.
    static func lines(_ failures: [Failure]) -> [String] {
        Rule.allCases.flatMap { rule -> [String] in
            let lines = failures.filter { $0.rule == rule }.map(\.line)
            return lines.isEmpty ? [] : ["the test passed, but \(rule.title) is on:"] + lines
        }
    }
}

extension StrictMode {
    /// A test's own `strict` overrides the run's. The differences that either accepts are combined.
    init(options: JSON, _ environment: TestEnvironment) throws(ControlError) {
        self.init(acceptedDifferences: environment.acceptedDifferences + options.strings("acceptDifferences"))
        let isStrictRun = try environment.isOn(.strict)
        if options["strict"]?.boolValue ?? isStrictRun { rules.append(.strict) }
        if try environment.isOn(.failOnIgnored) { rules.append(.failOnIgnored) }
    }
}
