/// The few lines that `exec` and the pytest plugin print after a test run.
package struct RunSummary: Sendable {
    private static let limitPerSection = 15

    private let report: Report

    package init(_ report: Report) { self.report = report }

    /// - Parameter prefix: Begins every line that is not indented.
    package func text(prefix: String, showsCoverage: Bool) -> String {
        let words = ReportWords(report)
        let violations: [Finding.Kind] = [.request, .route, .response]
        let totals = [
            "\(report.exchangeCount) requests served",
            "\(report.total(of: violations)) contract violations",
        ]
        var lines = [prefix + (totals + words.caveats).joined(separator: ", ")]
        lines += section(prefix + "contract violations:", violations)
        lines += section(prefix + "ignored input:", [.ignored])
        lines += section(prefix + "differences from the real server:", [.difference]) { !$0.isReproduced }
        lines += section(prefix + "the mock did as production does:", [.difference], \.isReproduced)
        lines += section(prefix + "hazards, which fail in production:", [.hazard]) { !$0.isDoubtful }
        lines += section(prefix + "hazards, which pass here and may fail in production:", [.hazard], \.isDoubtful)
        lines += report.unlistedHosts.summary(prefix: prefix, limit: Self.limitPerSection)
        if let omitted = words.omitted { lines.append(prefix + omitted) }
        if showsCoverage { lines.append(prefix + words.coverage) }
        if report.counts.contractViolations > 0 || words.lowCoverage != nil { lines.append(prefix + words.verdict) }
        if report.exchangeCount == 0, report.counts.failed == 0 {
            lines.append(prefix + "warning: no requests reached the mocked API, so nothing was checked")
        }
        return lines.joined(separator: "\n") + "\n"
    }

    private func section(_ title: String, _ kinds: [Finding.Kind], _ isListed: (Finding) -> Bool = { _ in true })
        -> [String]
    {
        let findings = report.findings.filter { kinds.contains($0.kind) && $0.severity != .deviation && isListed($0) }
        guard !findings.isEmpty else { return [] }
        var lines = [title]
        for finding in findings.prefix(Self.limitPerSection) {
            let text = FindingText(finding)
            let count = "\(finding.count)\(finding.severity == .accepted ? ", accepted" : "")"
            if ![.route, .ignored].contains(finding.kind), let name = finding.name {
                lines.append("  \(PlainText.oneLine(name)) (\(count)): \(text.sentence)")
            } else {
                let place = finding.operationIDs.isEmpty ? text.title : finding.operationIDs.joined(separator: ", ")
                lines.append("  \(PlainText.short(PlainText.oneLine(place), 100)) (\(count)): \(text.sentence)")
            }
            if let advice = text.advice { lines.append("    \(advice)") }
            if let source = finding.source { lines.append("    first in \(PlainText.oneLine(source))") }
            if finding.isRiskyPrompt, finding.count > 1 {
                let extent =
                    finding.count > finding.occurrences.count ? "\(finding.occurrences.count) of them" : "them all"
                lines.append("    an HTML or JSON report quotes \(extent)")
            }
            if finding.severity == .violation, let name = finding.name {
                lines.append("    to accept it: --accept-difference \(PlainText.oneLine(name))")
            }
        }
        let more = findings.count - Self.limitPerSection
        return lines + PlainText.andMore(more, indent: "  ", suffix: "; an HTML or JSON report has them all")
    }
}
