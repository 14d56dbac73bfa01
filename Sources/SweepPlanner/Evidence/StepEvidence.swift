/// Compares what the application returned to the test after a fault with what it returned in the passing run.
struct StepEvidence {
    typealias Signal = Facts.Signal

    private let steps: [TestStep]
    private let usual: [String: TestStep]
    /// The index of the step during which the fault occurred.
    private let index: Int

    /// - Parameter call: The index of the faulted call among those of the application.
    init?(_ run: TestRun, passing: TestRun, call: Int) {
        guard let steps = run.steps, let usual = passing.steps,
            let index = steps.firstIndex(where: { $0.calls > call }), steps[index].isControl != true
        else { return nil }
        self.steps = steps
        self.usual = Dictionary(usual.map { ($0.key, $0) }) { first, _ in first }
        self.index = index
    }

    /// The indices of the API calls that the application made during the step with the fault.
    var calls: Range<Int> { min(index > 0 ? steps[index - 1].calls : 0, steps[index].calls)..<steps[index].calls }

    /// - Parameter others: Later calls that show the fault too, such as the reads of a failed task.
    func signal(alsoAt others: [Int]) -> Signal {
        let indices = [index] + others.compactMap { call in steps.firstIndex { $0.calls > call } }
        let strongest = indices.map { signal(of: steps[$0]) }.max() ?? .asUsual
        guard strongest == .asUsual else { return strongest }
        // Background work cannot return an error, but may store one. So the next steps count too, as long as they make
        // no API call and thus only read the application's own records.
        let reads = steps[index...].prefix { $0.isControl != true && $0.calls == steps[index].calls }
        return reads.dropFirst().contains { hasOtherFlags($0, countingNull: false) } ? .changed : .asUsual
    }

    private func signal(of step: TestStep) -> Signal {
        let before = usual[step.key]
        if step.uncaught.map(ErrorTypes.programming.contains) == true { return .crash }
        if step.raised == true || step.exitCode ?? 0 != 0 { return .error }
        if let status = step.status, status >= 500 || status != before?.status {
            if status == 404 { return .notFound }
            return status >= 400 ? .error : .changed
        }
        if let usualWords = before?.words, step.words?.isSubset(of: usualWords) == false { return .changed }
        return hasOtherFlags(step, countingNull: true) ? .changed : .asUsual
    }

    /// Whether one of the step's flags differs from the passing run. The flag with the empty name says whether the
    /// whole result is null. That reports a failure only in the call that encountered the fault, since a later read may
    /// return null because the work was lost.
    private func hasOtherFlags(_ step: TestStep, countingNull: Bool) -> Bool {
        guard let before = usual[step.key], before.raised != true, let flags = before.flags else { return false }
        return (step.flags ?? [:]).contains { name, value in
            (countingNull || !name.isEmpty) && flags[name].map { $0 != value } == true
        }
    }
}
