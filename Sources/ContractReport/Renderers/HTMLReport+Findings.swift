import OpenAPIContract

extension HTMLReport {
    /// The section of findings. All but the first are collapsed.
    var findings: String {
        guard !report.findings.isEmpty else { return "" }
        let items = report.rankedFindings.enumerated().map { item($1, number: $0 + 1) }
        let omitted = words.omitted.map { "<p class=\"note\">\(MarkupText.escaped($0))</p>" } ?? ""
        return Self.section(
            "Findings", filter: "findings",
            "<div id=\"findings\">\n\(items.joined(separator: "\n"))\n</div>\n\(omitted)")
    }

    private func item(_ finding: Finding, number: Int) -> String {
        let evidence = FindingText(finding, in: report.coverage)
        let tag = finding.severity == .deviation ? "known deviation" : finding.severity.rawValue
        var html = "<details class=\"row card \(finding.severity.rawValue)\"\(number == 1 ? " open" : "")>\n"
        html += "<summary><b class=\"tag\">\(tag)</b> \(MarkupText.escaped(evidence.sentence))"
        if let extent = evidence.extent { html += "<small>\(MarkupText.escaped(extent))</small>" }
        html += "</summary>\n"
        if let advice = evidence.advice { html += "<p>To do: \(MarkupText.escaped(advice))</p>\n" }
        if let source = finding.source { html += "<p>From \(Self.text(source))</p>\n" }
        html += Self.places("Operations", finding.operationIDs) + Self.places("Checks", finding.checkNames)
        html += Self.places("Occurrences", finding.occurrences.map(\.line))
        if finding.summary != nil { html += "<p>\(MarkupText.escaped(evidence.title))</p>\n" }
        if finding.fault == nil, !evidence.faults.isEmpty { html += Self.faults(finding) }
        if let curl = evidence.curl { html += "<h3>Request</h3>\n\(Self.block(curl, "curl"))\n" }
        if let response = evidence.response { html += "<h3>Response</h3>\n\(Self.folded(response))\n" }
        return html + "</details>"
    }

    /// Returns a collapsed list of the places where a finding occurred, or nothing if there is only one.
    private static func places(_ title: String, _ names: [String]) -> String {
        guard names.count > 1 else { return "" }
        let items = names.map { "<li>\(text($0))</li>" }.joined()
        return "<details><summary>\(title) (\(names.count))</summary><ul>\(items)</ul></details>\n"
    }

    private static func faults(_ finding: Finding) -> String {
        var rows = finding.violations.prefix(20).map { violation in
            "<tr><td>\(MarkupText.escaped(FindingText.place(violation)))</td><td>\(text(violation.expected))"
                + "<small>\(text("\(violation.keyword), \(violation.schemaPointer)"))</small></td>"
                + "<td>\(MarkupText.escaped(FindingText.found(violation)))</td></tr>"
        }
        if let expectation = finding.expectation {
            rows.append(
                "<tr><td></td><td>\(text(expectation.expected))</td>"
                    + "<td>\(text(SecretMask.masked(text: expectation.found)))</td></tr>")
        }
        return "<div class=\"wide\"><table class=\"faults\">\n<thead><tr><th scope=\"col\">Where</th>"
            + "<th scope=\"col\">Expected</th><th scope=\"col\">Found</th></tr></thead>\n<tbody>\n"
            + rows.joined(separator: "\n") + "\n</tbody>\n</table></div>\n"
    }

    private static func block(_ text: String, _ kind: String) -> String {
        "<pre class=\"\(kind)\"><code>\(MarkupText.escaped(text))</code></pre>"
    }

    /// Returns a code block. A long one is collapsed under its first line.
    private static func folded(_ text: String) -> String {
        guard text.utf8.count > 800, let line = text.split(separator: "\n").first else { return block(text, "answer") }
        return "<details><summary>\(MarkupText.escaped(String(line))) … (\(text.utf8.count) bytes shown)</summary>\n"
            + "\(block(text, "answer"))\n</details>"
    }
}
