/// A local executor to register.
public struct LocalExecutorCreate: Codable, Hashable, Sendable {
    public var name: String
    /// The command line to run for each job.
    public var command: String
    /// The server records this name as the executor's creator.
    public var createdBy: String
    /// The folder in which the command runs.
    public var workingDirectory: String?
    public var description: String?
    public var tags: [String]?

    public init(
        name: String, command: String, createdBy: String, workingDirectory: String? = nil, description: String? = nil,
        tags: [String]? = nil
    ) {
        self.name = name
        self.command = command
        self.createdBy = createdBy
        self.workingDirectory = workingDirectory
        self.description = description
        self.tags = tags
    }

    private enum CodingKeys: String, CodingKey {
        case name, command, createdBy, description, tags
        case workingDirectory = "workingDir"
    }
}

/// The ID that the server assigned to a new local executor.
public struct LocalExecutorRegistration: Codable, Hashable, Sendable {
    public var id: Int64

    public init(id: Int64 = 0) {
        self.id = id
    }
}

/// A local executor's report of one run, which becomes a row of the execution log.
public struct LocalExecutionReport: Codable, Hashable, Sendable {
    /// The server skips a report whose job ID is 0.
    public var jobID: Int64
    /// Identifies the run. The server skips a report in which this is empty.
    public var uniqueID: String
    public var state: ExecutionState
    /// The time of the run. The real server treats a value that is not RFC 3339 as unset.
    public var lastExecutionTime: Timestamp?
    /// The time of the job's next run. The real server treats a value that is not RFC 3339 as unset.
    public var nextExecutionTime: Timestamp?
    public var executionVersion: Int64?
    public var jobQueueVersion: Int64?

    public init(
        jobID: Int64, uniqueID: String, state: ExecutionState, lastExecutionTime: Timestamp? = nil,
        nextExecutionTime: Timestamp? = nil, executionVersion: Int64? = nil, jobQueueVersion: Int64? = nil
    ) {
        self.jobID = jobID
        self.uniqueID = uniqueID
        self.state = state
        self.lastExecutionTime = lastExecutionTime
        self.nextExecutionTime = nextExecutionTime
        self.executionVersion = executionVersion
        self.jobQueueVersion = jobQueueVersion
    }

    private enum CodingKeys: String, CodingKey {
        case state, lastExecutionTime, nextExecutionTime, executionVersion, jobQueueVersion
        case jobID = "jobId"
        case uniqueID = "uniqueId"
    }
}

/// The number of reported runs that the server added to the execution log.
public struct ReportReceipt: Codable, Hashable, Sendable {
    public var committed: Int64

    public init(committed: Int64 = 0) {
        self.committed = committed
    }
}
