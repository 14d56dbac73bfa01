import CivilTime

/// Decides what the runs of one variant mean, or which run is needed to decide.
package struct Trial {
    /// Exactly one of the two fields is set.
    package struct Step: Codable, Sendable {
        /// The ID of the variant to run next; empty for a plain run.
        package var next: String?
        package var result: VariantResult?
    }

    let variant: Variant
    let passing: Trace
    let runs: [TestRun]
    let catalogue: FaultCatalogue

    /// - Parameter runs: Those that earlier steps of this trial asked for.
    package init(_ variant: Variant, passing: TestRun, runs: [TestRun], _ catalogue: FaultCatalogue) {
        self.variant = variant
        self.passing = passing.trace
        self.runs = runs
        self.catalogue = catalogue
    }

    package var step: Step {
        let tries = runs.filter { $0.variant == variant.id }
        guard let run = tries.first else { return Step(next: variant.id) }
        let trace = run.trace
        guard let failure = run.failure else {
            guard trace.isApplied else { return end(.notReached, run) }
            return end(variant.fault == "reset" && trace.jobCount > passing.jobCount ? .unnoticed : .passed, run)
        }
        var reference = passing
        switch variant {
        case .start(let event, let start):
            let length =
                Instant(milliseconds: passing.stops.max() ?? passing.start) - Instant(milliseconds: passing.start)
            var dates = DateEvidence(event: event, trace: trace, failure: failure, passing: passing)
            for date in event.neutralDates(around: start, length: length) {
                let id = Variant.start(.neutral, date).id
                guard let neutral = runs.first(where: { $0.variant == id }) else { return Step(next: id) }
                if dates.isTied(adding: neutral) { return end(.tiedToDates, run) }
            }
            reference = dates.passingNeutral ?? passing
        case .request, .work, .webhookTwice:
            // It failed before anything was different.
            guard trace.isApplied else { return end(.flaky, run) }
            if let excuse = RequestEvidence(variant, trace, failure, passing: passing)?.excuse {
                return end(excuse, run)
            }
        }
        guard tries.count > 1 else { return Step(next: variant.id) }
        guard tries[1].failure != nil else { return end(.flaky, run) }
        guard let plain = runs.first(where: \.variant.isEmpty) else { return Step(next: "") }
        return end(plain.failure == nil ? .finding : .flaky, run, comparedWith: reference)
    }

    private func end(_ outcome: VariantResult.Outcome, _ run: TestRun, comparedWith reference: Trace? = nil) -> Step {
        let trace = run.trace
        let call = trace.calls.first(where: \.isFaulted)
        var result = VariantResult(variant: variant.id, cause: variant.cause, outcome: outcome)
        guard [.finding, .notRetried, .unnoticed].contains(outcome) else { return Step(result: result) }
        result.event = variant.words(route: call?.route, catalogue)
        result.remedy = variant.remedy(route: call?.route)
        result.caller = call?.caller
        result.failure = run.failure
        result.differences = WorldComparison(trace, passing: passing, neutral: reference, variant).differences
        return Step(result: result)
    }
}

/// What became of one variant of one test.
package struct VariantResult: Codable, Sendable {
    package enum Outcome: String, Codable, Sendable {
        case passed, finding, notRetried, flaky, tiedToDates, countsRequests, notReached
        /// The test passed, although the application left an extra job behind.
        case unnoticed
    }

    package let variant: String
    var cause: String
    package let outcome: Outcome
    var event: String?
    var remedy: String?
    var caller: String?
    var failure: TestFailure?
    var differences: [String]?
    /// Set by the front end: what to paste, and where recordings were saved.
    package var command: String?
    var marker: String?
    package var recordings: [String]?
}
