/// Work that runs at set times.
public struct Job: Codable, Hashable, Sendable {
    /// The server assigns IDs, starting at 1.
    public var id: Int64
    public var accountID: Int64
    public var projectID: Int64
    /// The executor that runs the job.
    public var executorID: Int64?
    /// The cron spec: five fields (minute first), six fields (second first) or a descriptor such as `@daily` or
    /// `@every 1h30m`. The real server reads five fields with the second first. A job without a spec runs once, at
    /// `startDate`.
    public var spec: String?
    /// A string that the executor receives unchanged.
    public var data: String?
    /// The job does not run before this time.
    public var startDate: Timestamp?
    /// The job does not run after this time.
    public var endDate: Timestamp?
    /// The time of the job's latest run.
    public var lastExecutionDate: Timestamp?
    /// The IANA name of the time zone in which the spec is evaluated.
    public var timezone: String
    /// The offset in seconds east of UTC, as the client sent it.
    public var timezoneOffset: Int64?
    /// The maximum number of retries after a run's first attempt fails.
    public var retryMax: Int64?
    public var executionID: String?
    /// Only active jobs run.
    public var status: JobStatus?
    public var dateCreated: Timestamp?
    public var dateModified: Timestamp?
    public var createdBy: String?
    public var modifiedBy: String?
    public var deletedBy: String?

    public init(
        id: Int64 = 0, accountID: Int64 = 0, projectID: Int64 = 0, executorID: Int64? = nil, spec: String? = nil,
        data: String? = nil, startDate: Timestamp? = nil, endDate: Timestamp? = nil,
        lastExecutionDate: Timestamp? = nil, timezone: String = "", timezoneOffset: Int64? = nil,
        retryMax: Int64? = nil, executionID: String? = nil, status: JobStatus? = nil, dateCreated: Timestamp? = nil,
        dateModified: Timestamp? = nil, createdBy: String? = nil, modifiedBy: String? = nil, deletedBy: String? = nil
    ) {
        self.id = id
        self.accountID = accountID
        self.projectID = projectID
        self.executorID = executorID
        self.spec = spec
        self.data = data
        self.startDate = startDate
        self.endDate = endDate
        self.lastExecutionDate = lastExecutionDate
        self.timezone = timezone
        self.timezoneOffset = timezoneOffset
        self.retryMax = retryMax
        self.executionID = executionID
        self.status = status
        self.dateCreated = dateCreated
        self.dateModified = dateModified
        self.createdBy = createdBy
        self.modifiedBy = modifiedBy
        self.deletedBy = deletedBy
    }

    private enum CodingKeys: String, CodingKey {
        case id, spec, data, startDate, endDate, lastExecutionDate, timezone, timezoneOffset, retryMax, status,
            dateCreated, dateModified, createdBy, modifiedBy, deletedBy
        case accountID = "accountId"
        case projectID = "projectId"
        case executorID = "executorId"
        case executionID = "executionId"
    }
}

/// A job to create. It needs a `spec` or a `startDate`.
public struct JobCreate: Codable, Hashable, Sendable {
    /// The job's project. It must belong to the same account.
    public var projectID: Int64
    /// The IANA name of the time zone, such as `Europe/Paris`.
    public var timezone: String
    /// The executor that runs the job. It must belong to the same account.
    public var executorID: Int64?
    /// The cron spec, as in ``Job/spec``. Omit it for a job that runs once, at `startDate`.
    public var spec: String?
    /// A string that the executor receives unchanged. The limit is 3,072 bytes, or 1 MiB if the account has
    /// ``Feature/payloadOneMegabyte``.
    public var data: String?
    public var startDate: Timestamp?
    public var endDate: Timestamp?
    /// The offset in seconds east of UTC. The server stores it as it was sent.
    public var timezoneOffset: Int64?
    /// The maximum number of retries after a run's first attempt fails.
    public var retryMax: Int64?
    /// If this is nil, the job is active.
    public var status: JobStatus?
    /// The server records this name as the job's creator.
    public var createdBy: String?

    public init(
        projectID: Int64, timezone: String, executorID: Int64? = nil, spec: String? = nil, data: String? = nil,
        startDate: Timestamp? = nil, endDate: Timestamp? = nil, timezoneOffset: Int64? = nil, retryMax: Int64? = nil,
        status: JobStatus? = nil, createdBy: String? = nil
    ) {
        self.projectID = projectID
        self.timezone = timezone
        self.executorID = executorID
        self.spec = spec
        self.data = data
        self.startDate = startDate
        self.endDate = endDate
        self.timezoneOffset = timezoneOffset
        self.retryMax = retryMax
        self.status = status
        self.createdBy = createdBy
    }

    private enum CodingKeys: String, CodingKey {
        case timezone, spec, data, startDate, endDate, timezoneOffset, retryMax, status, createdBy
        case projectID = "projectId"
        case executorID = "executorId"
    }
}

/// A change to a job. A field that is nil, an empty string or an ID of 0 keeps its stored value. The hosted service
/// probably erases it instead, so send the stored `spec`, `data`, `retryMax`, `status` and future dates again.
public struct JobUpdate: Codable, Hashable, Sendable {
    /// The server records this name as the author of the change.
    public var modifiedBy: String
    /// Moves the job to this project. The real server requires it, but never moves the job.
    public var projectID: Int64?
    /// The IANA name of the time zone, such as `Europe/Paris`.
    public var timezone: String?
    /// The executor that runs the job. It must belong to the same account.
    public var executorID: Int64?
    /// The new cron spec, as in ``Job/spec``.
    public var spec: String?
    /// A string that the executor receives unchanged. The limit is 3,072 bytes, or 1 MiB if the account has
    /// ``Feature/payloadOneMegabyte``.
    public var data: String?
    public var startDate: Timestamp?
    public var endDate: Timestamp?
    /// The offset in seconds east of UTC. If you send `timezone` without it, the stored offset is reset to 0.
    public var timezoneOffset: Int64?
    /// The maximum number of retries after a run's first attempt fails.
    public var retryMax: Int64?
    public var status: JobStatus?

    public init(
        modifiedBy: String, projectID: Int64? = nil, timezone: String? = nil, executorID: Int64? = nil,
        spec: String? = nil, data: String? = nil, startDate: Timestamp? = nil, endDate: Timestamp? = nil,
        timezoneOffset: Int64? = nil, retryMax: Int64? = nil, status: JobStatus? = nil
    ) {
        self.modifiedBy = modifiedBy
        self.projectID = projectID
        self.timezone = timezone
        self.executorID = executorID
        self.spec = spec
        self.data = data
        self.startDate = startDate
        self.endDate = endDate
        self.timezoneOffset = timezoneOffset
        self.retryMax = retryMax
        self.status = status
    }

    private enum CodingKeys: String, CodingKey {
        case modifiedBy, timezone, spec, data, startDate, endDate, timezoneOffset, retryMax, status
        case projectID = "projectId"
        case executorID = "executorId"
    }
}
