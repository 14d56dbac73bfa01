import CivilTime

/// The sweep of one test.
package struct SweptTest: Codable, Sendable {
    let name: String
    /// The causes, kinds or IDs of the findings that the user accepts.
    let accept: [String]
    let skipped: [String: Int]
    package var results: [VariantResult] = []
    /// Whether it failed on a plain rerun, before any variant.
    var isFlaky: Bool?

    package init(name: String, accept: [String], skipped: [String: Int]) {
        self.name = name
        self.accept = accept
        self.skipped = skipped
    }
}

/// The result of a whole sweep, for the terminal and for the shared reports.
package struct SweepSummary: Encodable, Sendable {
    /// One cause in one test.
    package struct Finding: Encodable, Sendable {
        package let cause: String
        package let test: String
        package let message: String
        package let advice: String
        package let isAccepted: Bool
    }

    private typealias Entry = (test: String, result: VariantResult)

    package private(set) var findings: [Finding] = []
    /// The text for the terminal. It contains no durations, so the same sweep prints the same lines.
    package private(set) var lines: [String] = []

    /// - Parameter acceptOption: The front end's option that accepts a finding.
    package init(_ tests: [SweptTest], acceptOption: String, _ catalogue: FaultCatalogue) {
        var open: [Entry] = [], accepted: [Entry] = [], others: [Entry] = []
        var flaky: [String] = []
        var skipped: [String: Int] = [:]
        for test in tests.sorted(by: { $0.name < $1.name }) {
            guard test.isFlaky != true, !test.results.contains(where: { $0.outcome == .flaky }) else {
                flaky.append(test.name)
                continue
            }
            skipped.merge(test.skipped, uniquingKeysWith: &+)
            others += test.results.map { (test.name, $0) }
            for result in Self.findings(of: test, catalogue) {
                let isAccepted = test.accept.contains { $0 == result.variant || "\(result.cause):".hasPrefix("\($0):") }
                if isAccepted { accepted.append((test.name, result)) } else { open.append((test.name, result)) }
                findings.append(
                    Finding(
                        cause: result.cause, test: test.name, message: result.sentence, advice: result.advice,
                        isAccepted: isAccepted))
            }
        }
        let causes = Self.byCause(open)
        for (index, group) in causes.enumerated() { describe(group, number: index + 1, acceptOption) }
        list("Accepted findings:", accepted)
        list("Not retried (the injected error reached the caller):", others.filter { $0.result.outcome == .notRetried })
        list(
            "Passed, but left an extra job that no assertion noticed:",
            others.filter { $0.result.outcome == .unnoticed })
        for reason in others.compactMap(\.result.outcome.skipReason) { skipped[reason, default: 0] &+= 1 }
        if !skipped.isEmpty || !flaky.isEmpty { lines.append("Skipped:") }
        lines += skipped.sorted { $0.key < $1.key }.map { "  \(counted($0.value, "variant")): \($0.key)" }
        if !flaky.isEmpty {
            lines.append("  \(counted(flaky.count, "test")): flaky, or keeps state between runs (reruns disagree)")
            lines += flaky.map { "    \($0)" }
        }
        let verdict = causes.isEmpty ? "no findings" : counted(causes.count, "finding")
        lines.append(
            "Sweep: \(verdict) in \(counted(others.count, "variant")) of \(counted(tests.count - flaky.count, "test"))")
    }

    /// The first finding of each cause. Other dates that lie late in a month repeat a month-end bug.
    private static func findings(of test: SweptTest, _ catalogue: FaultCatalogue) -> [VariantResult] {
        let all = test.results.filter { $0.outcome == .finding }
        let monthEnd = all.first { $0.cause == CalendarEvent.monthEnd.cause }
        var seen: Set<String> = []
        return all.filter { result in
            if let monthEnd, case .start(let event, let start)? = try? Variant(id: result.variant, catalogue),
                event != .monthEnd, !(2...28).contains(Zone.utc.civil(at: start).date.day),
                result.failure?.location == monthEnd.failure?.location
            {
                return false
            }
            return seen.insert(result.cause).inserted
        }
    }

    private static func byCause(_ entries: [Entry]) -> [[Entry]] {
        Dictionary(grouping: entries, by: \.result.cause).sorted { $0.key < $1.key }.map(\.value)
    }

    /// The first test in full, the others in brief.
    private mutating func describe(_ group: [Entry], number: Int, _ acceptOption: String) {
        let first = group[0].result
        lines.append("\(number). \(first.event ?? "") [\(first.cause)]")
        var fields = Self.field("Test", group[0].test) + Self.details(first) + Self.field("Remedy", first.remedy)
        fields += Self.field("Accept", "\(acceptOption) \(first.cause)")
        for (test, result) in group.dropFirst() {
            let reason = result.failure?.message.split(separator: "\n").first ?? ""
            fields += Self.field("Also in", "\(test): \(reason)")
            if let command = result.command { fields.append("Reproduce: \(command)") }
        }
        lines += fields.map { "   \($0)" } + [""]
    }

    private static func details(_ result: VariantResult) -> [String] {
        let differences = (result.differences ?? []).joined(separator: "; ")
        let fields: [(String, String?)] = [
            ("Call", result.caller),
            (
                "Failure",
                [result.failure?.location, result.failure?.message].compactMap(\.self).joined(separator: ": ")
            ),
            ("World", differences.isEmpty ? "the same jobs and runs as in the passing run" : differences),
        ]
        // Indentation would change a command that has a line break in an argument.
        let command = result.command.map { ["Reproduce: \($0)"] } ?? []
        let rest = field("Marker", result.marker) + field("Recording", result.recordings?.joined(separator: "\n"))
        return fields.flatMap { field($0.0, $0.1) } + command + rest
    }

    private static func field(_ name: String, _ text: String?) -> [String] {
        (text ?? "").split(separator: "\n").enumerated().map { index, line in
            let label = index == 0 ? "\(name):" : ""
            return label + String(repeating: " ", count: 11 - label.count) + line
        }
    }

    private mutating func list(_ title: String, _ entries: [Entry]) {
        if !entries.isEmpty { lines.append(title) }
        for group in Self.byCause(entries) {
            let others = Set(group.map(\.test)).count - 1
            let more = others > 0 ? " and \(others) more" : ""
            lines.append("  \(group[0].result.event ?? "") [\(group[0].result.cause)]: \(group[0].test)\(more)")
        }
    }
}

/// The shared reports show a finding in two lines.
extension VariantResult {
    fileprivate var sentence: String {
        let lines: [Substring] = failure?.message.split(separator: "\n") ?? []
        let parts: [String?] = [event, failure?.location, lines.joined(separator: " ")]
        let world: String = (differences ?? []).joined(separator: "; ")
        let text: String = parts.compactMap { $0 }.joined(separator: ": ")
        return world.isEmpty ? text : "\(text) (\(world))"
    }

    fileprivate var advice: String { "\(remedy ?? "") Reproduce: \(command ?? variant)" }
}

extension VariantResult.Outcome {
    fileprivate var skipReason: String? {
        switch self {
        case .tiedToDates: "the test is tied to its dates (compared with neutral dates)"
        case .countsRequests: "the test asserts on the request log, which a retry changes"
        case .notReached: "the event did not occur in the rerun"
        case .passed, .finding, .notRetried, .flaky, .unnoticed: nil
        }
    }
}
