import ContractReport
import MockCore
import OpenAPIContract
import Scheduler0MockSecrets

extension RequestRow {
    /// The hazard `rejected-job`, if the API has responded to an invalid job with a server error.
    func rejectedJobFinding(_ request: APIRequest) -> Finding? {
        guard notes.rejectsJob, let hint = notes.hint, let operation = request.operation else { return nil }
        let reason = PlainText.short(SecretWalk.masked(hint), 200)
        let remedy =
            hint.hasSuffix("flaskJobStores")
            ? "If your application has this job store, add it to --flask-job-stores. Otherwise correct the job."
            : "Correct the job."
        var finding = Hazard.rejectedJob.finding(
            about: "\(operation.id) \(reason)", "\(operation.method) \(operation.pathTemplate) got 500: \(reason)",
            advice: "\(remedy) \(api.title) responds to an invalid job with 500, so a retry cannot help.")
        finding.operationID = operation.id
        return finding
    }
}
