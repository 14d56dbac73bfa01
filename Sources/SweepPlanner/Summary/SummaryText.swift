/// How a front end prints the summary.
package struct SummaryStyle: Sendable {
    /// Its option that accepts a finding.
    let acceptOption: String
    /// Whether to list what the application reported, instead of counting it.
    let isVerbose: Bool
    /// The width of the terminal; nil leaves long lines whole.
    let width: Int?
    /// What the front end has assumed, or could not do.
    let notes: [String]

    package init(acceptOption: String, isVerbose: Bool = false, width: Int? = nil, notes: [String] = []) {
        self.acceptOption = acceptOption
        self.isVerbose = isVerbose
        self.width = width
        self.notes = notes
    }
}

/// The sections of a sweep's summary on the terminal.
struct SummaryText {
    typealias Entry = SweepSummary.Entry
    private typealias Field = (name: String, text: String?)

    /// The most tests that are named for one reason. The reports name all.
    private static let mostNamedTests = 10
    /// A line break or indentation would change what is pasted.
    private static let pastedFields = ["Reproduce", "Marker", "Recording", "Accept"]

    private let style: SummaryStyle
    private(set) var lines: [String] = []

    init(_ style: SummaryStyle) { self.style = style }

    mutating func add(_ text: String, after prefix: String = "") { lines += wrapped(text, after: prefix) }

    /// The first test of each cause in full, the others in brief. Returns the number of causes.
    mutating func addFindings(_ entries: [Entry]) -> Int {
        let causes = Self.byCause(entries)
        for (index, group) in causes.enumerated() {
            add(Self.title(group[0].result), after: "\(index + 1). ")
            lines += details(group[0], indent: "   ")
            for (test, result) in group.dropFirst() {
                let reason = result.failure?.message.split(separator: "\n").first.map(String.init) ?? result.reason
                let caller = result.caller == group[0].result.caller ? nil : result.caller
                let fields: [Field] = [
                    ("Also in", "\(test): \(reason ?? "")"), ("Call", caller), ("Reproduce", result.command),
                ]
                lines += table(fields, indent: "   ")
            }
            lines.append("")
        }
        return causes.count
    }

    /// Returns the number of causes.
    mutating func addRisks(_ entries: [Entry]) -> Int {
        let causes = Self.byCause(entries)
        if !causes.isEmpty { add("Risks (they do not fail the run):") }
        for group in causes {
            let result = group[0].result
            let fields: [Field] = [
                ("Test", Self.tests(group)), ("Call", result.caller),
                ("Failure", result.cause == Variant.handlerCrashes ? result.failure?.text : nil),
                ("Why", result.reason), ("Reproduce", result.command), ("Remedy", result.remedy),
            ]
            add(Self.title(result), after: "  ")
            lines += table(fields, indent: "    ")
        }
        return causes.count
    }

    mutating func addList(_ title: String, _ entries: [Entry]) {
        addSection(title, Self.byCause(entries).map { "\(Self.title($0[0].result)): \(Self.tests($0))" })
    }

    mutating func addReported(_ entries: [Entry]) {
        guard !entries.isEmpty else { return }
        let count = counted(entries.count, "variant") + (style.isVerbose ? "" : " (-v lists them)")
        let title = "Reported by the application: \(count). What it left behind was not checked."
        if style.isVerbose { addList(title, entries) } else { add(title) }
    }

    mutating func addCoverage(_ coverage: HandlerCoverage) {
        addSection("Untested routes (they have a job, and got no webhook):", coverage.untestedRoutes)
        addSection("Declared calls that no handler reached before its response:", coverage.unreachedDependencies)
        guard coverage.lacksDeclaration else { return }
        add("No dependency of the handler was declared (must_succeed), so none was failed.")
    }

    mutating func addSkipped(_ counts: [String: Int]) {
        addSection("Skipped:", counts.sorted { $0.key < $1.key }.map { "\(counted($0.value, "variant")): \($0.key)" })
    }

    mutating func addNotSwept(_ testsByReason: [String: [String]]) {
        if !testsByReason.isEmpty { add("Not swept:") }
        for (reason, names) in testsByReason.sorted(by: { $0.key < $1.key }) {
            add("\(counted(names.count, "test")): \(reason)", after: "  ")
            lines += names.prefix(Self.mostNamedTests).map { "    \($0)" }
            if names.count > Self.mostNamedTests { lines.append("    and \(names.count - Self.mostNamedTests) more") }
        }
    }

    private mutating func addSection(_ title: String, _ items: [String]) {
        if !items.isEmpty { add(title) }
        for item in items { add(item, after: "  ") }
    }

    func details(_ entry: Entry, indent: String = "") -> [String] {
        let result = entry.result
        var fields: [Field] = [
            ("Test", entry.test), ("Call", result.caller), ("Failure", result.failure?.text), ("Why", result.reason),
            ("World", result.differences?.joined(separator: "; ")), ("Reproduce", result.command),
            ("Marker", result.marker),
        ]
        fields += (result.recordings ?? []).map { ("Recording", $0) }
        fields += [("Remedy", result.remedy), ("Accept", "\(style.acceptOption) \(result.cause)")]
        return table(fields, indent: indent)
    }

    private static func byCause(_ entries: [Entry]) -> [[Entry]] {
        Dictionary(grouping: entries, by: \.result.cause).sorted { $0.key < $1.key }.map(\.value)
    }

    private static func title(_ result: VariantResult) -> String { "\(result.event ?? "") [\(result.cause)]" }

    private static func tests(_ group: [Entry]) -> String {
        let others = Set(group.map(\.test)).count - 1
        return group[0].test + (others > 0 ? " and \(others) more" : "")
    }

    private func table(_ fields: [Field], indent: String) -> [String] {
        fields.flatMap { name, text -> [String] in
            guard let text else { return [] }
            let label = "\(indent)\(name):" + String(repeating: " ", count: 10 - name.count)
            return Self.pastedFields.contains(name) ? [label + text] : wrapped(text, after: label)
        }
    }

    /// Breaks lines between words, so that a path or a cause stays whole. Later lines begin below the first.
    private func wrapped(_ text: String, after prefix: String) -> [String] {
        let room = style.width.map { max(20, $0 - prefix.count) } ?? .max
        var rows: [Substring] = []
        for var line in text.split(separator: "\n") {
            while line.count > room, let space = line.prefix(room + 1).lastIndex(of: " ") ?? line.firstIndex(of: " ") {
                rows.append(line[..<space])
                line = line[space...].dropFirst()
            }
            rows.append(line)
        }
        let indent = String(repeating: " ", count: prefix.count)
        return rows.enumerated().map { ($0.offset == 0 ? prefix : indent) + $0.element }
    }
}

extension TestFailure {
    /// The place and the message.
    package var text: String { [location, message].compactMap(\.self).joined(separator: ": ") }
}
