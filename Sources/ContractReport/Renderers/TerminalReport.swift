import OpenAPIContract

/// The report as plain text, either shortened to fit a terminal's screen or complete for a file.
package struct TerminalReport: Sendable {
    package enum Length: Sendable {
        case screen, whole
    }

    private let report: Report
    private let words: ReportWords
    private let length: Length
    private let usesColors: Bool

    /// - Parameter usesColors: Whether the terminal shows ANSI colours.
    package init(_ report: Report, _ length: Length = .whole, usesColors: Bool = false) {
        self.report = report
        words = ReportWords(report)
        self.length = length
        self.usesColors = usesColors
    }

    package var text: String {
        var lines = [words.title, ""] + findings
        switch length {
        case .whole: lines += [known, skipped(Int.max), table, unsentInput, [words.coverage], words.remarks].joined()
        case .screen:
            lines += skipped(4) + [words.coverage]
            // Nothing else tells which of the user's own fields and operations the suite has not checked.
            let alwaysShown = report.kind == .suite ? report.unchecked.count : 0
            for (remarks, limit) in [(words.remarksOnTheRun, alwaysShown + 8), (words.remarksOnTheDocument, 8)] {
                lines += remarks.prefix(limit).map { PlainText.short($0, 300) }
                lines += PlainText.andMore(remarks.count - limit, suffix: " remarks; --report text=- has all")
            }
        }
        lines += [
            words.summary, colored(words.verdict, words.byVerdict(failed: .red, unfinished: .yellow, passed: .green)),
        ]
        return lines.joined(separator: "\n") + "\n"
    }

    /// The outcome in one line, such as `RED: 2 breaches (…)`.
    package var verdict: String { "\(words.verdict) (\(words.summary); \(words.coverage))" }

    private enum Color: String {
        case red = "31"
        case green = "32"
        case yellow = "33"
    }

    private func colored(_ text: String, _ color: Color) -> String {
        usesColors ? "\u{1b}[\(color.rawValue)m\(text)\u{1b}[0m" : text
    }

    // MARK: - Findings

    /// The short report shows the first findings in full and the next in one line each. It never omits a finding whose
    /// seriousness is `exposure`.
    private static let screenfuls = (atLength: 5, byName: 8)

    private var findings: [String] {
        let news = report.rankedFindings.filter { [.violation, .warning].contains($0.severity) }
        let atLength = length == .whole ? news.count : Self.screenfuls.atLength
        var lines = news.prefix(atLength).enumerated().flatMap { self.lines($1, number: $0 + 1) + [""] }
        let others = news.dropFirst(atLength)
        let byName = max(Self.screenfuls.byName, others.count { $0.seriousness == .exposure })
        lines += others.prefix(byName).enumerated().map { index, finding in
            let sentence = PlainText.short(FindingText(finding, in: report.coverage).sentence, 160)
            let place = (finding.checkName ?? finding.operationID).map { " (\(PlainText.oneLine($0)))" } ?? ""
            return "\(atLength + index + 1). \(mark(finding)) \(sentence)\(place)"
        }
        lines += PlainText.andMore(others.count - byName)
        if !others.isEmpty { lines += ["--report html=FILE shows them all, with their responses", ""] }
        let withoutFinding = report.checks.filter { check in
            check.outcome == .failed && !news.contains { $0.checkNames.contains(check.fullName) }
        }
        lines += withoutFinding.map { colored("FAILED ", .red) + PlainText.oneLine($0.fullName) }
        if let omitted = words.omitted { lines += [omitted, ""] }
        return lines
    }

    private func mark(_ finding: Finding) -> String {
        finding.severity == .violation ? colored("BREACH", .red) : colored("WARNING", .yellow)
    }

    private func lines(_ finding: Finding, number: Int) -> [String] {
        let text = FindingText(finding, in: report.coverage)
        var lines = ["\(number). \(mark(finding)) \(text.sentence)"]
        if let extent = text.extent { lines.append("   \(extent)") }
        if let source = finding.source { lines.append("   from: \(PlainText.oneLine(source))") }
        if let advice = text.advice { lines.append("   to do: \(advice)") }
        if finding.fault == nil { lines += text.faults.dropFirst().map { "   \($0)" } }
        if text.title != finding.checkName { lines.append("   \(text.title)") }
        guard let curl = text.curl else { return lines }
        // Continuation lines are not indented, because the spaces could split one of the command's arguments.
        let isShort = curl.split(separator: "\n").count <= 5
        if length == .whole || isShort { lines.append("   " + curl) }
        if length == .whole, let response = text.response { lines.append(PlainText.indented(response, by: "   | ")) }
        return lines
    }

    /// One line for each known deviation and each accepted finding.
    private var known: [String] {
        let groups = [(Finding.Severity.deviation, "Known deviations of the real server:"), (.accepted, "Accepted:")]
        return groups.flatMap { severity, title -> [String] in
            let lines = report.findings.filter { $0.severity == severity }.map { finding in
                let number = finding.deviation.map { "\($0.row). " } ?? ""
                return "  \(number)\(FindingText(finding, in: report.coverage).sentence) (\(finding.count) ×)"
            }
            return lines.isEmpty ? [] : [title] + lines + [""]
        }
    }

    // MARK: - Skipped checks and coverage

    /// Lists the most frequent reasons for skipping a check. The complete report also names the checks.
    private func skipped(_ limit: Int) -> [String] {
        let reasons = report.checks.compactMap { check -> (String, String)? in
            if case .skipped(let reason) = check.outcome { (reason, check.fullName) } else { nil }
        }
        guard !reasons.isEmpty else { return [] }
        let groups = Dictionary(grouping: reasons, by: \.0).sorted {
            ($1.value.count, $0.key) < ($0.value.count, $1.key)
        }
        let lines = groups.prefix(groups.count - 1 == limit ? groups.count : limit).map { reason, checks -> String in
            let reason = PlainText.oneLine(reason)
            guard length == .whole else {
                return "  \(PlainText.count(checks.count, "check", "checks")): \(PlainText.short(reason, 160))"
            }
            return "  \(reason): \(Self.list(checks.map { PlainText.oneLine($0.1) }))"
        }
        let more = groups.count - lines.count
        return ["Skipped:"] + lines + (more > 0 ? ["  and for \(more) more reasons"] : []) + [""]
    }

    /// Joins the first 20 items. The other report formats list them all.
    private static func list(_ items: [String]) -> String {
        PlainText.abridged(items, to: 20).joined(separator: "; ")
    }

    private var unsentInput: [String] {
        let lines = report.coverage.rows.filter { !$0.unsentInput.isEmpty }.map { row in
            PlainText.oneLine("  \(row.operationID): \(row.unsentInput.joined(separator: ", "))")
        }
        return lines.isEmpty ? [] : ["Never sent:"] + lines + [""]
    }

    private var table: [String] {
        let rows = report.coverage.rows.map { row in
            [row.method, row.path, row.operationID, words.cells(row).map(\.text).joined(separator: "  ")]
        }
        var lines = ["Statuses seen (– not seen, ! not documented):"]
        lines += PlainText.table(rows).map { "  " + $0 }
        for (reason, pairs) in words.unseenReasons {
            lines.append("  not seen, \(reason): " + Self.list(pairs.map { "\($0.operationID) \($0.status)" }))
        }
        return lines + [""]
    }
}
