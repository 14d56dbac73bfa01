/// A prompt from which to create jobs, with the project and the executor for those jobs.
public struct ScheduleRequest: Codable, Hashable, Sendable {
    /// A sentence of at most 160 characters that says what should happen and when.
    public var prompt: String
    /// The server records this name as the creator of the jobs.
    public var createdBy: String
    /// The purposes that a job may have. You can give up to 5, each of at most 36 characters.
    public var purposes: [String]?
    /// The events that a job may have. You can give up to 5, each of at most 36 characters.
    public var events: [String]?
    /// The recipients that a job may have. You can give up to 5, each of at most 36 characters.
    public var recipients: [String]?
    /// The channels that a job may use. You can give up to 5, each of at most 36 characters.
    public var channels: [String]?
    /// The IANA name of the time zone. If this is nil or empty, the server uses UTC.
    public var timezone: String?
    /// A BCP 47 language tag. If this is nil or empty, the server uses `en`.
    public var locale: String?
    /// An existing project of the account. If this is nil, the server finds a project by name or creates one.
    public var projectID: Int64?
    public var project: ScheduleProject?
    /// An existing executor of the account. If this is nil, the server chooses one.
    public var executorID: Int64?

    public init(
        prompt: String, createdBy: String, purposes: [String]? = nil, events: [String]? = nil,
        recipients: [String]? = nil, channels: [String]? = nil, timezone: String? = nil, locale: String? = nil,
        projectID: Int64? = nil, project: ScheduleProject? = nil, executorID: Int64? = nil
    ) {
        self.prompt = prompt
        self.createdBy = createdBy
        self.purposes = purposes
        self.events = events
        self.recipients = recipients
        self.channels = channels
        self.timezone = timezone
        self.locale = locale
        self.projectID = projectID
        self.project = project
        self.executorID = executorID
    }

    private enum CodingKeys: String, CodingKey {
        case prompt, createdBy, purposes, events, recipients, channels, timezone, locale, project
        case projectID = "projectId"
        case executorID = "executorId"
    }
}

/// The project to find or create.
public struct ScheduleProject: Codable, Hashable, Sendable {
    public var name: String?
    public var description: String?

    public init(name: String? = nil, description: String? = nil) {
        self.name = name
        self.description = description
    }
}

/// The jobs that were created from a prompt, with their project and executor.
public struct ScheduleResult: Codable, Hashable, Sendable {
    public var classification: Classification?
    public var project: Project?
    public var projectCreated: Bool
    public var executor: Executor?
    /// How the server chose the executor: `pinned`, `only` or `llm`.
    public var executorMatchedBy: String
    public var executorMatchReason: String?
    public var jobs: [Job]
    public var provider: String?
    public var model: String?

    public init(
        classification: Classification? = nil, project: Project? = nil, projectCreated: Bool = false,
        executor: Executor? = nil, executorMatchedBy: String = "", executorMatchReason: String? = nil, jobs: [Job] = [],
        provider: String? = nil, model: String? = nil
    ) {
        self.classification = classification
        self.project = project
        self.projectCreated = projectCreated
        self.executor = executor
        self.executorMatchedBy = executorMatchedBy
        self.executorMatchReason = executorMatchReason
        self.jobs = jobs
        self.provider = provider
        self.model = model
    }
}
