import ContractReport
import WireJSON

/// A finding in the report of a test's world.
struct TestFinding: Sendable {
    /// The finding as a JSON report has it.
    let json: JSON

    var kind: Finding.Kind? { Finding.Kind(rawValue: json.shown("kind")) }
    var cause: String { json.shown("cause") }
    var count: Int64 { json["count"]?.intValue ?? 1 }
    var isAccepted: Bool { json.shown("severity") == Finding.Severity.accepted.rawValue }
    /// Whether its request went to an API that the run does not check.
    var isUnchecked: Bool { json["uncheckedApi"]?.stringValue != nil }
    /// The name of its difference or hazard, if it is about one.
    var name: String? { kind?.name(ofCause: cause) }

    /// A line of a failure message. The failure report has the advice for a difference, but not for a hazard.
    var line: String { sentence(after: name) + (kind == .hazard ? advice : "") }

    /// What a package prints if the finding does not fail the test.
    var notice: JSON {
        let text = sentence(after: name ?? json["operationId"]?.stringValue) + advice
        return ["cause": .string(cause), "text": .string(TestSummary.printable([text]))]
    }

    private func sentence(after label: String?) -> String { (label.map { "\($0): " } ?? "") + json.shown("sentence") }

    private var advice: String { json["advice"]?.stringValue.map { ". \($0)" } ?? "" }
}
