import CivilTime
import WireJSON

extension Remote {
    /// The response of `GET jobs`.
    struct JobList: ResponseValue {
        let total: Int64
        let jobs: [Job]
        let notices: [String]

        init(from field: ResponseField) throws {
            total = try field.required("total")
            jobs = try field.required("jobs")
            notices = try field.optional("notices") ?? []
        }
    }

    struct Job: ResponseValue {
        let json: JSON
        let id: JobID
        let data: UserText
        let label: String
        let spec: String
        /// The schedule in plain English.
        let schedule: String
        let timezone: String
        let startDate: Time?
        let endDate: Time?
        let retryMax: Int64
        let status: String
        let projectID: Int64?
        let executorID: Int64?
        let executorName: String?
        let next: Time?
        /// Why the job has no next run.
        let reason: String?
        /// Why the job cannot run although it is not paused itself.
        let blockedBy: String?
        let last: Run?
        let unfinished: UnfinishedRun?
        let details: JobDetails?

        init(from field: ResponseField) throws {
            json = field.json
            id = try field.required("id")
            data = try field.required("data")
            label = try field.optional("label") ?? ""
            spec = try field.required("spec")
            schedule = try field.required("words")
            timezone = try field.required("timezone")
            startDate = try field.optional("startDate")
            endDate = try field.optional("endDate")
            retryMax = try field.required("retryMax")
            status = try field.required("status")
            projectID = try field.optional("projectId")
            executorID = try field.optional("executorId")
            executorName = try field.optional("executor")
            next = try field.optional("next")
            reason = try field.optional("reason")
            blockedBy = try field.optional("blockedBy")
            last = try field.optional("last")
            unfinished = try field.optional("unfinished")
            details = try field.optional("details")
        }
    }

    /// The headings and values with which an API other than Scheduler0's describes a job.
    struct JobDetails: ResponseValue {
        let rows: [(heading: String, value: UserText?)]

        init(from field: ResponseField) throws {
            rows = try field.object().keys.map { ($0, try field.optional($0, as: UserText.self)) }
        }
    }

    /// A run that has begun and not ended.
    struct UnfinishedRun: ResponseValue {
        let at: Time?
        let failedAttempts: Int64

        init(from field: ResponseField) throws {
            at = try field.optional("at")
            failedAttempts = try field.required("failedAttempts")
        }
    }

    /// A row of `GET resources`. Empty fields may be omitted, as in the Scheduler0 API.
    struct Executor: ResponseValue {
        let json: JSON
        let id: Int64
        let type: String?
        let webhookMethod: String?
        let webhookURL: UserText?
        let command: UserText?
        let cloudResourceURL: UserText?

        init(from field: ResponseField) throws {
            json = field.json
            id = try field.required("id")
            type = try field.optional("type")
            webhookMethod = try field.optional("webhookMethod")
            webhookURL = try field.optional("webhookUrl")
            command = try field.optional("command")
            cloudResourceURL = try field.optional("cloudResourceUrl")
        }
    }

    struct ExecutorList: ResponseValue {
        let rows: [Executor]

        init(from field: ResponseField) throws {
            rows = try field.required("rows")
        }
    }

    /// A row of `GET local-executors`.
    struct LocalExecutor: ResponseValue {
        let id: Int64
        let leaseExpiresAt: Time?

        init(from field: ResponseField) throws {
            id = try field.required("id")
            leaseExpiresAt = try field.optional("leaseExpiresAt")
        }
    }
}
