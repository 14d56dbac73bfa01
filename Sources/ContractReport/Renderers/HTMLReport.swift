import CivilTime

/// The report as one self-contained HTML file.
///
/// All external text is escaped and written into the markup, so the page is complete without JavaScript. The script
/// only filters rows and expands the findings for printing.
package struct HTMLReport: Sendable {
    let report: Report
    let words: ReportWords

    package init(_ report: Report) {
        self.report = report
        words = ReportWords(report)
    }

    package var text: String {
        """
        <!DOCTYPE html>
        <html lang="en">
        <head>
        <meta charset="utf-8">
        <meta name="viewport" content="width=device-width, initial-scale=1">
        <meta name="color-scheme" content="light dark">
        <meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'; \
        script-src 'unsafe-inline'; base-uri 'none'; form-action 'none'">
        <title>\(MarkupText.escaped("\(words.verdictWord): \(words.title)"))</title>
        <style>
        \(Self.style)
        </style>
        </head>
        <body class="\(colorClass)">
        \(header)
        <main>
        \(sweep)
        \(findings)
        \(scenarios)
        \(coverage)
        </main>
        <script>
        \(Self.script)
        </script>
        </body>
        </html>

        """
    }

    // MARK: - Header

    private var colorClass: String { words.byVerdict(failed: "red", unfinished: "amber", passed: "green") }

    private var header: String {
        let remarks = (words.caveats + words.remarks).map { "<li>\(MarkupText.escaped($0))</li>" }
        let started = report.startedAt.map { "<time>\(MarkupText.escaped($0.rfc3339()))</time>" } ?? ""
        return """
            <header>
            <h1><span>\(words.verdictWord)</span> \(MarkupText.escaped(words.verdictReason))</h1>
            <p>\(MarkupText.escaped(words.title)) \(started)</p>
            <ul class="figures">
            \(figures.joined(separator: "\n"))
            </ul>
            \(remarks.isEmpty ? "" : "<ul class=\"remarks\">\n\(remarks.joined(separator: "\n"))\n</ul>")
            </header>
            """
    }

    private var figures: [String] {
        let counts = report.counts
        let coverage = report.coverage
        let fields =
            coverage.documentedFieldCount > 0
            ? ", \(coverage.seenFieldCount) of \(coverage.documentedFieldCount) fields" : ""
        var figures = report.sweepRows.isEmpty ? [] : sweepFigures
        // A command's sweep checks no exchanges.
        if !figures.isEmpty, counts.exchanges == 0 { return figures }
        if !report.checks.isEmpty, !report.checksAreReasons {
            figures.append(
                Self.figure(
                    "\(counts.passed)", "of \(report.checks.count) checks passed",
                    "\(counts.failed) failed, \(counts.skipped) skipped", isBad: counts.failed > 0))
        }
        figures.append(
            Self.figure(
                "\(counts.contractViolations)", counts.contractViolations == 1 ? "breach" : "breaches",
                PlainText.count(counts.warnings, "warning", "warnings"), isBad: counts.contractViolations > 0))
        figures.append(
            Self.figure(
                words.percent(coverage.percentage),
                "of the statuses seen: \(coverage.seenPairCount) of \(coverage.documentedPairCount)",
                "\(coverage.seenOperationCount) of \(coverage.rows.count) operations" + fields,
                isBad: !report.isCoveredEnough, meter: coverage.percentage))
        let time =
            report.durationMilliseconds > 0 ? "in \(PlainText.decimal(report.durationMilliseconds / 1_000)) s" : ""
        figures.append(Self.figure("\(counts.exchanges)", counts.exchanges == 1 ? "exchange" : "exchanges", time))
        return figures
    }

    static func figure(
        _ number: String, _ what: String, _ more: String, isBad: Bool = false, meter: Double? = nil
    ) -> String {
        let bar = meter.map { "<meter min=\"0\" max=\"100\" value=\"\(PlainText.decimal($0))\"></meter>" } ?? ""
        return "<li\(isBad ? " class=\"bad\"" : "")><b>\(number)</b> \(what)\(bar)<small>\(more)</small></li>"
    }

    // MARK: - Pieces of every section

    static func section(_ title: String, filter id: String, _ content: String) -> String {
        """
        <section>
        <h2>\(title)</h2>
        <p class="filter"><label>Filter <input type="search" data-for="\(id)" autocomplete="off"></label> \
        <output data-count="\(id)"></output></p>
        \(content)
        </section>
        """
    }

    static func text(_ text: String) -> String { MarkupText.escaped(PlainText.oneLine(text)) }
}
