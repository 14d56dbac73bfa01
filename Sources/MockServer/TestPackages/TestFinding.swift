import ContractReport
import MockCore
import WireJSON

/// A finding in the report of a test's world.
struct TestFinding: Sendable {
    let kind: Finding.Kind
    let cause: String
    let count: Int64
    let sentence: String
    let advice: String?
    /// The name of the test that caused it.
    let source: String?
    let isAccepted: Bool
    let neverFails: Bool
    let standing: Finding.Standing
    /// Whether it is a quirk that the mock has reproduced, of which a passing test hears nothing.
    let isQuiet: Bool
    private let operationID: String?

    init(_ finding: Finding, in report: Report) {
        let text = FindingText(finding, in: report.coverage)
        standing = finding.standing
        isQuiet = finding.severity == .deviation
        kind = finding.kind
        cause = finding.cause.id
        count = Int64(finding.count)
        // One finding stands for all risky prompts, and quotes only the first.
        sentence = text.sentence + (finding.isRiskyPrompt ? " (\(count) in this test)" : "")
        advice = text.advice
        source = finding.source
        isAccepted = finding.severity == .accepted
        neverFails = finding.neverFails
        operationID = finding.operationID
    }

    /// The name of its difference or hazard, if it is about one.
    var name: String? { kind.name(ofCause: cause) }

    var strictFailure: StrictFailure { StrictFailure(kind: kind, cause: cause, advice: advice, source: source) }

    /// A line of a failure message. The failure report has the advice for a difference, but not for a hazard.
    var line: String { sentence(after: label) + (kind == .hazard ? adviceSuffix : "") }

    /// The outcome, the remedy and how to accept it, for a failure that no option has asked for.
    var explanation: [String] {
        let option = "the test's option acceptDifferences (AcceptDifferences in Go)"
        let accept = #"  If that is meant, add "\#(name ?? "")" to \#(option)."#
        return [sentence(after: name)] + (advice.map { ["  \($0)"] } ?? []) + [accept]
    }

    private var label: String? { kind == .ignored ? nil : name }

    /// What a package prints if the finding does not fail the test.
    var notice: JSON {
        let text = sentence(after: label ?? operationID) + adviceSuffix
        // A package prints each cause once, so a quirk's further advice needs one of its own.
        let isUsual = name.flatMap(Quirk.init(name:)).map { $0.facts.instead == advice } ?? true
        return [
            "cause": .string(isUsual ? cause : cause + adviceSuffix), "text": .string(TestSummary.printable([text])),
        ]
    }

    private func sentence(after label: String?) -> String { (label.map { "\($0): " } ?? "") + sentence }

    private var adviceSuffix: String { advice.map { ". \($0)" } ?? "" }
}
