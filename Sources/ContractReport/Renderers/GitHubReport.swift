import Scheduler0MockUserInput

/// The report for GitHub Actions: annotations for standard output, and Markdown for the step's summary.
package struct GitHubReport: Sendable {
    /// GitHub shows ten annotations of each level per step. Further findings appear only in the summary.
    static let annotationLimit = 10
    /// GitHub allows 255 characters.
    private static let titleLimit = 250
    /// GitHub's runner cuts an annotation's message at 4,096 characters.
    private static let messageLimit = 4_000
    /// Findings shown in full in the summary, which may hold 1 MiB.
    static let findingLimit = 50
    /// A longer summary is truncated, because GitHub would reject it entirely.
    static let summaryLimitBytes = 1_000_000

    private let report: Report

    package init(_ report: Report) { self.report = report }

    // MARK: - Annotations

    /// Workflow commands, one a line: `::error title=…::…`.
    package var annotations: String {
        let contractViolations = report.rankedFindings.filter { $0.severity == .violation }
        let warnings = report.rankedFindings.filter { $0.severity == .warning }
        var lines = annotations("error", contractViolations) + annotations("warning", warnings)
        let words = ReportWords(report)
        let level = words.byVerdict(failed: "error", unfinished: "warning", passed: "notice")
        let title = PlainText.short(words.verdict, Self.titleLimit)
        let message = (title == words.verdict ? "" : words.verdict + "\n") + words.summary + "; " + words.coverage
        lines.append(Self.command(level, title: title, PlainText.short(message, Self.messageLimit)))
        return lines.joined(separator: "\n") + "\n"
    }

    private func annotations(_ level: String, _ findings: [Finding]) -> [String] {
        // One of the ten is kept for the verdict.
        findings.prefix(Self.annotationLimit - 1).map { finding in
            let text = FindingText(finding, in: report.coverage)
            let lines = [text.extent, text.advice.map { "to do: \($0)" }, text.title].compactMap(\.self)
            return Self.command(
                level, title: PlainText.short(text.sentence, 150),
                PlainText.short(lines.joined(separator: "\n"), Self.messageLimit))
        }
    }

    private static func command(_ level: String, title: String, _ message: String) -> String {
        let title = escaped(title).replacingScalars([":": "%3A", ",": "%2C"])
        return "::\(level) title=\(title)::\(escaped(message))"
    }

    private static func escaped(_ text: String) -> String {
        PlainText.printable(PlainText.block(text)).replacingScalars(["%": "%25", "\r": "%0D", "\n": "%0A"])
    }

    // MARK: - Summary

    /// Markdown for `$GITHUB_STEP_SUMMARY`.
    package var stepSummary: String {
        let words = ReportWords(report)
        let icon = words.byVerdict(failed: "❌", unfinished: "⚠️", passed: "✅")
        var lines = ["## \(icon) \(Self.inline(words.verdict))", ""]
        lines += [Self.inline(words.title), "", Self.inline(words.summary), "", Self.inline(words.coverage), ""]
        lines += words.remarks.map { "- \(Self.inline($0))" } + [""]
        for finding in report.rankedFindings.prefix(Self.findingLimit) { lines += section(finding) }
        let more = report.findings.count - Self.findingLimit
        if more > 0 { lines += ["\(PlainText.count(more, "more finding", "more findings")).", ""] }
        lines += skipped + table
        let text = lines.joined(separator: "\n") + "\n"
        guard text.utf8.count > Self.summaryLimitBytes else { return text }
        return String(decoding: text.utf8.prefix(Self.summaryLimitBytes), as: UTF8.self) + "\n\n… truncated.\n"
    }

    private func section(_ finding: Finding) -> [String] {
        let text = FindingText(finding, in: report.coverage)
        let mark =
            switch finding.severity {
            case .violation: "❌"
            case .warning: "⚠️"
            case .accepted, .deviation: "➖"
            }
        var lines = ["<details><summary>\(mark) \(MarkupText.escaped(text.sentence))</summary>", ""]
        if let extent = text.extent { lines += [Self.inline(extent), ""] }
        if let advice = text.advice { lines += ["To do: \(Self.inline(advice))", ""] }
        if let source = finding.source { lines += ["From \(Self.inline(PlainText.oneLine(source)))", ""] }
        lines += ([text.title] + text.faults).map { "- \(Self.inline($0))" } + [""]
        if let curl = text.curl { lines += [Self.fenced(curl, "sh"), ""] }
        if let response = text.response { lines += [Self.fenced(response, "http"), ""] }
        return lines + ["</details>", ""]
    }

    private var skipped: [String] {
        let lines = report.checks.compactMap { check -> String? in
            guard case .skipped(let reason) = check.outcome else { return nil }
            return "- \(Self.inline(PlainText.oneLine(check.fullName))): \(Self.inline(PlainText.oneLine(reason)))"
        }
        guard !lines.isEmpty else { return [] }
        return ["<details><summary>Skipped checks (\(lines.count))</summary>", ""] + lines + ["", "</details>", ""]
    }

    private var table: [String] {
        let words = ReportWords(report)
        let rows = report.coverage.rows.map { row in
            let cells = words.cells(row).map { cell in
                guard cell.isDocumented else { return "**\(cell.text)**" }
                return cell.isSeen ? cell.text : "_\(cell.text)_"
            }
            let call = "\(row.method) \(row.path)"
            return "| \(Self.inline(row.operationID)) | \(Self.inline(call)) | \(cells.joined(separator: ", ")) |"
        }
        return ["<details><summary>Statuses seen</summary>", "", "| Operation | Call | Statuses |", "|---|---|---|"]
            + rows + ["", "</details>"]
    }

    /// Escapes text so that Markdown shows it literally, even in a table cell.
    static func inline(_ text: String) -> String {
        text.unicodeScalars.map { scalar in
            switch scalar {
            case "\\", "`", "*", "_", "{", "}", "[", "]", "(", ")", "#", "+", "!", "|", "~", "@": "\\\(scalar)"
            case "&": "&amp;"
            case "<": "&lt;"
            case ">": "&gt;"
            case "\n", "\r": " "
            default: String(scalar)
            }
        }.joined()
    }

    /// A code block whose fence is longer than any in the text.
    static func fenced(_ text: String, _ language: String) -> String {
        var longest = 0
        var run = 0
        for byte in text.utf8 {
            run = byte == UInt8(ascii: "`") ? run + 1 : 0
            longest = max(longest, run)
        }
        let fence = String(repeating: "`", count: max(3, longest + 1))
        return "\(fence)\(language)\n\(text)\n\(fence)"
    }
}
