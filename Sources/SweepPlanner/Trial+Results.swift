/// Turns a verdict into a result that tells the user what happened, where, and what to do.
extension Trial {
    func result(_ variant: Variant, _ verdict: Verdict, _ run: TestRun) -> VariantResult {
        let trace = run.trace
        let call = trace.calls.first(where: \.isFaulted)
        var result = VariantResult(variant, verdict)
        result.run = runs.lastIndex { $0.variant == run.variant && $0.hasFailed == run.hasFailed }
        result.wasRetried = call.map { trace.repeats($0, unlike: passing) }
        result.failsFrom = firstFailingDate(of: variant, verdict, among: runs)
        guard [.finding, .risk, .reported, .unnoticed].contains(verdict.outcome) else { return result }
        result.event = variant.title(route: call?.route, catalogue)
        result.reason = verdict.reason
        result.remedy = variant.remedy(route: call?.route, catalogue)
        let caller = call?.caller ?? trace.failedDependency?.call.caller ?? likeliestCall(of: variant)?.caller
        result.caller = caller == "application" ? nil : caller
        result.handler = trace.handlers.isEmpty ? nil : trace.handlers.joined(separator: ", ")
        result.failure = run.failure?.withoutSecrets
        let neutral = runs.first { $0.isOnNeutralDate && !$0.hasFailed }?.trace
        result.differences = WorldComparison(trace, passing: passing, neutral: neutral, variant).differences

        if case .checkingHandler = variant, let lost = trace.lostRuns.first {
            result.show(handlerFailure: lost.failure)
            let mayHaveStrayJob = call?.isWrite == true || trace.jobCount > passing.jobCount
            if mayHaveStrayJob, lost.missedItsRecord { result.remedy = Variant.remedyForMissingRecord }
        } else if verdict.rule == Rule.repeatRefused.name, let failure = trace.refusedRepeat {
            result.show(handlerFailure: failure)
            result.event? += ", and the handler responded with an error"
            result.reproduction = Variant.checkingRepeat.id
            result.remedy = Variant.checkingRepeat.remedy(route: nil, catalogue)
        }
        return result
    }

    /// For an event that is not tied to one call, returns the application's call that it most likely concerns.
    private func likeliestCall(of variant: Variant) -> Trace.Request? {
        let calls = passing.applicationCalls
        return switch variant {
        case .realServer(let quirks?, _): calls.first { $0.meets(quirks) }
        case .test(.otherJobs): calls.first(where: \.listsJobsOrExecutions)
        case .start, .test(.deliveryFails): calls.first { $0.operation == OperationID.createJobs }
        default: nil
        }
    }
}

extension VariantResult {
    fileprivate mutating func show(handlerFailure: TestFailure) {
        failure = handlerFailure.withoutSecrets
        handler = handlerFailure.diagnosis?.lines ?? handler
    }
}
