import CivilTime

/// Asks for the runs that the rules need in order to judge one variant, and checks that a failure repeats.
///
/// A front end, which is the pytest plugin or the `sweep` command, makes those runs.
package struct Trial {
    /// Tells the front end either which run to make (`next`) or how the trial has ended (`result`).
    package struct Step: Codable, Sendable {
        /// The ID of the variant to run next; empty for a plain run.
        package var next: String?
        /// Whether that run is judged by what the application returns to the test.
        var watchesSteps: Bool?
        package var result: VariantResult?
        /// Further results: other quirks under which the test fails, or a handler that crashed.
        package var others: [VariantResult]?
    }

    /// Interrupts the judgement until the front end has made this run. A nil variant asks for a plain run.
    struct MissingRun: Error { let variant: Variant? }

    /// The number of attempts to provoke a race before it counts as passed. Confirming a failure gets as many again.
    private static let raceTries = 3

    private let planned: Variant
    let runs: [TestRun]
    let passingRun: TestRun
    let passing: Trace
    let earlier: [VariantResult]
    let skipped: Causes
    let catalogue: FaultCatalogue

    /// - Parameters:
    ///   - runs: The runs that earlier steps of this trial asked for.
    ///   - earlier: The results of the test's earlier variants.
    package init(
        _ variant: Variant, passing: TestRun, runs: [TestRun], earlier: [VariantResult] = [],
        skipping skipped: Causes = Causes(), _ catalogue: FaultCatalogue
    ) {
        planned = variant
        passingRun = passing
        self.passing = passing.trace
        self.runs = runs
        self.earlier = earlier
        self.skipped = skipped
        self.catalogue = catalogue
    }

    package var step: Step {
        do {
            let results = try results()
            return Step(result: results.first, others: results.count > 1 ? Array(results.dropFirst()) : nil)
        } catch {
            return Step(next: error.variant?.id ?? "", watchesSteps: error.variant?.needsSteps == true)
        }
    }

    /// Returns one of the variant's runs, or asks for it. A single timeout is ignored, as a busy machine can cause one.
    func run(_ variant: Variant?, _ index: Int = 0) throws(MissingRun) -> TestRun {
        var made = runs.filter { $0.variant == variant?.id ?? "" }
        if made.count(where: \.hasTimedOut) == 1 { made.removeAll(where: \.hasTimedOut) }
        guard index < made.count else { throw MissingRun(variant: variant) }
        return made[index]
    }

    private func results() throws(MissingRun) -> [VariantResult] {
        if let rule = ruleWithoutRun { return [VariantResult(planned, rule.verdict)] }
        if case .realServer(nil, _) = planned { return try quirkResults() }
        let results = try results(of: planned)
        // The application has survived one 503 by retrying, so an outage has to show what it does when it gives up.
        guard results[0].outcome == .passed, results[0].wasRetried == true, let outage = planned.outage,
            !skipped.contains(outage)
        else { return results }
        let worse = try self.results(of: outage).filter { $0.outcome != .passed }
        return worse.isEmpty ? results : worse + results.dropFirst()
    }

    /// The rule that makes a rerun unnecessary, given the results of the test's earlier variants.
    private var ruleWithoutRun: TrialRule? {
        switch planned {
        case .start(let event, let start): return isWorthRunning(on: start, event) ? nil : .namesItsDates
        case .request(Variant.retryAfter, let operation, let number):
            let plain = Variant.request(event: Variant.transient503, operation: operation, number: number)
            return earlier.contains { $0.variant == plain.id && $0.wasRetried == false } ? .neverRetries : nil
        default: return nil
        }
    }

    /// Returns the result for the test, and a second result if its handler failed every attempt of a run.
    func results(of variant: Variant) throws(MissingRun) -> [VariantResult] {
        // The pytest plugin makes threads take turns, so a race needs fewer tries there.
        let overlapTries = passingRun.steps == nil ? Self.raceTries : 2
        let tries = variant == .test(.webhookOverlap) ? overlapTries : 1
        var index = 0
        while index + 1 < tries, try !run(variant, index).hasFailed, try run(variant, index).trace.isApplied {
            index += 1
        }
        let (verdict, evidence) = try confirmedVerdict(of: variant, at: index)
        let result = self.result(variant, verdict, evidence)
        guard ![.finding, .flaky, .notReached].contains(verdict.outcome), let crash = try handlerResult(of: variant)
        else { return [result] }
        return [result, crash]
    }

    /// Returns the verdict and the run that shows it. To rule out a flaky test, most failures have to occur a second
    /// time, and a finding also needs a passing run without any variant.
    private func confirmedVerdict(of variant: Variant, at index: Int) throws(MissingRun) -> (Verdict, TestRun) {
        let first = try run(variant, index)
        let verdict = try self.verdict(of: variant, first)
        guard verdict.needsRepeat else { return (verdict, first) }
        // Webhooks of one instant are sent at once, so any variant that leaves a second job can start a race.
        let mayRace = variant.isRace || Set(first.trace.runs).count < first.trace.runs.count
        for repetition in 1...(mayRace ? Self.raceTries + 1 : 1) {
            let again = try run(variant, index + repetition)
            guard again.hasFailed else { continue }
            let final = try self.verdict(of: variant, again)
            if final.outcome == .finding, try run(nil).hasFailed { return (TrialRule.flaky.verdict, again) }
            return (final, again)
        }
        guard mayRace, try !run(nil).hasFailed else { return (TrialRule.flaky.verdict, first) }
        return (TrialRule.failedOnce.verdict, first)
    }

    private func verdict(of variant: Variant, _ run: TestRun) throws(MissingRun) -> Verdict {
        let facts = Facts(variant, run, passing: passingRun, catalogue)
        let verdict = try Rule.precedence.verdict(on: facts) { () throws(MissingRun) in try control(of: variant, run) }
        return verdict ?? .risk()
    }

    private func control(of variant: Variant, _ failed: TestRun) throws(MissingRun) -> Facts.Control {
        if case .start(let event, let start) = variant { return try dateControl(failed, event, start) }
        // The control run turns the quirk off for the test's own calls. Without such calls it would change nothing.
        if case .realServer = variant, passing.testCalls.isEmpty { return .fails }
        return try run(variant.control).failure == nil ? .passes : .fails
    }

    private func handlerResult(of variant: Variant) throws(MissingRun) -> VariantResult? {
        let check = Variant.checkingHandler(variant)
        let first = try run(variant)
        guard let lost = first.trace.lostRuns.first, !skipped.contains(check) else { return nil }
        let facts = Facts(variant, first, passing: passingRun, catalogue)
        let found = try Rule.handlerPrecedence.verdict(on: facts) { () throws(MissingRun) in
            try losesRunOnNeutralDate(near: variant) ? .fails : .passes
        }
        guard var verdict = found, verdict.outcome == .finding || verdict.outcome == .risk else { return nil }
        if verdict.needsRepeat {
            if try run(nil).trace.hasRaisingHandler { return nil }
            if try run(variant, 1).trace.lostRuns.first?.ending != lost.ending {
                verdict = TrialRule.failedOnce.verdict
            }
        }
        return result(check, verdict, first)
    }
}
