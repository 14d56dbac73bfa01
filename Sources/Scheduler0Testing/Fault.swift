extension TestWorld {
    /// A failure from the catalogue, which `scheduler0-mock faults` explains.
    ///
    /// ```swift
    /// try await world.fault(.status(503).times(1).where(operation: "createJobs"))
    /// ```
    public struct Fault: Hashable, Sendable {
        public let name: String
        public private(set) var parameters: JSONObject

        /// Any fault, as `PUT faults/{name}` takes it.
        public init(_ name: String, _ parameters: JSONObject = [:]) {
            self.name = name
            self.parameters = parameters
        }

        /// Applies at most this many times.
        public func times(_ count: Int) -> Self { setting(["times": .number(count)]) }

        /// Skips this many matches first.
        public func after(_ count: Int) -> Self { setting(["after": .number(count)]) }

        /// Applies to every n-th match.
        public func every(_ count: Int) -> Self { setting(["every": .number(count)]) }

        /// Applies with a probability from 0 to 1, drawn from the world's random seed.
        public func chance(_ probability: Double) -> Self { setting(["chance": .double(probability)]) }

        /// Ends after this long on the world's clock.
        public func lasting(_ span: Span) -> Self { setting(["for": .duration(span)]) }

        /// Applies only to the requests, runs or tasks that meet all of these conditions.
        public func `where`(
            method: String? = nil, path: String? = nil, operation: String? = nil, job: JobID? = nil,
            executor: Int64? = nil, task: String? = nil
        ) -> Self {
            let conditions = Self(name, parameters["where"]?.objectValue ?? [:]).setting([
                "method": method.map(JSON.string), "path": path.map(JSON.string),
                "operation": operation.map(JSON.string), "job": job?.json, "executor": executor.map(JSON.int),
                "task": task.map(JSON.string),
            ])
            return setting(["where": .object(conditions.parameters)])
        }

        /// Gives the fault a name of its own, so that it can be on twice with different parameters.
        public func named(_ newName: String) -> Self {
            Self(newName, parameters).setting(["fault": parameters["fault"] ?? .string(name)])
        }

        private func setting(_ fields: KeyValuePairs<String, JSON?>) -> Self {
            var fault = self
            for case (let field, let value?) in fields { fault.parameters[field] = value }
            return fault
        }
    }
}

extension TestWorld.Fault {
    // MARK: - Responses and connections

    public static let gatewayPage = Self("gateway-page")
    public static let keyRevoked = Self("key-revoked")
    public static let preciseDates = Self("precise-dates")
    public static let newField = Self("new-field")
    public static let reset = Self("reset")
    public static let garbage = Self("garbage")
    public static let stall = Self("stall")
    public static let closedKeepAlive = Self("closed-keep-alive")

    public static func status(_ status: Int, body: JSON? = .none, retryAfterSeconds: Int? = nil) -> Self {
        Self("status").setting([
            "status": .number(status), "body": body, "retryAfter": retryAfterSeconds.map(JSON.number),
        ])
    }

    /// With `documented`, the body is the example that `openapi.json` has for the operation and status.
    public static func status(_ status: Int, documented: Bool) -> Self {
        Self.status(status).setting(["documented": .bool(documented)])
    }

    public static func slow(delay: Span, jitter: Span? = nil) -> Self {
        Self("slow").setting(["delay": .duration(delay), "jitter": jitter.map(JSON.duration)])
    }

    public static func cut(bytes: Int) -> Self {
        Self("cut").setting(["bytes": .number(bytes)])
    }

    public static func drip(bytes: Int, delay: Span) -> Self {
        Self("drip").setting(["bytes": .number(bytes), "delay": .duration(delay)])
    }

    // MARK: - Cluster and AI

    public static let starting = Self("starting")
    public static let leaderNotReady = Self("leader-not-ready")
    public static let noLeader = Self("no-leader")
    public static let writeFailure = Self("write-failure")
    public static let leaderChange = Self("leader-change")
    public static let aiQuotaUsed = Self("ai-quota-used")
    public static let noCredits = Self("no-credits")
    public static let classifierDown = Self("classifier-down")

    public static func follower(leader: String) -> Self {
        Self("follower").setting(["leader": .string(leader)])
    }

    public static func modelsFail(models: Int? = nil) -> Self {
        Self("models-fail").setting(["models": models.map(JSON.number)])
    }

    // MARK: - Tasks, jobs, runs and webhooks

    public static let taskStuck = Self("task-stuck")
    public static let taskRepeated = Self("task-repeated")
    public static let missedRun = Self("missed-run")
    public static let duplicateRun = Self("duplicate-run")
    public static let lostResult = Self("lost-result")
    public static let webhookTimeout = Self("webhook-timeout")
    public static let webhookRefused = Self("webhook-refused")
    public static let taskUnfinished = Self("task-unfinished")
    public static let jobGone = Self("job-gone")
    public static let webhookTwice = Self("webhook-twice")
    public static let webhookOverlap = Self("webhook-overlap")
    public static let wrongSecret = Self("wrong-secret")
    public static let webhookEarly = Self("webhook-early")
    public static let webhookLate = Self("webhook-late")
    public static let webhookNewField = Self("webhook-new-field")

    public static func otherJobs(count: Int? = nil) -> Self {
        Self("other-jobs").setting(["count": count.map(JSON.number)])
    }

    public static func taskFails(output: String? = nil) -> Self {
        Self("task-fails").setting(["output": output.map(JSON.string)])
    }

    public static func lateRun(by delay: Span) -> Self {
        Self("late-run").setting(["by": .duration(delay)])
    }

    public static func webhookStatus(_ status: Int) -> Self {
        Self("webhook-status").setting(["status": .number(status)])
    }

    public static func webhookSlow(delay: Span) -> Self {
        Self("webhook-slow").setting(["delay": .duration(delay)])
    }
}
