import ContractReport
import MockCore
import OpenAPIContract

extension RequestRow {
    /// The hazard `old-path`, if the request has a form that only older servers understand.
    func oldPathFinding(_ operation: Operation?) -> Finding? {
        guard !isFromContractSuite, let old = OldCall(call, operation) else { return nil }
        var finding = Hazard.oldPath.finding(
            about: old.form, "the 2026 server seems to lack \(old.form) (inferred from its source, not run)",
            advice: old.advice)
        finding.operationID = operation?.id
        return finding
    }
}
