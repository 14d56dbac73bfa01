import CivilTime

/// The result of a whole sweep, for the terminal and for the shared reports.
package struct SweepSummary: Encodable, Sendable {
    /// One cause in one test that fails the run, unless it is accepted.
    package struct Finding: Encodable, Sendable {
        package let cause: String
        package let test: String
        package let message: String
        package let advice: String
        package let isAccepted: Bool
        /// The finding's fields, laid out as on the terminal.
        let details: String
    }

    /// One variant of one test, or a test that was not swept.
    package struct Row: Encodable, Sendable {
        package let test: String
        package let variant: String
        /// `finding`, `risk`, `accepted`, `passed`, `reported`, `skipped` or `not swept`.
        package let outcome: String
        package let text: String
        package let command: String?
        /// The name of the rule that gave the outcome.
        package var rule: String?
    }

    typealias Entry = (test: String, result: VariantResult)

    package private(set) var findings: [Finding] = []
    package private(set) var rows: [Row] = []
    /// This is set, and fails the sweep, if tests used the mock and yet no variant could be tried.
    package private(set) var problem: String?
    /// The text for the terminal. It contains no durations, so the same sweep prints the same lines.
    package private(set) var lines: [String] = []
    /// The last sentence of that text.
    package private(set) var conclusion = ""

    /// - Parameters:
    ///   - style: How the front end prints.
    ///   - all: Risks count as findings.
    package init(_ tests: [SweptTest], style: SummaryStyle, all: Bool, _ catalogue: FaultCatalogue) {
        var open: [Entry] = []
        var risks: [Entry] = []
        var accepted: [Entry] = []
        var tried: [Entry] = []
        var notSwept: [String: [String]] = [:]
        let tests = tests.sorted { $0.name < $1.name }
        let unwrapped = SummaryText(SummaryStyle(acceptOption: style.acceptOption))
        for test in tests {
            if let obstacle = test.obstacle {
                notSwept[obstacle, default: []].append(test.name)
                rows.append(Row(test: test.name, variant: "", outcome: "not swept", text: obstacle, command: nil))
            }
            guard !test.isUnsteady else { continue }
            tried += test.results.map { (test.name, $0) }
            rows += test.results.map { Self.row($0, of: test) }
            for result in Self.listed(of: test, catalogue) {
                let fails = result.outcome == .finding || all && result.isReproducible
                if test.accepts(result) {
                    accepted.append((test.name, result))
                } else if fails {
                    open.append((test.name, result))
                } else {
                    risks.append((test.name, result))
                }
                guard fails else { continue }
                findings.append(
                    Finding(
                        cause: result.cause, test: test.name, message: result.sentence, advice: result.advice,
                        isAccepted: test.accepts(result), details: unwrapped.details((test.name, result))))
            }
        }
        var text = SummaryText(style)
        let findingCount = text.addFindings(open)
        let riskCount = text.addRisks(risks)
        text.addList("Accepted findings:", accepted)
        text.addReported(tried.filter { $0.result.outcome == .reported })
        text.addCoverage(HandlerCoverage(merging: tests.compactMap(\.coverage)))
        text.addSkipped(of: tests.filter { !$0.isUnsteady })
        text.addNotSwept(notSwept)
        text.addFailedSelfChecks(tests.flatMap(\.failedSelfChecks))
        let swept = tests.count { $0.obstacle == nil }
        if swept == 0, tests.contains(where: { $0.usesMock == true }) {
            problem = "no variant could be tried, although the tests use the mock; \"Not swept\" says what to change"
        }
        let reruns = tests.reduce(0) { $0 &+ ($1.reruns ?? 0) }
        let verdict = findingCount == 0 ? "no findings" : counted(findingCount, "finding")
        let figures =
            "\(verdict) in \(counted(tried.count, "variant")) of \(counted(swept, "test"))"
            + (riskCount > 0 ? ", \(counted(riskCount, "risk"))" : "") + " (\(counted(reruns, "rerun")))"
        for note in style.notes { text.add(note) }
        conclusion = "Sweep: " + (problem.map { "failed: \($0)" } ?? figures)
        text.add(conclusion)
        lines = text.lines
    }

    private static func row(_ result: VariantResult, of test: SweptTest) -> Row {
        let isListed = result.isReproducible || result.outcome == .unnoticed
        let outcome = isListed && test.accepts(result) ? "accepted" : result.outcome.word
        let remedy = result.isReproducible ? result.remedy.map { "\nRemedy: \($0)" } : nil
        return Row(
            test: test.name, variant: result.variant, outcome: outcome,
            text: result.skipReason ?? result.sentence + (remedy ?? ""), command: result.command,
            rule: result.rule)
    }

    /// Returns the first finding or risk of each cause and line, without those that only repeat another finding.
    private static func listed(of test: SweptTest, _ catalogue: FaultCatalogue) -> [VariantResult] {
        let found = test.results.filter { $0.outcome == .finding }
        var seen: Set<[String?]> = []
        return (found + test.results.filter { $0.outcome == .risk || $0.outcome == .unnoticed }).filter { result in
            // One crash of a handler can follow from several events.
            let line = result.cause == Variant.handlerCrashes ? result.failure?.location : result.caller
            return !found.contains { repeats(result, $0, catalogue) } && seen.insert([result.cause, line]).inserted
        }
    }

    private static func repeats(_ result: VariantResult, _ finding: VariantResult, _ catalogue: FaultCatalogue) -> Bool
    {
        switch try? Variant(id: result.variant, catalogue) {
        case .start(let event, let start)?:
            // Another date variant that starts near the end of a month can trigger the same bug as `month-end`.
            return event != .monthEnd && finding.cause == CalendarEvent.monthEnd.cause
                && !(2...28).contains(Zone.utc.civil(at: start).date.day)
                && result.failure?.location == finding.failure?.location
        case .test(.webhookOverlap)?: return finding.cause == Variant.test(.webhookTwice).cause
        case .request(Variant.taskFailsLate, _, _)?:
            return [Variant.taskFails, Variant.taskUnfinished].contains { finding.cause.hasPrefix("\($0):") }
        default: return false
        }
    }
}

/// The shared reports show a finding in two lines: `sentence` says what happened, and `advice` what to do.
extension VariantResult {
    fileprivate var sentence: String {
        let message = failure?.message.split(separator: "\n").joined(separator: " ")
        let parts: [String?] = [event, failure?.location, message ?? reason]
        let notes = (message == nil ? [] : [reason].compactMap(\.self)) + (differences ?? [])
        let text: String = parts.compactMap { $0 }.joined(separator: ": ")
        return notes.isEmpty ? text : "\(text) (\(notes.joined(separator: "; ")))"
    }

    fileprivate var advice: String { "\(remedy ?? "") Reproduce: \(command ?? variant)" }
}

extension VariantResult.Outcome {
    /// The outcome as the reports name it.
    var word: String {
        switch self {
        case .finding: "finding"
        case .risk, .unnoticed: "risk"
        case .passed: "passed"
        case .reported: "reported"
        case .flaky: "not swept"
        case .tiedToDates, .tiedToTiming, .countsRequests, .notReached, .withheld: "skipped"
        }
    }

}

extension VariantResult {
    var skipReason: String? {
        switch outcome {
        case .tiedToTiming where rule == Rule.dependencyCallRepeated.name:
            "the handler repeated a failed call, and the test noticed; check that the retry repeats no other work"
        case .tiedToDates: "the test is tied to its dates (compared with neutral dates)"
        case .tiedToTiming: "the test depends on when a webhook arrives, which the event changes"
        case .countsRequests: "the test asserts on the request log, which a retry changes"
        case .withheld: "a webhook was withheld, because the passing run did not call its host; use deliver_to"
        case .notReached: "the event did not occur in the rerun"
        case .passed, .finding, .risk, .reported, .flaky, .unnoticed: nil
        }
    }
}
