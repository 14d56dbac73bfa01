/// The sentences that every format uses.
struct ReportWords {
    let report: Report

    init(_ report: Report) { self.report = report }

    /// `http://127.0.0.1:7070 against Scheduler0 API 1.0`
    var title: String {
        let target = PlainText.oneLine(SecretMask.masked(url: report.target))
        return
            "\(target) against \(PlainText.oneLine(report.documentTitle)) \(PlainText.oneLine(report.documentVersion))"
    }

    var verdict: String { "\(verdictWord): \(verdictReason)" }

    var verdictWord: String {
        byVerdict(failed: "RED", unfinished: report.isInterrupted ? "INTERRUPTED" : "INCOMPLETE", passed: "GREEN")
    }

    /// Chooses a value by the run's verdict. An interrupted or incomplete run that has failed counts as failed.
    func byVerdict<Value>(failed: Value, unfinished: Value, passed: Value) -> Value {
        if report.hasFailed { return failed }
        return report.isInterrupted || report.incompleteness != nil ? unfinished : passed
    }

    var verdictReason: String {
        let remarks = report.verdictRemarks + [report.incompleteness].compactMap(\.self)
        return ([result] + remarks.map(PlainText.oneLine)).joined(separator: "; ")
    }

    private var result: String {
        let counts = report.counts
        guard report.hasFailed else {
            if report.isInterrupted { return "no breach so far" }
            if report.incompleteness != nil { return "no breach in what was checked" }
            if report.exchangeCount == 0, report.checks.isEmpty, report.findings.isEmpty {
                return "no requests, so nothing was checked"
            }
            if report.kind == .tests, counts.warnings > 0 {
                return "passed with " + PlainText.count(counts.warnings, "warning", "warnings")
            }
            let kept = report.uncheckedParts.isEmpty ? "the contract is kept" : "no breach in what could be checked"
            return known.map { "nothing new; \($0)" } ?? kept
        }
        var reasons: [String] = []
        if counts.contractViolations > 0 {
            let swept = report.findings.filter { $0.severity == .violation }.allSatisfy(\.isOpenSweepFinding)
            reasons.append(
                swept && !report.sweepRows.isEmpty
                    ? PlainText.count(report.findings.count(where: \.isOpenSweepFinding), "finding", "findings")
                    : PlainText.count(counts.contractViolations, "breach", "breaches"))
        }
        if report.checksAreReasons {
            // Shards may repeat a reason.
            let failed = report.checks.filter { $0.outcome == .failed }.map { PlainText.oneLine($0.fullName) }
            reasons += Set(failed).sorted()
        } else if counts.contractViolations == 0, counts.failed > 0 {
            reasons.append(PlainText.count(counts.failed, "check failed", "checks failed"))
        }
        if let lowCoverage { reasons.append(lowCoverage) }
        if report.hasEndedEarly { reasons.append("the run ended early") }
        if report.isInterrupted { reasons.append("interrupted") }
        return reasons.joined(separator: ", ")
    }

    /// Says which minimum of statuses or operations the run has missed, or is nil if it has met them.
    var lowCoverage: String? {
        var reasons: [String] = []
        let coverage = report.coverage
        let gate = report.operationGate
        if !report.isCoveredEnough, let minimum = report.minimumCoverage {
            reasons.append("coverage \(Self.shortfall(coverage.gatedPercentage, minimum))")
        }
        if !gate.isMet(by: coverage), let minimum = gate.minimum {
            let all = gate.required(in: coverage).count
            let missing = gate.notCalled(in: coverage).map(\.operationID)
            reasons.append(
                "\(all - missing.count) of \(all) required operations were called, and "
                    + Self.shortfall(gate.percentage(in: coverage), minimum)
                    + "; not called: \(missing.joined(separator: ", "))")
        }
        return reasons.isEmpty ? nil : reasons.joined(separator: ", ")
    }

    /// Shows the minimum as it was given, and the percentage with as many decimal places.
    private static func shortfall(_ percentage: Double, _ minimum: Double) -> String {
        let given = "\(minimum)"
        let places = given.drop { $0 != "." }.dropFirst().count
        return "\(PlainText.decimal(percentage, places: min(max(places, 1), 9))) % is below "
            + "\(given.hasSuffix(".0") ? given.dropLast(2) : given[...]) %"
    }

    /// `3 accepted, 12 known deviations`; nil without any.
    private var known: String? {
        let counts = report.counts
        let parts = [
            counts.accepted > 0 ? "\(counts.accepted) accepted" : nil,
            counts.knownDeviations > 0
                ? PlainText.count(counts.knownDeviations, "known deviation", "known deviations") : nil,
        ].compactMap(\.self)
        return parts.isEmpty ? nil : parts.joined(separator: ", ")
    }

    /// For example, `12 checks passed, 1 failed, 2 skipped; 340 exchanges; 1 breach, 0 warnings; 1.2 s`.
    var summary: String {
        let counts = report.counts
        var parts: [String] = []
        if !report.checks.isEmpty, !report.checksAreReasons {
            parts.append(
                "\(PlainText.count(counts.passed, "check", "checks")) passed, \(counts.failed) failed, "
                    + "\(counts.skipped) skipped")
        }
        parts.append(PlainText.count(counts.exchanges, "exchange", "exchanges"))
        parts.append(
            "\(PlainText.count(counts.contractViolations, "breach", "breaches")), "
                + PlainText.count(counts.warnings, "warning", "warnings") + (known.map { ", \($0)" } ?? ""))
        parts += caveats
        if report.durationMilliseconds > 0 {
            parts.append("\(PlainText.decimal(report.durationMilliseconds / 1_000)) s")
        }
        return parts.joined(separator: "; ")
    }

    /// The counts that a summary line includes unless they are zero, such as `2 ignored inputs`.
    var caveats: [String] {
        let counts: [(count: Int, one: String, many: String, rest: String)] = [
            (report.total(of: [.ignored]), "ignored input", "ignored inputs", ""),
            (report.total(of: [.hazard]), "hazard", "hazards", ""),
            (report.uncheckedBodyCount, "body", "bodies", " not checked"),
            (report.uncheckedParts.count, "part", "parts", " of the OpenAPI document not checked"),
        ]
        return counts.filter { $0.count > 0 }.map { PlainText.count($0.count, $0.one, $0.many) + $0.rest }
    }

    var coverage: String {
        let coverage = report.coverage
        var text =
            "coverage \(percent(coverage.percentage)): \(coverage.seenPairCount) of \(coverage.documentedPairCount) "
            + "documented statuses, \(coverage.seenOperationCount) of \(coverage.rows.count) operations"
        if coverage.documentedFieldCount > 0 {
            text += ", \(coverage.seenFieldCount) of \(coverage.documentedFieldCount) response fields"
        }
        let inputs = [
            (coverage.total(\.parameters), "query parameters"), (coverage.total(\.requestFields), "request fields"),
        ]
        for (total, name) in inputs where total.all > 0 { text += ", \(total.seen) of \(total.all) \(name)" }
        return text
    }

    /// A line that says how many findings were omitted, or nil if none was.
    var omitted: String? {
        let number = report.omitted.values.reduce(0, +)
        guard number > 0 else { return nil }
        return "\(PlainText.count(number, "more finding was", "more findings were")) counted and not kept"
            + " (the first \(report.findingLimit) are)"
    }

    /// One line for each part that was not checked and for each note.
    var remarks: [String] { remarksOnTheRun + remarksOnTheDocument }

    var remarksOnTheDocument: [String] { report.uncheckedParts.map { "not checked: \(PlainText.oneLine($0))" } }

    var remarksOnTheRun: [String] {
        report.unchecked.sorted { $0.key < $1.key }.map { "not checked: \(PlainText.oneLine($0.key)) (\($0.value) ×)" }
            + report.unlistedHosts.all.map(\.warning) + report.notes.map(PlainText.oneLine)
    }

    func percent(_ number: Double) -> String { PlainText.decimal(number) + " %" }

    /// The statuses of a row: `200 ×12`, `404 –` when it was not seen, `418 ! ×1` when it is not documented.
    func cells(_ row: Coverage.Row) -> [(text: String, isSeen: Bool, isDocumented: Bool)] {
        let documented = row.documented.map { range in
            let number = row.count(of: range)
            return (text: number > 0 ? "\(range) ×\(number)" : "\(range) –", isSeen: number > 0, isDocumented: true)
        }
        let others = row.seen.filter { row.range(of: $0.key) == nil }.sorted { $0.key < $1.key }.map {
            (text: "\($0.key) ! ×\($0.value)", isSeen: true, isDocumented: false)
        }
        return documented + others
    }

    /// The documented responses that were not seen, grouped by the reason.
    var unseenReasons: [(reason: String, pairs: [Coverage.Pair])] {
        let unseen = report.coverage.unseenPairs
        let groups = Dictionary(grouping: unseen) { report.coverage.reasons[$0] ?? "" }
        return groups.filter { !$0.key.isEmpty }.sorted { $0.key < $1.key }.map {
            (PlainText.oneLine($0.key), $0.value)
        }
    }
}
