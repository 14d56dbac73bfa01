import ContractReport
import MockCore
import OpenAPIContract
import Scheduler0MockSecrets

extension RequestRow {
    /// The hazard `rejected-job`, if the API has responded to an invalid job with a server error.
    func rejectedJobFinding(_ request: APIRequest) -> Finding? {
        guard notes.rejectsJob, let hint = notes.hint, let operation = request.operation else { return nil }
        let reason = PlainText.short(SecretWalk.masked(hint), 200)
        var finding = Hazard.rejectedJob.finding(
            about: "\(operation.id) \(reason)", "\(operation.method) \(operation.pathTemplate) got 500: \(reason)",
            advice: "Correct the job. \(api.title) responds to an invalid job with 500, so a retry cannot help.")
        finding.operationID = operation.id
        return finding
    }
}
