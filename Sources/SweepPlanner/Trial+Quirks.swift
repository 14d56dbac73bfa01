/// Finds the quirks of the real server under which a test fails.
extension Trial {
    /// Each one costs a search.
    private static let mostQuirksPerTest = 3

    func quirkResults() throws(MissingRun) -> [VariantResult] {
        var candidates = candidateQuirks, results: [VariantResult] = []
        var failed = try run(variant)
        repeat {
            guard let culprits = try smallestFailingSet(among: candidates) else {
                let isFlaky = try run(nil).hasFailed
                let unsteady = Verdict.risk("it fails only in some reruns, so no single quirk was found")
                return results.isEmpty ? [result(isFlaky ? Verdict(.flaky) : unsteady, failed)] : results
            }
            results.append(try result(of: culprits))
            candidates.removeAll(where: culprits.contains)
            if candidates.isEmpty || results.count == Self.mostQuirksPerTest { break }
            failed = try run(.realServer(quirks: candidates))
        } while failed.hasFailed
        return results
    }

    /// The likeliest first: those that the passing run was warned of, then those that never warn.
    private var candidateQuirks: [String] {
        let met = Set(passing.calls.flatMap { $0.quirks ?? [] }), fixed = Set(passing.fixedQuirks ?? [])
        let open = catalogue.quirks.filter { !fixed.contains($0.name) }
        let others = open.filter { !met.contains($0.name) }
        return (open.filter { met.contains($0.name) } + others.filter { !$0.isReported } + others.filter(\.isReported))
            .map(\.name)
    }

    /// Finds the shortest failing prefix, keeps its last quirk, and repeats that until the kept ones fail alone.
    private func smallestFailingSet(among quirks: [String]) throws(MissingRun) -> [String]? {
        var needed: [String] = [], rest = quirks
        func fails(_ count: Int) throws(MissingRun) -> Bool {
            try run(.realServer(quirks: Array(rest.prefix(count)) + needed)).hasFailed
        }
        while !rest.isEmpty, needed.count < Self.mostQuirksPerTest {
            var passes = 0, bound = 1
            while bound < rest.count, try !fails(bound) { (passes, bound) = (bound, min(bound * 4, rest.count)) }
            while bound - passes > 1 {
                let middle = (passes + bound) / 2
                if try fails(middle) { bound = middle } else { passes = middle }
            }
            needed.insert(rest[bound - 1], at: 0)
            rest = Array(rest.prefix(bound - 1))
            if try fails(0) { return needed }
        }
        return nil
    }

    private func result(of quirks: [String]) throws(MissingRun) -> VariantResult {
        let found = Variant.realServer(quirks: quirks)
        let first = try run(found)
        var verdict = try verdict(of: quirks, first)
        if verdict.outcome == .finding {
            if try run(nil).hasFailed {
                verdict = Verdict(.flaky)
            } else if try !run(found, 1).hasFailed {
                verdict = .risk("it failed in only one of two reruns")
            }
        }
        return result(verdict, first, as: found)
    }

    private func verdict(of quirks: [String], _ failed: TestRun) throws(MissingRun) -> Verdict {
        let trace = failed.trace, ownCalls = passing.calls.filter { !$0.isControl && !$0.isFromApplication }
        let onlyTheTest = Verdict.risk("only the test's own calls meet this quirk")
        if passing.applicationCalls.isEmpty, passing.webhooks == 0 { return onlyTheTest }
        if !ownCalls.isEmpty, try !run(.realServer(quirks: quirks, sparesTest: true)).hasFailed { return onlyTheTest }
        if failed.failure?.kind == .timeout { return .timeout(trace, passing: passing) }
        if trace.calls.last?.effect == .readsRequests, trace.hasSameWorld(as: passing) {
            return Verdict(.countsRequests)
        }
        let isReported = quirks.allSatisfy { catalogue.quirk($0)?.isReported == true }
        guard isReported, callMeetingQuirk(of: .realServer(quirks: quirks)) == nil else { return .finding }
        // The quirk acts later, when jobs run: on those that the test has made, or on failures that it has staged.
        let isTheTests = ownCalls.contains { ($0.quirks ?? []).contains(where: quirks.contains) }
        if isTheTests || !passing.applicationCalls.contains(where: \.isWrite) { return onlyTheTest }
        return passing.failedWebhooks > 0 || passing.setsFaults || passing.sinkWebhooks > passing.runs.count
            ? .risk("the test stages failed runs, and no call of the application meets this quirk") : .finding
    }

    /// The first call of the application that was warned of one of the variant's quirks.
    func callMeetingQuirk(of variant: Variant) -> Trace.Request? {
        guard case .realServer(let quirks?, _) = variant else { return nil }
        return passing.applicationCalls.first { ($0.quirks ?? []).contains(where: quirks.contains) }
    }
}
