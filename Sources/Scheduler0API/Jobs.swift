/// Work that runs at set times. Unset fields are null or left out.
public struct Job: Codable, Hashable, Sendable {
    /// Counts from 1.
    public var id: Int64
    /// Owner.
    public var accountID: Int64
    /// The project it belongs to.
    public var projectID: Int64
    /// Where its runs go.
    public var executorID: Int64?
    /// Cron text: five fields (minute first), six fields (second first) or a descriptor such as `@daily` or `@every
    /// 1h30m`. None: the job runs once, at startDate.
    public var spec: String?
    /// Opaque text handed to the executor.
    public var data: String?
    /// Runs from this instant on.
    public var startDate: Timestamp?
    /// No run after this instant.
    public var endDate: Timestamp?
    /// Instant of the latest run.
    public var lastExecutionDate: Timestamp?
    /// IANA name of the zone the spec is read in.
    public var timezone: String
    /// As sent; seconds east of UTC.
    public var timezoneOffset: Int64?
    /// Further attempts after a failed one.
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

/// A job to create. It needs a spec or a startDate.
public struct JobCreate: Codable, Hashable, Sendable {
    /// A project of the account.
    public var projectID: Int64
    /// IANA name.
    public var timezone: String
    /// An executor of the account.
    public var executorID: Int64?
    /// Cron text; none for a job that runs once, at startDate.
    public var spec: String?
    /// Handed to the executor as it is. At most 3072 bytes, or 1048576 with feature 2.
    public var data: String?
    public var startDate: Timestamp?
    public var endDate: Timestamp?
    /// Kept as sent.
    public var timezoneOffset: Int64?
    /// Further attempts after a failed one.
    public var retryMax: Int64?
    /// Empty means active.
    public var status: JobStatus?
    /// Who asks.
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

/// What is absent, null, empty or zero stays as it is.
public struct JobUpdate: Codable, Hashable, Sendable {
    /// Who asks.
    public var modifiedBy: String
    /// Moves the job to this project. The real server requires it, but never moves the job.
    public var projectID: Int64?
    /// IANA name.
    public var timezone: String?
    /// An executor of the account.
    public var executorID: Int64?
    /// Cron text; none for a job that runs once, at startDate.
    public var spec: String?
    /// Handed to the executor as it is. At most 3072 bytes, or 1048576 with feature 2.
    public var data: String?
    public var startDate: Timestamp?
    public var endDate: Timestamp?
    /// Kept as sent.
    public var timezoneOffset: Int64?
    /// Further attempts after a failed one.
    public var retryMax: Int64?
    /// Empty means active.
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
