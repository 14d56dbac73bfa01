import CivilTime

/// Decides what the runs of one variant mean, or which run is needed to decide.
package struct Trial {
    /// Either `next` or `result` is set.
    package struct Step: Codable, Sendable {
        /// The ID of the variant to run next; empty for a plain run.
        package var next: String?
        package var result: VariantResult?
        /// Further results: a test can fail under several quirks.
        package var others: [VariantResult]?
    }

    /// Interrupts the judgement until the front end has made this run.
    struct MissingRun: Error { let id: String }

    /// How often a race is tried before it counts as passed, and again to see a failure repeat.
    private static let raceTries = 3

    let variant: Variant
    let passingRun: TestRun
    let passing: Trace
    let runs: [TestRun]
    let catalogue: FaultCatalogue

    /// - Parameter runs: Those that earlier steps of this trial asked for.
    package init(_ variant: Variant, passing: TestRun, runs: [TestRun], _ catalogue: FaultCatalogue) {
        self.variant = variant
        passingRun = passing
        self.passing = passing.trace
        self.runs = runs
        self.catalogue = catalogue
    }

    package var step: Step {
        do {
            let results = try results()
            return Step(result: results.first, others: results.count > 1 ? Array(results.dropFirst()) : nil)
        } catch {
            return Step(next: error.id)
        }
    }

    /// The run of that variant with this index; nil is the plain test.
    func run(_ variant: Variant?, _ index: Int = 0) throws(MissingRun) -> TestRun {
        let id = variant?.id ?? ""
        guard let run = runs.filter({ $0.variant == id }).dropFirst(index).first else { throw MissingRun(id: id) }
        return run
    }

    private func results() throws(MissingRun) -> [VariantResult] {
        var first = try run(variant), index = 0
        // A front end that watches the test's steps also makes threads take turns, so luck matters less.
        let tries = variant == .test(.webhookOverlap) ? Self.raceTries - (passingRun.steps == nil ? 0 : 1) : 1
        while !first.hasFailed, first.trace.isApplied, index + 1 < tries {
            index += 1
            first = try run(variant, index)
        }
        guard first.hasFailed else { return [try passedResult(first)] }
        if case .realServer(nil, _) = variant { return try quirkResults() }
        if case .start(let event, let start) = variant { return [try dateResult(first, event, start)] }
        return [try confirmed(first, at: index)]
    }

    private func passedResult(_ run: TestRun) throws(MissingRun) -> VariantResult {
        let trace = run.trace
        guard trace.isApplied else { return result(Verdict(.notReached), run) }
        if variant.fault == "reset", trace.jobCount > passing.jobCount {
            return result(Verdict(.unnoticed, "the test passed, but an extra job was left behind"), run)
        }
        if let outage = outage(after: trace),
            let found = try Trial(outage, passing: passingRun, runs: runs, catalogue).results().first,
            found.outcome != .passed
        {
            return found
        }
        return result(frozenOffsetVerdict(trace) ?? Verdict(.passed), run)
    }

    /// A retry hides what the application does when it gives up. A task is polled anyway, and for long.
    private func outage(after trace: Trace) -> Variant? {
        guard case .request(Variant.transient503, let operation, let number) = variant,
            operation != OperationID.readTask
        else { return nil }
        let counts = [trace, passing].map { $0.applicationCalls.count { $0.operation == operation } }
        return counts[0] > counts[1] ? .request(event: Variant.outage, operation: operation, number: number) : nil
    }

    /// The world shows this mistake even if no assertion does.
    private func frozenOffsetVerdict(_ trace: Trace) -> Verdict? {
        guard case .start(let event, _) = variant, event.zone != nil, let specs = trace.specAnHourApart(from: passing)
        else { return nil }
        return Verdict(
            .unnoticed, "the UTC spec is \"\(specs.own)\" in this season and \"\(specs.other)\" in the other")
    }

    /// A failure has to repeat, and a finding needs a plain run that passes.
    private func confirmed(_ first: TestRun, at index: Int) throws(MissingRun) -> VariantResult {
        // It failed before anything was different.
        guard first.trace.isApplied else { return result(Verdict(.flaky), first) }
        let early = try verdict(of: first)
        // A front end that can watch the test's steps does so in a repeated run.
        let lacksSteps = passingRun.steps != nil && first.steps == nil && first.failure?.kind == .test
        let isListed = early.outcome == .finding || early.outcome == .risk && first.failure?.kind != .timeout
        guard isListed || lacksSteps && early.outcome == .notRetried else { return result(early, first) }
        // The pause before a retry is measured, so a busy machine can hide that it is missing.
        if early.outcome == .risk, first.failure == nil { return result(early, first) }
        // Webhooks of one instant are sent at once, so any variant that leaves a second job can start a race.
        let mayRace = variant.isRace || Set(first.trace.runs).count < first.trace.runs.count
        var again = try run(variant, index + 1)
        for extra in 2...Self.raceTries + 1 where mayRace && !again.hasFailed {
            again = try run(variant, index + extra)
        }
        guard again.hasFailed else {
            guard mayRace, try !run(nil).hasFailed else { return result(Verdict(.flaky), first) }
            return result(.risk("it failed in only one of several reruns"), first)
        }
        let final = try verdict(of: again)
        if final.outcome == .finding, try run(nil).hasFailed { return result(Verdict(.flaky), again) }
        return result(final, again)
    }

    private func verdict(of run: TestRun) throws(MissingRun) -> Verdict {
        let trace = run.trace
        guard let failure = run.failure else {
            return Verdict(variant == .test(.wrongSecret) ? .finding : .risk, trace.violation)
        }
        switch variant {
        case .request(Variant.webhookEarly, _, _): return earlyVerdict(run, failure)
        case .request: return RequestEvidence(variant, run, failure, passing: passingRun)?.verdict ?? Verdict(.flaky)
        case .test(.webhookTwice), .test(.webhookOverlap): return duplicateVerdict(run, failure)
        case .test(.wrongSecret):
            return trace.violation.map { Verdict(.finding, $0) }
                ?? .risk("the handler rejected the webhook, but the test noticed it")
        case .test(.deliveryFails): return try failedDeliveryVerdict(trace)
        case .test(.otherJobs):
            guard try self.run(.test(.oneOtherJob)).failure == nil else {
                return .risk(trace.violation ?? "the test fails with one such job too, so paging is not the cause")
            }
            if failure.kind == .timeout { return .timeout(trace, passing: passing) }
            return trace.calls.last?.effect == .readsRequests ? Verdict(.countsRequests) : .finding
        case .work, .test(.oneOtherJob), .realServer, .start: return failure.kind == .timeout ? .slow : .risk(nil)
        }
    }

    private func dateResult(
        _ first: TestRun, _ event: CalendarEvent, _ start: Instant
    ) throws(MissingRun) -> VariantResult {
        guard let failure = first.failure else { return result(Verdict(.passed), first) }
        let length = Instant(milliseconds: passing.stops.max() ?? passing.start) - Instant(milliseconds: passing.start)
        let zones = Set(passing.jobs.map(\.timezone)).compactMap { Zone(identifier: $0) }
        var dates = DateEvidence(event: event, trace: first.trace, failure: failure, passing: passing)
        for date in event.neutralDates(around: start, length: length, zones: zones) {
            guard dates.isTied(adding: try run(.start(.neutral, date))) else { continue }
            return result(frozenOffsetVerdict(first.trace) ?? Verdict(.tiedToDates), first)
        }
        guard try run(variant, 1).hasFailed, try !run(nil).hasFailed else { return result(Verdict(.flaky), first) }
        return result(.finding, first, comparedWith: dates.passingNeutral)
    }

    /// - Parameter found: The variant to name, if it is not the planned one.
    func result(
        _ verdict: Verdict, _ run: TestRun, as found: Variant? = nil, comparedWith reference: Trace? = nil
    ) -> VariantResult {
        let variant = found ?? variant, trace = run.trace
        let call = trace.calls.first(where: \.isFaulted)
        var result = VariantResult(variant: variant.id, cause: variant.cause, outcome: verdict.outcome)
        guard [.finding, .risk, .notRetried, .unnoticed].contains(verdict.outcome) else { return result }
        result.event = variant.words(route: call?.route, catalogue)
        result.reason = verdict.reason
        result.remedy = variant.remedy(route: call?.route, catalogue)
        let caller = call?.caller ?? callMeetingQuirk(of: variant)?.caller
        result.caller = caller == "application" ? nil : caller
        result.failure = run.failure
        result.differences = WorldComparison(trace, passing: passing, neutral: reference, variant).differences
        return result
    }
}
