package import WireJSON

/// A finding for which strict mode has failed a test.
package struct StrictFailure: Sendable {
    let kind: String
    let cause: String
    /// Tells the forms of one difference apart. With nil it is about all of them.
    let advice: String?
    /// The name of the test that failed.
    let source: String?

    package init(kind: Finding.Kind, cause: String, advice: String?, source: String?) {
        self.kind = kind.rawValue
        self.cause = cause
        self.advice = kind == .difference ? advice : nil
        self.source = source
    }

    /// - Parameter json: The finding as a JSON report has it.
    package init(_ json: JSON) {
        kind = json["kind"]?.stringValue ?? ""
        cause = json["cause"]?.stringValue ?? ""
        advice = json["advice"]?.stringValue
        source = json["source"]?.stringValue
    }

    var json: JSON {
        [
            "kind": .string(kind), "cause": .string(cause), "advice": advice.map(JSON.string) ?? .null,
            "source": source.map(JSON.string) ?? .null,
        ]
    }

    func isAbout(_ finding: Finding) -> Bool {
        finding.kind.rawValue == kind && finding.causes.contains { $0.id == cause }
            && (advice == nil || advice == FindingText(finding).advice)
    }
}
