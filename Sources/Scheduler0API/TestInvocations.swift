/// The options for calling an executor once as a test. All of them are optional.
public struct TestInvocation: Codable, Hashable, Sendable {
    public var job: InvocationJob?
    /// How long ago the job supposedly last ran, as a positive duration such as `24h`.
    public var age: String?
    public var executionTime: Timestamp?

    public init(job: InvocationJob? = nil, age: String? = nil, executionTime: Timestamp? = nil) {
        self.job = job
        self.age = age
        self.executionTime = executionTime
    }
}

/// The job that a test invocation sends to the executor. The server neither stores nor validates it.
public struct InvocationJob: Codable, Hashable, Sendable {
    public var id: Int64?
    public var projectID: Int64?
    public var spec: String?
    /// A string that the executor receives unchanged.
    public var data: String?
    public var executorID: Int64?
    public var startDate: Timestamp?
    public var endDate: Timestamp?
    /// The default is UTC.
    public var timezone: String?
    public var timezoneOffset: Int64?
    public var retryMax: Int64?
    /// The default is `active`.
    public var status: String?
    public var createdBy: String?

    public init(
        id: Int64? = nil, projectID: Int64? = nil, spec: String? = nil, data: String? = nil, executorID: Int64? = nil,
        startDate: Timestamp? = nil, endDate: Timestamp? = nil, timezone: String? = nil, timezoneOffset: Int64? = nil,
        retryMax: Int64? = nil, status: String? = nil, createdBy: String? = nil
    ) {
        self.id = id
        self.projectID = projectID
        self.spec = spec
        self.data = data
        self.executorID = executorID
        self.startDate = startDate
        self.endDate = endDate
        self.timezone = timezone
        self.timezoneOffset = timezoneOffset
        self.retryMax = retryMax
        self.status = status
        self.createdBy = createdBy
    }

    private enum CodingKeys: String, CodingKey {
        case id, spec, data, startDate, endDate, timezone, timezoneOffset, retryMax, status, createdBy
        case projectID = "projectId"
        case executorID = "executorId"
    }
}

/// The outcome of a test invocation.
public struct TestInvocationResult: Codable, Hashable, Sendable {
    public var test: Bool
    /// The executor that was called.
    public var executorID: Int64
    public var executorType: ExecutorType?
    /// Whether the executor accepted the request.
    public var success: Bool
    /// Why the invocation failed, if it did.
    public var error: String?
    public var startedAt: Timestamp?
    public var finishedAt: Timestamp?
    public var durationMilliseconds: Int64
    public var payload: InvocationPayload?

    public init(
        test: Bool = false, executorID: Int64 = 0, executorType: ExecutorType? = nil, success: Bool = false,
        error: String? = nil, startedAt: Timestamp? = nil, finishedAt: Timestamp? = nil,
        durationMilliseconds: Int64 = 0, payload: InvocationPayload? = nil
    ) {
        self.test = test
        self.executorID = executorID
        self.executorType = executorType
        self.success = success
        self.error = error
        self.startedAt = startedAt
        self.finishedAt = finishedAt
        self.durationMilliseconds = durationMilliseconds
        self.payload = payload
    }

    private enum CodingKeys: String, CodingKey {
        case test, executorType, success, error, startedAt, finishedAt, payload
        case executorID = "executorId"
        case durationMilliseconds = "durationMs"
    }
}

/// The payload that a test invocation sent to the executor. A handler decodes ``WebhookPayload`` instead.
public struct InvocationPayload: Codable, Hashable, Sendable {
    public var job: Job?
    public var lastExecutionDateTime: Timestamp?
    public var lastExecutionStatus: String

    public init(job: Job? = nil, lastExecutionDateTime: Timestamp? = nil, lastExecutionStatus: String = "") {
        self.job = job
        self.lastExecutionDateTime = lastExecutionDateTime
        self.lastExecutionStatus = lastExecutionStatus
    }
}
