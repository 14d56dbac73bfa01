/// One row of the execution log.
public struct Execution: Codable, Hashable, Sendable {
    /// The server assigns IDs, starting at 1.
    public var id: Int64
    public var accountID: Int64
    public var jobID: Int64
    /// Identifies the run.
    public var uniqueID: String
    public var state: ExecutionState?
    /// The cluster node that ran the job.
    public var nodeID: Int64
    /// The time at which the run was due.
    public var lastExecutionDatetime: Timestamp?
    /// The time of the job's following run.
    public var nextExecutionDatetime: Timestamp?
    public var jobQueueVersion: Int64
    /// The retries of a run share this number.
    public var executionVersion: Int64
    /// When the row was written.
    public var dateCreated: Timestamp?
    public var dateModified: Timestamp?

    public init(
        id: Int64 = 0, accountID: Int64 = 0, jobID: Int64 = 0, uniqueID: String = "", state: ExecutionState? = nil,
        nodeID: Int64 = 0, lastExecutionDatetime: Timestamp? = nil, nextExecutionDatetime: Timestamp? = nil,
        jobQueueVersion: Int64 = 0, executionVersion: Int64 = 0, dateCreated: Timestamp? = nil,
        dateModified: Timestamp? = nil
    ) {
        self.id = id
        self.accountID = accountID
        self.jobID = jobID
        self.uniqueID = uniqueID
        self.state = state
        self.nodeID = nodeID
        self.lastExecutionDatetime = lastExecutionDatetime
        self.nextExecutionDatetime = nextExecutionDatetime
        self.jobQueueVersion = jobQueueVersion
        self.executionVersion = executionVersion
        self.dateCreated = dateCreated
        self.dateModified = dateModified
    }

    private enum CodingKeys: String, CodingKey {
        case id, state, lastExecutionDatetime, nextExecutionDatetime, jobQueueVersion, executionVersion, dateCreated,
            dateModified
        case accountID = "accountId"
        case jobID = "jobId"
        case uniqueID = "uniqueId"
        case nodeID = "nodeId"
    }
}

/// The number of executions in each state since the account was created.
public struct ExecutionTotals: Codable, Hashable, Sendable {
    public var accountID: Int64
    public var scheduled: Int64
    public var success: Int64
    public var failed: Int64

    public init(accountID: Int64 = 0, scheduled: Int64 = 0, success: Int64 = 0, failed: Int64 = 0) {
        self.accountID = accountID
        self.scheduled = scheduled
        self.success = success
        self.failed = failed
    }

    private enum CodingKeys: String, CodingKey {
        case scheduled, success, failed
        case accountID = "accountId"
    }
}

/// Counts of executions from six hours before the requested time to six hours after it. The points are in order of
/// time, and include intervals without executions.
public struct ExecutionAnalytics: Codable, Hashable, Sendable {
    public var accountID: Int64
    public var timezone: String
    public var startDate: String
    public var startTime: String
    public var endDate: String
    public var endTime: String
    public var points: [AnalyticsPoint]

    public init(
        accountID: Int64 = 0, timezone: String = "", startDate: String = "", startTime: String = "",
        endDate: String = "", endTime: String = "", points: [AnalyticsPoint] = []
    ) {
        self.accountID = accountID
        self.timezone = timezone
        self.startDate = startDate
        self.startTime = startTime
        self.endDate = endDate
        self.endTime = endTime
        self.points = points
    }

    private enum CodingKeys: String, CodingKey {
        case timezone, startDate, startTime, endDate, endTime, points
        case accountID = "accountId"
    }
}

/// The number of executions in each state during one minute. On the real server, a point covers one hour.
public struct AnalyticsPoint: Codable, Hashable, Sendable {
    public var date: String
    public var time: String
    public var scheduled: Int64
    public var success: Int64
    public var failed: Int64

    public init(date: String = "", time: String = "", scheduled: Int64 = 0, success: Int64 = 0, failed: Int64 = 0) {
        self.date = date
        self.time = time
        self.scheduled = scheduled
        self.success = success
        self.failed = failed
    }
}

/// The body of a request that deletes old rows from the execution log.
public struct LogCleanup: Codable, Hashable, Sendable {
    /// The account's ID as a string. It must match the header `X-Account-ID`.
    public var accountID: String
    /// Rows older than this many months are deleted. The real server counts a month as 30 days.
    public var retentionMonths: Int64

    public init(accountID: String, retentionMonths: Int64) {
        self.accountID = accountID
        self.retentionMonths = retentionMonths
    }

    private enum CodingKeys: String, CodingKey {
        case retentionMonths
        case accountID = "accountId"
    }
}
