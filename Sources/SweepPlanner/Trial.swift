import CivilTime

/// Asks for the runs that the rules need in order to judge one variant, and checks that a failure repeats.
package struct Trial {
    /// Either `next` or `result` is set.
    package struct Step: Codable, Sendable {
        /// The ID of the variant to run next; empty for a plain run.
        package var next: String?
        /// Whether that run is judged by what the application returns to the test.
        var watchesSteps: Bool?
        package var result: VariantResult?
        /// Further results: other quirks under which the test fails, or a handler that crashed.
        package var others: [VariantResult]?
    }

    /// Interrupts the judgement until the front end has made this run. Nil is the plain test.
    struct MissingRun: Error { let variant: Variant? }

    /// How often a race is tried before it counts as passed, and again to see a failure repeat.
    private static let raceTries = 3

    private let planned: Variant
    private let runs: [TestRun]
    let passingRun: TestRun
    let passing: Trace
    let earlier: [VariantResult]
    let skipped: Causes
    let catalogue: FaultCatalogue

    /// - Parameters:
    ///   - runs: Those that earlier steps of this trial asked for.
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
            return Step(next: error.variant?.id ?? "", watchesSteps: error.variant?.requestEvent != nil)
        }
    }

    /// The run of that variant with this index. A busy machine can cause one timeout, so it counts only if it repeats.
    func run(_ variant: Variant?, _ index: Int = 0) throws(MissingRun) -> TestRun {
        var made = runs.filter { $0.variant == variant?.id ?? "" }
        if made.count(where: \.hasTimedOut) == 1 { made.removeAll(where: \.hasTimedOut) }
        guard index < made.count else { throw MissingRun(variant: variant) }
        return made[index]
    }

    private func results() throws(MissingRun) -> [VariantResult] {
        if let verdict = verdictWithoutRun { return [VariantResult(planned, verdict)] }
        if case .realServer(nil, _) = planned { return try quirkResults() }
        let results = try results(of: planned)
        // A retry hides what the application does when it gives up.
        guard results[0].outcome == .passed, results[0].wasRetried == true, let outage = planned.outage,
            !skipped.contains(outage)
        else { return results }
        let worse = try self.results(of: outage).filter { $0.outcome != .passed }
        return worse.isEmpty ? results : worse + results.dropFirst()
    }

    /// What the test's earlier variants have settled already.
    private var verdictWithoutRun: Verdict? {
        switch planned {
        case .start(let event, let start): return isWorthRunning(on: start, event) ? nil : .namesItsDates
        case .request(Variant.retryAfter, let operation, let number):
            let plain = Variant.request(event: Variant.transient503, operation: operation, number: number)
            return earlier.contains { $0.variant == plain.id && $0.wasRetried == false } ? .neverRetries : nil
        default: return nil
        }
    }

    /// The result for the test, and one for its handler if that lost a run.
    func results(of variant: Variant) throws(MissingRun) -> [VariantResult] {
        // Where threads take turns, luck matters less.
        let tries = variant != .test(.webhookOverlap) ? 1 : passingRun.steps == nil ? Self.raceTries : 2
        var index = 0
        while index + 1 < tries, try !run(variant, index).hasFailed, try run(variant, index).trace.isApplied {
            index += 1
        }
        let (verdict, shown) = try confirmedVerdict(of: variant, at: index)
        let result = self.result(variant, verdict, shown)
        guard ![.finding, .flaky, .notReached].contains(verdict.outcome), let crash = try handlerResult(of: variant)
        else { return [result] }
        return [result, crash]
    }

    /// A failure has to repeat, and a finding needs a plain run that passes.
    private func confirmedVerdict(of variant: Variant, at index: Int) throws(MissingRun) -> (Verdict, TestRun) {
        let first = try run(variant, index), verdict = try self.verdict(of: variant, first)
        let lacksSteps = verdict.outcome == .reported && passingRun.steps != nil && first.steps == nil
        // The plugin of 0.1.0 watches a test's steps only in a repeated run.
        guard verdict.needsRepeat || lacksSteps && variant.requestEvent != nil else { return (verdict, first) }
        // Webhooks of one instant are sent at once, so any variant that leaves a second job can start a race.
        let mayRace = variant.isRace || Set(first.trace.runs).count < first.trace.runs.count
        for repetition in 1...(mayRace ? Self.raceTries + 1 : 1) {
            let again = try run(variant, index + repetition)
            guard again.hasFailed else { continue }
            let final = try self.verdict(of: variant, again)
            if final.outcome == .finding, try run(nil).hasFailed { return (.flaky, again) }
            return (final, again)
        }
        guard mayRace, try !run(nil).hasFailed else { return (.flaky, first) }
        return (.failedOnce, first)
    }

    private func verdict(of variant: Variant, _ run: TestRun) throws(MissingRun) -> Verdict {
        let facts = Facts(variant, run, passing: passingRun, catalogue)
        let verdict = try Rule.precedence.verdict(on: facts) { () throws(MissingRun) in try control(of: variant, run) }
        return verdict ?? .risk()
    }

    private func control(of variant: Variant, _ failed: TestRun) throws(MissingRun) -> Facts.Control {
        if case .start(let event, let start) = variant { return try dateControl(failed, event, start) }
        // Without calls of its own, the test cannot be spared anything.
        if case .realServer = variant, passing.testCalls.isEmpty { return .fails }
        return try run(variant.control).failure == nil ? .passes : .fails
    }

    private func handlerResult(of variant: Variant) throws(MissingRun) -> VariantResult? {
        let check = Variant.checkingHandler(variant), first = try run(variant)
        guard let lost = first.trace.lostRuns.first, !skipped.contains(check) else { return nil }
        let facts = Facts(variant, first, passing: passingRun, catalogue)
        let found = try Rule.handlerPrecedence.verdict(on: facts) { () throws(MissingRun) in
            try losesRunOnNeutralDate(near: variant) ? .fails : .passes
        }
        guard var verdict = found, verdict.outcome == .finding || verdict.outcome == .risk else { return nil }
        if verdict.needsRepeat {
            if try run(nil).trace.hasRaisingHandler { return nil }
            if try run(variant, 1).trace.lostRuns.first?.ending != lost.ending { verdict = .failedOnce }
        }
        var result = self.result(check, verdict, first)
        result.failure = lost.failure.withoutSecrets
        return result
    }

    func result(_ variant: Variant, _ verdict: Verdict, _ run: TestRun) -> VariantResult {
        let trace = run.trace, call = trace.calls.first(where: \.isFaulted)
        var result = VariantResult(variant, verdict)
        result.run = runs.lastIndex { $0.variant == run.variant && $0.hasFailed == run.hasFailed }
        result.wasRetried = call.map { trace.repeats($0, unlike: passing) }
        result.failsFrom = firstFailingDate(of: variant, verdict, among: runs)
        guard [.finding, .risk, .reported, .unnoticed].contains(verdict.outcome) else { return result }
        result.event = variant.words(route: call?.route, catalogue)
        result.reason = verdict.reason
        result.remedy = variant.remedy(route: call?.route, catalogue)
        let caller = call?.caller ?? trace.failedDependency?.call.caller ?? callMeetingQuirk(of: variant)?.caller
        result.caller = caller == "application" ? nil : caller
        result.failure = run.failure?.withoutSecrets
        let neutral = runs.first { $0.isOnNeutralDate && !$0.hasFailed }?.trace
        result.differences = WorldComparison(trace, passing: passing, neutral: neutral, variant).differences
        return result
    }
}
