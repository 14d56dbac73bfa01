/// The sections of a sweep's summary on the terminal.
struct SummaryText {
    typealias Entry = SweepSummary.Entry

    /// For each reason; the reports name all.
    private static let mostNamedTests = 10

    let acceptOption: String
    private(set) var lines: [String] = []

    init(acceptOption: String) { self.acceptOption = acceptOption }

    /// The first test of each cause in full, the others in brief. Returns the number of causes.
    mutating func addFindings(_ entries: [Entry]) -> Int {
        let causes = Self.byCause(entries)
        for (index, group) in causes.enumerated() {
            lines.append("\(index + 1). \(Self.title(group[0].result))")
            var fields = Self.details(group[0], acceptOption)
            for (test, result) in group.dropFirst() {
                let reason = result.failure?.message.split(separator: "\n").first.map(String.init) ?? result.reason
                fields += Self.field("Also in", "\(test): \(reason ?? "")")
                if result.caller != group[0].result.caller { fields += Self.field("Call", result.caller) }
                fields += Self.reproduction(result)
            }
            lines += fields.map { "   \($0)" } + [""]
        }
        return causes.count
    }

    /// Returns the number of causes.
    mutating func addRisks(_ entries: [Entry]) -> Int {
        let causes = Self.byCause(entries)
        if !causes.isEmpty { lines.append("Risks (they do not fail the run):") }
        for group in causes {
            let result = group[0].result
            let fields =
                Self.field("Test", Self.tests(group)) + Self.field("Call", result.caller)
                + Self.field("Why", result.reason) + Self.reproduction(result) + Self.field("Remedy", result.remedy)
            lines += ["  \(Self.title(result))"] + fields.map { "    \($0)" }
        }
        return causes.count
    }

    mutating func addList(_ title: String, _ entries: [Entry]) {
        if !entries.isEmpty { lines.append(title) }
        lines += Self.byCause(entries).map { "  \(Self.title($0[0].result)): \(Self.tests($0))" }
    }

    mutating func addSkipped(_ counts: [String: Int]) {
        if !counts.isEmpty { lines.append("Skipped:") }
        lines += counts.sorted { $0.key < $1.key }.map { "  \(counted($0.value, "variant")): \($0.key)" }
    }

    mutating func addNotSwept(_ testsByReason: [String: [String]]) {
        if !testsByReason.isEmpty { lines.append("Not swept:") }
        for (reason, names) in testsByReason.sorted(by: { $0.key < $1.key }) {
            lines.append("  \(counted(names.count, "test")): \(reason)")
            lines += names.prefix(Self.mostNamedTests).map { "    \($0)" }
            if names.count > Self.mostNamedTests { lines.append("    and \(names.count - Self.mostNamedTests) more") }
        }
    }

    static func details(_ entry: Entry, _ acceptOption: String) -> [String] {
        let result = entry.result, differences = (result.differences ?? []).joined(separator: "; ")
        let failure = [result.failure?.location, result.failure?.message].compactMap(\.self).joined(separator: ": ")
        let before: [(String, String?)] = [
            ("Test", entry.test), ("Call", result.caller), ("Failure", failure), ("Why", result.reason),
            ("World", differences),
        ]
        let after: [(String, String?)] = [
            ("Marker", result.marker), ("Recording", result.recordings?.joined(separator: "\n")),
            ("Remedy", result.remedy), ("Accept", "\(acceptOption) \(result.cause)"),
        ]
        return before.flatMap { field($0.0, $0.1) } + reproduction(result) + after.flatMap { field($0.0, $0.1) }
    }

    private static func byCause(_ entries: [Entry]) -> [[Entry]] {
        Dictionary(grouping: entries, by: \.result.cause).sorted { $0.key < $1.key }.map(\.value)
    }

    private static func title(_ result: VariantResult) -> String { "\(result.event ?? "") [\(result.cause)]" }

    private static func tests(_ group: [Entry]) -> String {
        let others = Set(group.map(\.test)).count - 1
        return group[0].test + (others > 0 ? " and \(others) more" : "")
    }

    /// Indentation would change a command that has a line break in an argument.
    private static func reproduction(_ result: VariantResult) -> [String] {
        result.command.map { ["Reproduce: \($0)"] } ?? []
    }

    private static func field(_ name: String, _ text: String?) -> [String] {
        (text ?? "").split(separator: "\n").enumerated().map { index, line in
            let label = index == 0 ? "\(name):" : ""
            return label + String(repeating: " ", count: 11 - label.count) + line
        }
    }
}
