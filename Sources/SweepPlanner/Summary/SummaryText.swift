/// How a front end prints the summary.
package struct SummaryStyle: Sendable {
    /// The front end's option that accepts a finding.
    let acceptOption: String
    /// Whether to print every command, and to list what is otherwise only counted.
    let isVerbose: Bool
    /// The width of the terminal; nil leaves long lines whole.
    let width: Int?
    /// The assumptions and warnings of the command or the test package.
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

    /// The maximum number of tests that the summary names for one reason. The reports name all of them.
    private static let maximumNamedTests = 10
    /// These fields are never wrapped, because users paste them.
    private static let pastedFields = ["Reproduce", "Marker", "Recording", "Accept"]

    private let style: SummaryStyle
    private(set) var lines: [String] = []

    init(_ style: SummaryStyle) { self.style = style }

    mutating func add(_ text: String, after prefix: String = "") { lines += wrapped(text, after: prefix) }

    /// Describes each cause by its first test, and names the others. Returns the number of causes.
    mutating func addFindings(_ entries: [Entry]) -> Int {
        let causes = Self.byCause(entries)
        for (index, group) in causes.enumerated() {
            let result = group[0].result
            let headline = [result.event, result.reason].compactMap(\.self).joined(separator: ": ")
            add("\(headline) [\(result.cause)]", after: "\(index + 1). ")
            let hidden = style.isVerbose ? ["Why"] : ["Why", "Marker", "Accept"]
            lines += table(fields(of: group[0]).filter { !hidden.contains($0.name) } + others(in: group), indent: "   ")
            lines.append("")
        }
        if !causes.isEmpty, !style.isVerbose {
            add("To accept a finding, pass \(style.acceptOption) with the cause in its brackets. -v shows more.")
        }
        return causes.count
    }

    /// Names the later tests of a cause, each with the application's line if that differs from the first test's.
    private func others(in group: [Entry]) -> [Field] {
        let names = group.dropFirst().map { test, result in
            guard let place = result.place, place != group[0].result.place else { return test }
            return "\(test) (\(place))"
        }
        guard style.isVerbose else { return [("Also in", shortened(names).joined(separator: "\n"))] }
        return zip(names, group.dropFirst()).flatMap { [("Also in", $0), ("Reproduce", $1.result.command)] }
    }

    /// Returns the number of causes.
    mutating func addRisks(_ entries: [Entry]) -> Int {
        let causes = Self.byCause(entries)
        if !causes.isEmpty { add("Risks (they do not fail the run):") }
        for group in causes {
            let result = group[0].result
            let fields: [Field] = [
                ("Test", Self.tests(group)), ("Call", result.caller), ("Handler", result.handler),
                ("Failure", result.isAboutHandlerError ? result.failure?.text : nil),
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
        addSection(
            "Declared calls that were not checked, because the webhooks go to a URL. "
                + "Pass the application or the handler itself to deliver_to:", coverage.dependenciesBehindURL)
        guard coverage.lacksDeclaration else { return }
        add("No dependency of the handler was declared (must_succeed), so none was failed.")
    }

    mutating func addSkipped(of tests: [SweptTest]) {
        let skipped = tests.flatMap { test in test.skipCounts.map { (reason: $0.key, count: $0.value, test: test.name) }
        }
        if !skipped.isEmpty { add(style.isVerbose ? "Skipped:" : "Skipped (-v names the tests):") }
        for (reason, group) in Dictionary(grouping: skipped, by: \.reason).sorted(by: { $0.key < $1.key }) {
            add("\(counted(group.reduce(0) { $0 &+ $1.count }, "variant")): \(reason)", after: "  ")
            if style.isVerbose { lines += group.map { "    \($0.test)" } }
        }
        let kinds = Set(tests.flatMap(\.cutKinds)).sorted()
        if !kinds.isEmpty { add("The budget cut variants of \(kinds.joined(separator: ", ")).", after: "  ") }
    }

    mutating func addNotSwept(_ testsByReason: [String: [String]]) {
        if !testsByReason.isEmpty { add("Not swept:") }
        for (reason, names) in testsByReason.sorted(by: { $0.key < $1.key }) {
            add("\(counted(names.count, "test")): \(reason)", after: "  ")
            lines += shortened(names).map { "    \($0)" }
        }
    }

    mutating func addFailedSelfChecks(_ checks: [FailedSelfCheck]) {
        addSection(
            "Switched off after a failed self-check (a verdict that needs one of these is only a risk):",
            Set(checks.map(\.message)).sorted())
    }

    private func shortened(_ names: [String]) -> [String] {
        names.prefix(Self.maximumNamedTests) + andMore(names.count - Self.maximumNamedTests)
    }

    private mutating func addSection(_ title: String, _ items: [String]) {
        if !items.isEmpty { add(title) }
        for item in items { add(item, after: "  ") }
    }

    /// Returns all fields of one result, as the text of its failed case in a JUnit file.
    func details(_ entry: Entry) -> String { table(fields(of: entry), indent: "").joined(separator: "\n") }

    private func fields(of entry: Entry) -> [Field] {
        let result = entry.result
        var fields: [Field] = [
            ("Test", entry.test), ("Call", result.caller), ("Handler", result.handler),
            ("Failure", result.failure?.text), ("Why", result.reason),
            ("World", result.differences?.joined(separator: "; ")), ("Reproduce", result.command),
            ("Marker", result.marker),
        ]
        fields += (result.recordings ?? []).map { ("Recording", $0) }
        return fields + [("Remedy", result.remedy), ("Accept", "\(style.acceptOption) \(result.cause)")]
    }

    private static func byCause(_ entries: [Entry]) -> [[Entry]] {
        Dictionary(grouping: entries, by: \.result.cause).sorted { $0.key < $1.key }.map(\.value)
    }

    private static func title(_ result: VariantResult) -> String { "\(result.event ?? "") [\(result.cause)]" }

    private static func tests(_ group: [Entry]) -> String {
        let others = Set(group.map(\.test)).count - 1
        return ([group[0].test] + andMore(others)).joined(separator: " ")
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

extension VariantResult {
    fileprivate var isAboutHandlerError: Bool { cause == Variant.handlerCrashes || rule == Rule.repeatRefused.name }

    /// The place in the application that most likely has to change.
    fileprivate var place: String? { isAboutHandlerError ? handler : caller ?? handler }
}
