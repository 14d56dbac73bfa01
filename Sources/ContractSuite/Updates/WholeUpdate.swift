import Scheduler0API
import WireJSON

// A server with `update-replaces-job` erases what a job's update omits. So only the checks of that rule omit a field.

extension JobUpdate {
    /// Sends the job's fields again, and then applies `change`. The job's dates must be in the future.
    init(keeping job: JobCreate, by author: String = "changer", _ change: (inout JobUpdate) -> Void = { _ in }) {
        self.init(
            modifiedBy: author, projectID: job.projectID, spec: job.spec, data: job.data, startDate: job.startDate,
            endDate: job.endDate, retryMax: job.retryMax, status: job.status)
        change(&self)
    }

    init(keeping job: Job, by author: String, _ change: (inout JobUpdate) -> Void) {
        self.init(
            modifiedBy: author, projectID: job.projectID, spec: job.spec, data: job.data, startDate: job.startDate,
            endDate: job.endDate, retryMax: job.retryMax, status: job.status)
        change(&self)
    }
}

extension JobCreate {
    /// The names of the fields that every update sends again.
    static let keptFields = ["projectId", "spec", "data", "startDate", "endDate", "retryMax", "status"]

    /// The body of an update that has `changes` first, and sends the job's other fields again.
    func update(_ changes: JSONObject) -> JSONObject {
        let values: [JSON?] = [
            .int(projectID), spec.map(JSON.string), data.map(JSON.string), startDate.map { .string($0.text) },
            endDate.map { .string($0.text) }, retryMax.map(JSON.int), status.map { .string($0.rawValue) },
        ]
        var body = changes
        for (field, value) in zip(Self.keptFields, values) where body[field] == .none { body[field] = value }
        return body
    }
}
