extension TestWorld {
    /// A Scheduler0 job's number, or a Flask-APScheduler job's name such as `flask:tick`.
    public struct JobID: Decodable, Hashable, Sendable, CustomStringConvertible, ExpressibleByIntegerLiteral {
        let json: JSON

        public init(_ number: Int64) { json = .int(number) }
        public init(_ name: String) { json = .string(name) }
        public init(integerLiteral number: Int64) { self.init(number) }
        public init(from decoder: any Decoder) throws { json = try JSON(from: decoder) }

        /// The ID that the SDK takes; nil for a Flask-APScheduler job.
        public var number: Int64? { json.intValue }
        public var description: String { json.stringValue ?? json.text }
    }

    /// Why a job has no next run. It is not an enum, because a newer server may have more reasons.
    public struct StopReason: RawRepresentable, Decodable, Hashable, Sendable {
        public static let inactive = Self(rawValue: "inactive")
        public static let ended = Self(rawValue: "ended")
        public static let completed = Self(rawValue: "completed")
        public static let quota = Self(rawValue: "quota")
        public static let impossible = Self(rawValue: "impossible")
        public static let noLease = Self(rawValue: "no_lease")
        public static let awaitsReport = Self(rawValue: "awaits_report")

        public let rawValue: String

        public init(rawValue: String) { self.rawValue = rawValue }
    }

    public enum Outcome: String, Decodable, Sendable { case success, failed }

    /// The seed's first credential, if it has one, and the operator's login.
    public struct Login: Decodable, Hashable, Sendable {
        public let apiKey: String?
        public let apiSecret: String?
        public let accountID: Int64?
        public let username: String
        public let password: String

        private enum CodingKeys: String, CodingKey {
            case apiKey, apiSecret, username, password
            case accountID = "accountId"
        }

        var authentication: Authentication {
            guard let apiKey, let apiSecret else { return .operator(username: username, password: password) }
            return .key(apiKey, secret: apiSecret)
        }
    }

    /// What an advance of the clock has run.
    public struct Advance: Decodable, Hashable, Sendable {
        public let from: Timestamp
        public let to: Timestamp
        public let fired: Int
        public let succeeded: Int
        public let failed: Int
        public let stopped: [StoppedJob]
    }

    /// A job that no longer has a next run.
    public struct StoppedJob: Decodable, Hashable, Sendable {
        public let jobID: JobID
        public let reason: StopReason

        private enum CodingKeys: String, CodingKey {
            case reason
            case jobID = "jobId"
        }
    }

    /// A job with its next run.
    public struct ScheduledJob: Decodable, Hashable, Sendable {
        public let id: JobID
        public let spec: String?
        /// The schedule in English.
        public let words: String?
        public let data: String?
        public let timezone: String
        public let status: JobStatus
        public let projectID: Int64?
        public let executorID: Int64?
        public let next: Timestamp?
        public let reason: StopReason?

        private enum CodingKeys: String, CodingKey {
            case id, spec, words, data, timezone, status, next, reason
            case projectID = "projectId"
            case executorID = "executorId"
        }
    }

    /// The result of running a job now.
    public struct Run: Decodable, Hashable, Sendable {
        public let state: Outcome
        public let reason: String?
    }

    /// A way in which the real server would have behaved differently.
    public struct Difference: Decodable, Hashable, Sendable {
        /// The name in `scheduler0-mock differences`, such as `cron-seconds-first`.
        public let name: String
        public let sentence: String
    }

    /// A row of the request log.
    public struct Request: Decodable, Hashable, Sendable {
        public let id: Int64
        public let at: Timestamp
        public let method: String
        public let path: String
        public let query: String
        public let operation: String?
        /// Nil if no response was sent.
        public let status: Int?
        public let fault: String?
        public let differences: [Difference]
    }

    /// A row of the delivery log.
    public struct Delivery: Decodable, Hashable, Sendable {
        public let id: Int64
        public let at: Timestamp
        public let jobIDs: [JobID]
        public let executorID: Int64?
        public let attempt: Int
        public let url: String
        /// Nil if the receiver did not respond.
        public let status: Int?
        public let outcome: Outcome
        public let reason: String?
        public let fault: String?

        private enum CodingKeys: String, CodingKey {
            case id, at, attempt, url, status, outcome, reason, fault
            case jobIDs = "jobIds"
            case executorID = "executorId"
        }
    }

    /// A request that a sink received.
    public struct Received: Decodable, Hashable, Sendable {
        public let at: Timestamp
        public let method: String
        public let path: String
        /// The names are in lower case.
        public let headers: [String: String]
        public let body: String
    }
}
