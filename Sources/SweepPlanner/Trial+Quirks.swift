/// Finds the quirks of the real server under which a test fails.
extension Trial {
    /// The maximum number of quirks that are reported for one test. Finding each takes a bisection of several reruns.
    private static let maximumQuirksPerTest = 3

    func quirkResults() throws(MissingRun) -> [VariantResult] {
        var candidates = candidateQuirks.filter { !skipped.contains(.realServer(quirks: [$0])) }
        var remaining = Variant.realServer(quirks: candidates.count == candidateQuirks.count ? nil : candidates)
        guard try isAffected(by: remaining) else { return try results(of: remaining) }
        var found: [VariantResult] = []
        repeat {
            guard let culprits = try smallestFailingSet(among: candidates) else {
                let rule: TrialRule = try run(nil).hasFailed ? .flaky : .failedOnce
                return found.isEmpty ? [result(remaining, rule.verdict, try run(remaining))] : found
            }
            found += try results(of: .realServer(quirks: culprits))
            candidates.removeAll(where: culprits.contains)
            if candidates.isEmpty || found.count >= Self.maximumQuirksPerTest { break }
            remaining = .realServer(quirks: candidates)
        } while try isAffected(by: remaining)
        return found
    }

    /// Whether these quirks make the test fail, or make its handler fail every attempt of a run.
    private func isAffected(by quirks: Variant) throws(MissingRun) -> Bool {
        let rerun = try run(quirks)
        return rerun.hasFailed || passing.failedWebhooks == 0 && !rerun.trace.lostRuns.isEmpty
    }

    /// The quirks to try, likeliest first: those that the passing run was warned of, then those that never warn.
    private var candidateQuirks: [String] {
        let triggered = Set(passing.calls.flatMap { $0.quirks ?? [] })
        let fixed = Set(passing.fixedQuirks ?? [])
        let open = catalogue.quirks.filter { !fixed.contains($0.name) }
        let others = open.filter { !triggered.contains($0.name) }
        return
            (open.filter { triggered.contains($0.name) } + others.filter { !$0.isReported }
            + others.filter(\.isReported))
            .map(\.name)
    }

    /// Returns a minimal set of quirks under which the test fails, or nil if none is found. It bisects for the shortest
    /// failing prefix of the list, keeps that prefix's last quirk, and repeats until the kept quirks alone fail the
    /// test.
    private func smallestFailingSet(among quirks: [String]) throws(MissingRun) -> [String]? {
        var needed: [String] = []
        var rest = quirks
        func fails(_ count: Int) throws(MissingRun) -> Bool {
            try isAffected(by: .realServer(quirks: Array(rest.prefix(count)) + needed))
        }
        while !rest.isEmpty, needed.count < Self.maximumQuirksPerTest {
            var passes = 0
            var bound = 1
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
}
