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
        /// The job is paused, or something else keeps it from running, such as a paused Flask-APScheduler.
        public static let inactive = Self(rawValue: "inactive")
        /// The schedule has no date left, for example because of the job's end date.
        public static let ended = Self(rawValue: "ended")
        /// A one-time job has run, whatever its outcome, or a Flask-APScheduler job has had its last run.
        public static let completed = Self(rawValue: "completed")
        /// The job's account has used up its executions.
        public static let quota = Self(rawValue: "quota")
        /// The spec matches no date, as with 30 February.
        public static let impossible = Self(rawValue: "impossible")
        /// The job's local executor has not pulled its jobs within ``TestWorld/Options/leaseTTL``.
        public static let noLease = Self(rawValue: "no_lease")
        /// A local executor's one-time job was due, and its worker has not reported the result.
        public static let awaitsReport = Self(rawValue: "awaits_report")

        public let rawValue: String

        public init(rawValue: String) { self.rawValue = rawValue }
    }

    /// How a run or a delivery ended. A webhook succeeds if its response has a status below 400.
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
        /// The number of runs that began. Retries do not count.
        public let fired: Int
        /// The number of runs that ended in success, at any attempt.
        public let succeeded: Int
        /// The number of runs that ended in failure. A run that still waits for a retry does not count.
        public let failed: Int
        /// The jobs that lost their next run during this advance.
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
        /// The schedule, which is empty for a one-time job. For a Flask-APScheduler job, this is its function.
        public let spec: String?
        /// The schedule in English, or the spec if it cannot be described.
        public let words: String?
        /// The job's payload. For a Flask-APScheduler job, this is its name.
        public let data: String?
        public let timezone: String
        public let status: JobStatus
        public let projectID: Int64?
        public let executorID: Int64?
        /// When the next run or retry is due; nil if none is planned.
        public let next: Timestamp?
        /// Why the job will not run; nil if it will.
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
        /// Why the run failed; nil if it succeeded.
        public let reason: String?
    }

    /// A way in which the real server would have behaved differently.
    public struct Difference: Decodable, Hashable, Sendable {
        /// The name in `scheduler0-mock differences`, such as `cron-seconds-first`.
        public let name: String
        /// A message that explains the difference.
        public let sentence: String
    }

    /// A row of the request log.
    public struct Request: Decodable, Hashable, Sendable {
        public let id: Int64
        /// The time on the world's clock.
        public let at: Timestamp
        public let method: String
        /// The path after the world's base URL, such as `/api/v1/jobs`.
        public let path: String
        /// The query without its question mark, with secrets masked.
        public let query: String
        /// The operation ID, such as `createJobs`; nil if the request matched no operation.
        public let operation: String?
        /// Nil if no response was sent.
        public let status: Int?
        /// The names of the faults that affected the request, separated by commas; nil if none did.
        public let fault: String?
        public let differences: [Difference]
    }

    /// A row of the delivery log. Each attempt has one, and so has each copy that a fault adds.
    public struct Delivery: Decodable, Hashable, Sendable {
        public let id: Int64
        /// When the attempt began, on the world's clock.
        public let at: Timestamp
        /// An aggregated webhook has several jobs, and a test invocation has none.
        public let jobIDs: [JobID]
        public let executorID: Int64?
        /// The first attempt of a run is number 1.
        public let attempt: Int
        /// The webhook's destination, with secrets masked.
        public let url: String
        /// Nil if the receiver did not respond.
        public let status: Int?
        public let outcome: Outcome
        /// Why the attempt failed; nil if it succeeded.
        public let reason: String?
        /// The names of the faults that affected the webhook, separated by commas; nil if none did. `late-run` and
        /// `webhook-late` are not named.
        public let fault: String?

        private enum CodingKeys: String, CodingKey {
            case id, at, attempt, url, status, outcome, reason, fault
            case jobIDs = "jobIds"
            case executorID = "executorId"
        }
    }

    /// A request that a sink received.
    public struct Received: Decodable, Hashable, Sendable {
        /// The time on the world's clock.
        public let at: Timestamp
        public let method: String
        public let path: String
        /// The names are in lower case.
        public let headers: [String: String]
        public let body: String
    }
}
