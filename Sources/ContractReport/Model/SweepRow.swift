import WireJSON

/// One variant of one test in a sweep, or a test that was not swept.
package struct SweepRow: Sendable, Hashable {
    let test: String
    /// Empty for a test that was not swept.
    let variant: String
    /// `finding`, `risk`, `accepted`, `passed`, `reported`, `skipped` or `not swept`.
    let outcome: String
    let text: String
    /// The shell command that runs the test under the variant.
    let command: String?
    /// The name of the rule that gave the outcome.
    let rule: String?

    package init(test: String, variant: String, outcome: String, text: String, command: String?, rule: String?) {
        self.test = test
        self.variant = variant
        self.outcome = outcome
        self.text = text
        self.command = command
        self.rule = rule
    }
}

extension SweepRow {
    init(_ json: JSON) {
        func text(_ name: String) -> String { json[name]?.stringValue ?? "" }
        self.init(
            test: text("test"), variant: text("variant"), outcome: text("outcome"), text: text("text"),
            command: json["command"]?.stringValue, rule: json["rule"]?.stringValue)
    }

    var json: JSON {
        [
            "test": .string(test), "variant": .string(variant), "outcome": .string(outcome), "text": .string(text),
            "command": command.map(JSON.string) ?? .null, "rule": rule.map(JSON.string) ?? .null,
        ]
    }
}
