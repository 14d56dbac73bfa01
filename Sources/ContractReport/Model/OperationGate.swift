/// `--min-operations`: the share of the API's operations that a run must call.
///
/// No SDK has to call a deprecated operation. A call to one counts for its successor.
package struct OperationGate: Sendable {
    /// A percentage, or nil if the run has no such gate.
    package var minimum: Double?
    /// The IDs of the operations that the SDK leaves out on purpose.
    package var skipped: Set<String> = []

    /// The operations that count, in the order of the OpenAPI document.
    func required(in coverage: Coverage) -> [Coverage.Row] {
        coverage.rows.filter { $0.successor == nil && !skipped.contains($0.operationID) }
    }

    func notCalled(in coverage: Coverage) -> [Coverage.Row] {
        let called = Set(coverage.rows.filter { !$0.seen.isEmpty }.map { $0.successor ?? $0.operationID })
        return required(in: coverage).filter { !called.contains($0.operationID) }
    }

    /// This is 0 if every operation is skipped, so that such a gate cannot pass.
    func percentage(in coverage: Coverage) -> Double {
        let all = required(in: coverage).count
        return all == 0 ? 0 : Double(all - notCalled(in: coverage).count) * 100 / Double(all)
    }

    func isMet(by coverage: Coverage) -> Bool { minimum.map { percentage(in: coverage) >= $0 } ?? true }
}
