/// Whether a job is executed.
public enum JobStatus: String, CaseIterable, Codable, Sendable {
    case active, inactive
}

/// The state of a row in the execution log.
public enum ExecutionState: Int64, CaseIterable, Codable, Sendable {
    case scheduled = 0
    case success = 1
    case failed = 2

    /// The value that selects this state in the query parameter `state`.
    public var word: String {
        switch self {
        case .scheduled: "scheduled"
        case .success: "success"
        case .failed: "failed"
        }
    }

    public init?(word: String) {
        guard let state = Self.allCases.first(where: { $0.word == word }) else { return nil }
        self = state
    }
}

/// The state of an async task.
public enum TaskState: Int64, CaseIterable, Codable, Sendable {
    case notStarted = 0
    case inProgress = 1
    case success = 2
    case failed = 3

    public var hasEnded: Bool { self == .success || self == .failed }
}

/// The kind of an executor.
public enum ExecutorType: String, CaseIterable, Codable, Sendable {
    case cloudFunction = "cloud_function"
    case webhookURL = "webhook_url"
    case local
}

/// What a credential allows. `admin` satisfies every scope; no other scope implies another.
public enum Scope: String, CaseIterable, Codable, Sendable {
    case read, write, execute, admin
}
