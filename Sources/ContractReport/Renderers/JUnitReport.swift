/// The report as JUnit XML. It follows the schema that Jenkins validates against (junit-10.xsd), and writes times in a
/// format that other CI servers also read.
///
/// Each scenario is a test suite, and each check is a test case. Findings without a check become cases in the suite
/// `contract`. An operation without violations becomes a passing case, so that recorded traffic gives a readable list
/// too.
package struct JUnitReport: Sendable {
    private struct Case {
        var suite: String
        var name: String
        var seconds: Double
        var failures: [Finding] = []
        var hasFailed = false
        /// Why a case without a finding has failed, if its name does not say so.
        var failureReason: String?
        var skipReason: String?
        /// If the case covers one of a finding's operations, these are the occurrences in that operation.
        var occurrences: [Finding.Occurrence]?
    }

    private let report: Report

    package init(_ report: Report) { self.report = report }

    package var text: String {
        let cases = Self.distinctlyNamed(cases)
        let suites = Dictionary(grouping: cases, by: \.suite)
        var seen: Set<String> = []
        let order = cases.map(\.suite).filter { seen.insert($0).inserted }
        let words = ReportWords(report)
        var xml = "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n"
        // The schema allows no `skipped` attribute on `testsuites`.
        xml += "<testsuites name=\"\(MarkupText.attribute(words.title))\" \(Self.counts(cases))"
        xml += " time=\"\(Self.seconds(report.durationMilliseconds))\">\n"
        for (index, name) in (order.isEmpty ? ["contract"] : order).enumerated() {
            xml += suite(name, suites[name] ?? [], output: index == 0 ? output : "")
        }
        return xml + "</testsuites>\n"
    }

    private var cases: [Case] {
        var byCheck = Dictionary(grouping: report.findings.filter { $0.checkName != nil }) { $0.checkName ?? "" }
        var cases = report.checks.map { check -> Case in
            var test = Case(suite: check.scenario, name: check.name, seconds: check.durationMilliseconds / 1_000)
            test.failures = byCheck.removeValue(forKey: check.fullName)?.filter { $0.severity == .violation } ?? []
            switch check.outcome {
            case .passed: break
            case .failed: test.hasFailed = true
            case .skipped(let reason): test.skipReason = reason
            }
            return test
        }
        let contractViolations = report.findings.filter { $0.checkName.map { byCheck[$0] != nil } ?? true }
            .filter { $0.severity == .violation }
        cases += contractViolations.flatMap(casesByOperation)
        if report.checks.isEmpty || report.kind == .tests { cases += otherOperations }
        if let omitted = ReportWords(report).omitted, report.omitted[.violation, default: 0] > 0 {
            cases.append(Case(suite: "contract", name: omitted, seconds: 0, hasFailed: true))
        }
        if let reason = ReportWords(report).lowCoverage {
            let name = ReportWords(report).coverage
            cases.append(Case(suite: "contract", name: name, seconds: 0, hasFailed: true, failureReason: reason))
        }
        if let reason = report.incompleteness {
            cases.append(
                Case(suite: "contract", name: "the run is complete", seconds: 0, hasFailed: true, failureReason: reason)
            )
        }
        if report.isInterrupted {
            cases.append(Case(suite: "contract", name: "the run was interrupted", seconds: 0, hasFailed: true))
        }
        return cases
    }

    /// GitLab keeps only the first case of a name. Cases that share one get their cause, and if need be a number.
    private static func distinctlyNamed(_ cases: [Case]) -> [Case] {
        let namesakes = Dictionary(grouping: cases) { [$0.suite, $0.name] }
        var counts: [[String]: Int] = [:]
        return cases.map { test in
            var test = test
            if namesakes[[test.suite, test.name], default: []].count > 1, let finding = test.failures.first {
                test.name += ": \(PlainText.oneLine(finding.cause.id))"
            }
            let number = counts[[test.suite, test.name], default: 0] + 1
            counts[[test.suite, test.name]] = number
            if number > 1 { test.name += " #\(number)" }
            return test
        }
    }

    /// Returns one failed case for each operation in which the cause occurred.
    private func casesByOperation(_ finding: Finding) -> [Case] {
        let groups = Dictionary(grouping: finding.occurrences, by: \.operationID)
        var seen: Set<String?> = []
        return finding.occurrences.filter { seen.insert($0.operationID).inserted }.map { first in
            let isExample = first.operationID == finding.operationID
            let title =
                isExample
                ? FindingText(finding).title
                : [first.operationID, first.exchange].compactMap(\.self).joined(separator: ": ")
            return Case(
                suite: "contract", name: title + (first.source.map { " (\($0))" } ?? ""),
                seconds: isExample ? (finding.exchange?.durationMilliseconds ?? 0) / 1_000 : 0, failures: [finding],
                hasFailed: true, occurrences: groups[first.operationID])
        }
    }

    /// The operations that were called and have no case yet. One whose contract violation was not kept fails too.
    private var otherOperations: [Case] {
        let listed = Set(report.findings.filter { $0.severity == .violation }.flatMap(\.operationIDs))
        return report.coverage.rows.filter { !$0.seen.isEmpty && !listed.contains($0.operationID) }.map {
            Case(
                suite: "contract", name: "\($0.operationID): \($0.method) \($0.path)", seconds: 0,
                hasFailed: report.failedOperations.contains($0.operationID))
        }
    }

    /// The `system-out` element, with the summary, the coverage and the warnings.
    private var output: String {
        let words = ReportWords(report)
        var lines = [words.summary, words.coverage] + words.remarks
        for finding in report.findings where finding.severity == .warning {
            lines += finding.occurrences.map { "warning (\(PlainText.oneLine(finding.cause.id))): \($0.line)" }
            if let advice = finding.summary?.advice { lines.append("to do: \(PlainText.oneLine(advice))") }
        }
        return "    <system-out>\(MarkupText.escaped(lines.joined(separator: "\n")))</system-out>\n"
    }

    private func suite(_ name: String, _ cases: [Case], output: String) -> String {
        let seconds = cases.reduce(0) { $0 + $1.seconds }
        var xml = "  <testsuite name=\"\(MarkupText.attribute(name))\" \(Self.counts(cases))"
        xml += " skipped=\"\(cases.count { $0.skipReason != nil })\""
        xml += " time=\"\(Self.seconds(seconds * 1_000))\">\n"
        for test in cases { xml += self.test(test) }
        return xml + output + "  </testsuite>\n"
    }

    private func test(_ test: Case) -> String {
        var xml = "    <testcase classname=\"contract.\(MarkupText.attribute(test.suite))\""
        xml += " name=\"\(MarkupText.attribute(test.name))\" time=\"\(Self.seconds(test.seconds * 1_000))\""
        if let reason = test.skipReason {
            return xml + "><skipped message=\"\(MarkupText.attribute(reason))\"/></testcase>\n"
        }
        guard test.hasFailed else { return xml + "/>\n" }
        xml += ">\n"
        if test.failures.isEmpty {
            xml += "      <failure message=\"\(MarkupText.attribute(test.failureReason ?? test.name))\"/>\n"
        }
        // The format allows one failure per case, so all the findings go into one element.
        if let first = test.failures.first {
            let message = FindingText(first, in: report.coverage).sentence
            let body = test.failures.map { self.body($0, test.occurrences ?? $0.occurrences) }.joined(separator: "\n\n")
            xml += "      <failure message=\"\(MarkupText.attribute(message))\" type=\"contract\">"
            xml += "\(MarkupText.escaped(body))</failure>\n"
        }
        return xml + "    </testcase>\n"
    }

    private func body(_ finding: Finding, _ occurrences: [Finding.Occurrence]) -> String {
        let text = FindingText(finding, in: report.coverage)
        let head = [text.sentence, text.extent, text.advice.map { "to do: \($0)" }, text.title].compactMap(\.self)
        let example = text.faults + [text.curl, text.response].compactMap(\.self)
        let all = finding.count > 1 ? ["", "occurrences:"] + occurrences.map(\.line) : []
        return (head + example + all).joined(separator: "\n")
    }

    private static func counts(_ cases: [Case]) -> String {
        let failed = cases.count { $0.hasFailed && $0.skipReason == nil }
        return "tests=\"\(cases.count)\" failures=\"\(failed)\" errors=\"0\""
    }

    private static func seconds(_ milliseconds: Double) -> String {
        let whole = Int(max(0, min(milliseconds, 1e12)).rounded())
        let rest = String(whole % 1_000)
        return "\(whole / 1_000).\(String(repeating: "0", count: 3 - rest.count))\(rest)"
    }
}
