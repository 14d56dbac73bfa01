extension HTMLReport {
    /// Each outcome, with the class that colours it.
    private static let sweepOutcomes: KeyValuePairs = [
        "finding": "failed", "risk": "skipped", "accepted": "skipped", "not swept": "skipped", "skipped": "skipped",
        "reported": "passed", "passed": "passed",
    ]

    var sweepFigures: [String] {
        let rows = report.sweepRows
        func count(_ outcome: String) -> Int { rows.count { $0.outcome == outcome } }
        let tests = Set(rows.map(\.test)).count - count("not swept")
        let variants = rows.count - count("not swept")
        let findings = report.findings.count(where: \.isOpenSweepFinding)
        return [
            Self.figure("\(tests)", tests == 1 ? "test swept" : "tests swept", "\(count("not swept")) not swept"),
            Self.figure(
                "\(variants)", variants == 1 ? "variant" : "variants",
                "\(count("passed")) passed, \(count("reported")) reported by the application"),
            Self.figure(
                "\(findings)", findings == 1 ? "finding" : "findings",
                PlainText.count(count("risk"), "variant is a risk", "variants are risks"), isBad: findings > 0),
        ]
    }

    /// The section of sweep variants, grouped by test. Tests with a finding come first and are expanded.
    var sweep: String {
        guard !report.sweepRows.isEmpty else { return "" }
        let tests = Dictionary(grouping: report.sweepRows, by: \.test).map { name, rows in
            (rank: rows.map(Self.rank).min() ?? 0, name: name, rows: rows)
        }
        let items = tests.sorted { ($0.rank, $0.name) < ($1.rank, $1.name) }.map { Self.sweptTest($0.name, $0.rows) }
        return Self.section("Sweep", filter: "sweep", "<div id=\"sweep\">\n\(items.joined(separator: "\n"))\n</div>")
    }

    private static func rank(_ row: SweepRow) -> Int {
        sweepOutcomes.firstIndex { $0.key == row.outcome } ?? sweepOutcomes.count - 1
    }

    private static func sweptTest(_ name: String, _ rows: [SweepRow]) -> String {
        let groups = Dictionary(grouping: rows, by: rank).sorted { $0.key < $1.key }
        let tags = groups.map { rank, rows in
            "<b class=\"tag \(sweepOutcomes[rank].value)\">\(rows.count) \(sweepOutcomes[rank].key)</b>"
        }
        let kind = sweepOutcomes[groups[0].key].value
        return """
            <details class="card \(kind)"\(kind == "failed" ? " open" : "")>
            <summary>\(text(name)) \(tags.joined(separator: " "))</summary>
            \(groups.flatMap(\.value).map(variant).joined(separator: "\n"))
            </details>
            """
    }

    private static func variant(_ row: SweepRow) -> String {
        let (outcome, kind) = sweepOutcomes[rank(row)]
        let lines = row.text.split(separator: "\n").map { "<br>\(text(String($0)))" }.joined()
        let command = row.command.map { "<pre class=\"curl\"><code>\(MarkupText.escaped($0))</code></pre>" } ?? ""
        return "<div class=\"row\"><p><b class=\"tag \(kind)\">\(outcome)</b> <code>\(text(row.variant))</code>"
            + "\(lines)</p>\(command)</div>"
    }
}

extension Finding {
    var isOpenSweepFinding: Bool { kind == .sweep && severity == .violation }
}
