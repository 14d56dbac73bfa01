/// Work that the server continues after it has responded to the request.
public struct AsyncTask: Codable, Hashable, Sendable {
    /// The server assigns IDs, starting at 1.
    public var id: Int64
    public var requestID: String
    /// The input of the task, as a string of JSON.
    public var input: String
    /// The result, as a string of JSON or a plain message. It is empty until the task ends.
    public var output: String
    /// The kind of task: `create_job`, `backup-database` or `restore-database`.
    public var service: String
    /// This is nil if the server sends no state, or one that this version does not know.
    public var state: TaskState?
    public var accountID: Int64
    public var dateCreated: Timestamp?
    public var dateModified: Timestamp?

    public init(
        id: Int64 = 0, requestID: String = "", input: String = "", output: String = "", service: String = "",
        state: TaskState? = nil, accountID: Int64 = 0, dateCreated: Timestamp? = nil, dateModified: Timestamp? = nil
    ) {
        self.id = id
        self.requestID = requestID
        self.input = input
        self.output = output
        self.service = service
        self.state = state
        self.accountID = accountID
        self.dateCreated = dateCreated
        self.dateModified = dateModified
    }

    private enum CodingKeys: String, CodingKey {
        case id, input, output, service, state, dateCreated, dateModified
        case requestID = "requestId"
        case accountID = "accountId"
    }
}

/// Identifies an async task that a request has started. Use `requestID` to read the task.
public struct TaskTicket: Codable, Hashable, Sendable {
    /// A message that says what was started.
    public var status: String
    public var requestID: String

    public init(status: String = "", requestID: String = "") {
        self.status = status
        self.requestID = requestID
    }

    private enum CodingKeys: String, CodingKey {
        case status
        case requestID = "requestId"
    }
}
