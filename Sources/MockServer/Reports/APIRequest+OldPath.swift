import ContractReport
import MockCore
import OpenAPIContract

extension APIRequest {
    /// The hazard `old-path`, if the request has a form that only older servers understand.
    var oldPathFinding: Finding? {
        guard let old = OldCall(self) else { return nil }
        var finding = Hazard.oldPath.finding(
            about: old.form, "the 2026 server seems to lack \(old.form) (inferred from its source, not run)",
            advice: old.advice)
        finding.operationID = operation?.id
        return finding
    }
}
