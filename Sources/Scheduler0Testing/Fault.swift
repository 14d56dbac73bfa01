extension TestWorld {
    /// A failure from the catalogue, which `scheduler0-mock faults` explains.
    ///
    /// ```swift
    /// try await world.fault(.status(503).times(1).where(operation: "createJobs"))
    /// ```
    ///
    /// By default it applies to every match until it is switched off. Methods such as ``times(_:)`` return a narrower
    /// copy.
    public struct Fault: Hashable, Sendable {
        /// The name in the catalogue, such as `no-leader`, or the one from ``named(_:)``. The logs show it.
        public let name: String
        /// The body of `PUT faults/{name}`, including `times`, `where` and the other conditions.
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

        /// Applies to every n-th match after the skipped ones, so `every(3)` lets the first two pass.
        public func every(_ count: Int) -> Self { setting(["every": .number(count)]) }

        /// Applies with a probability from 0 to 1, drawn from the world's random seed.
        public func chance(_ probability: Double) -> Self { setting(["chance": .double(probability)]) }

        /// Ends after this long on the world's clock. If the clock is frozen, advance it to end the fault.
        public func lasting(_ span: Span) -> Self { setting(["for": .duration(span)]) }

        /// Applies only to the requests, runs or tasks that meet all of these conditions.
        ///
        /// Faults of requests take `method`, `path` and `operation`, those of runs and webhooks take `job` and
        /// `executor`, and those of tasks take `task`. ``jobGone`` also takes `job`. Switching a fault on throws if it
        /// has a condition that it does not take.
        ///
        /// - Parameters:
        ///   - path: A path such as `/jobs`. `{id}` matches any ID, and a trailing `*` any suffix.
        ///   - operation: An operation ID such as `createJobs`. `scheduler0-mock routes` lists them.
        ///   - task: The task's service: `create_job`, `backup-database` or `restore-database`.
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

        /// Gives the response of the fault `status` these headers, in place of its own of the same names.
        public func headers(_ values: [String: String]) -> Self {
            setting([
                "headers": .object(JSONObject(values.sorted { $0.key < $1.key }.map { ($0.key, .string($0.value)) }))
            ])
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

    /// Responds with 502 and an HTML error page. The request is not processed.
    public static let gatewayPage = Self("gateway-page")
    /// Responds with 401 `credential expired` to requests that need authentication, even the operator's.
    public static let keyRevoked = Self("key-revoked")
    /// Gives the dates in a successful Scheduler0 response nine decimals and an offset other than zero. Each is still
    /// the same instant to the millisecond.
    public static let preciseDates = Self("precise-dates")
    /// Adds an unknown field to each object that `openapi.json` describes in a successful Scheduler0 response.
    public static let newField = Self("new-field")
    /// Processes the request, and then resets the connection (RST) instead of responding.
    public static let reset = Self("reset")
    /// Processes the request, and then sends invalid HTTP instead of the response.
    public static let garbage = Self("garbage")
    /// Processes the request, but sends no response. The connection stays open.
    public static let stall = Self("stall")
    /// Responds normally. When the client reuses the connection, it closes without a response.
    public static let closedKeepAlive = Self("closed-keep-alive")

    /// Responds with a status from 200 to 599. The request is not processed.
    ///
    /// - Parameters:
    ///   - body: A string is sent without quotes, and any other value as JSON. The default is an error in the API's
    ///     format.
    ///   - retryAfterSeconds: The value of the header `Retry-After`, which is absent by default.
    public static func status(_ status: Int, body: JSON? = .none, retryAfterSeconds: Int? = nil) -> Self {
        Self("status").setting([
            "status": .number(status), "body": body, "retryAfter": retryAfterSeconds.map(JSON.number),
        ])
    }

    /// Responds with a status from 200 to 599. The request is not processed.
    ///
    /// With `documented`, the body is the example that `openapi.json` has for the operation, status and profile. If
    /// there is none, it is an error in the API's format.
    public static func status(_ status: Int, documented: Bool) -> Self {
        Self.status(status).setting(["documented": .bool(documented)])
    }

    /// Processes the request at once, and responds after `delay` plus a random part of `jitter`, if given.
    ///
    /// Both are in real time, even if the clock is frozen, and each can be at most an hour.
    public static func slow(delay: Span, jitter: Span? = nil) -> Self {
        Self("slow").setting(["delay": .duration(delay), "jitter": jitter.map(JSON.duration)])
    }

    /// Processes the request, and closes the connection after `bytes` bytes of the response's body, or at the latest
    /// before its last byte. `bytes` must be at least 1.
    public static func cut(bytes: Int) -> Self {
        Self("cut").setting(["bytes": .number(bytes)])
    }

    /// Sends the normal response's body `bytes` bytes at a time, each part after `delay` in real time.
    public static func drip(bytes: Int, delay: Span) -> Self {
        Self("drip").setting(["bytes": .number(bytes), "delay": .duration(delay)])
    }

    // MARK: - Cluster and AI

    /// Responds with 503 `peer cannot accept requests` to reads, writes and the health check. Most `/cluster`
    /// operations still work.
    public static let starting = Self("starting")
    /// Responds to writes with 503 `… node is the leader but cannot accept requests yet`. Reads work.
    public static let leaderNotReady = Self("leader-not-ready")
    /// Responds to writes with 503 `… failed to parse leader node id in etcd`, as during an election. Reads work.
    public static let noLeader = Self("no-leader")
    /// Responds to writes with 500 `server not raft leader`, and does not process them. Reads work.
    public static let writeFailure = Self("write-failure")
    /// Responds to the first write with 500, and to later ones with 503. Reads work.
    ///
    /// By default it ends after 15 s on the world's clock. If the clock is frozen, advance it to end the fault.
    public static let leaderChange = Self("leader-change")
    /// Responds with 429 to requests that use an AI quota. The `X-RateLimit-…` headers show 0 remaining.
    public static let aiQuotaUsed = Self("ai-quota-used")
    /// Responds to prompts with 402, as when the platform's AI credits are used up.
    public static let noCredits = Self("no-credits")
    /// Responds with 503 to `/ai/prompt/classify` and `/ai/suggestions/analyze`. Prompts succeed without
    /// `classification`.
    public static let classifierDown = Self("classifier-down")

    /// Redirects writes with 302 to the same world, which serves them as the leader. Reads work.
    public static let follower = Self("follower")

    /// Redirects writes with 302 to the same path under `leader`, a base URL without `/api/v1`. Reads work.
    public static func follower(leader: String) -> Self {
        Self("follower").setting(["leader": .string(leader)])
    }

    /// Responds to prompts with 500 `all prompt executors failed: …` if all of the account's models fail.
    ///
    /// - Parameter models: How many fail, counted from the first; by default all. If one is left, it responds.
    public static func modelsFail(models: Int? = nil) -> Self {
        Self("models-fail").setting(["models": models.map(JSON.number)])
    }

    // MARK: - Tasks, jobs, runs and webhooks

    /// Leaves an async task in progress (state 1), with its work undone. A read of it returns after one second.
    public static let taskStuck = Self("task-stuck")
    /// Creates each job of `POST /jobs` twice. The task's output has the second copies' IDs instead of the jobs.
    public static let taskRepeated = Self("task-repeated")
    /// Skips a due run without logging it. Later runs continue.
    public static let missedRun = Self("missed-run")
    /// Calls the executor twice for one run. Nothing marks the repeat, and only the original decides the outcome.
    public static let duplicateRun = Self("duplicate-run")
    /// Calls the executor, but neither logs the result nor retries a failure. Later runs continue.
    public static let lostResult = Self("lost-result")
    /// Fails the attempt with a timeout, and sends no webhook. That takes 30 s, or no time if the clock is frozen.
    public static let webhookTimeout = Self("webhook-timeout")
    /// Fails the attempt as if the receiver had refused the connection. No webhook is sent.
    public static let webhookRefused = Self("webhook-refused")
    /// Returns a finished task as still in progress (state 1), without output. Set the number of such reads with
    /// ``times(_:)``.
    public static let taskUnfinished = Self("task-unfinished")
    /// Deletes a job just before `PUT /jobs/{id}` updates it, so the response is 404. Under the quirk
    /// `deleted-jobs-come-back`, the update restores the job instead.
    public static let jobGone = Self("job-gone")
    /// Sends a webhook again after the receiver has accepted it.
    public static let webhookTwice = Self("webhook-twice")
    /// Sends two copies of a webhook at once, even to a handler that otherwise gets one at a time. The run succeeds if
    /// either is accepted.
    public static let webhookOverlap = Self("webhook-overlap")
    /// Sends a copy with a wrong secret before the real webhook. If the receiver rejects that copy, it also gets one
    /// without a secret. A sink gets the real webhook first.
    public static let wrongSecret = Self("wrong-secret")
    /// Sends the webhook of a new job that is due within 10 s before `POST /jobs` has returned.
    public static let webhookEarly = Self("webhook-early")
    /// Delays a run that is due between 23:30 and midnight in its job's time zone until 00:01, unless the next run is
    /// due by then. To delay any run, use `lateRun(by:)`.
    public static let webhookLate = Self("webhook-late")
    /// Adds an unknown field to a webhook's body and to its `job`. The job's `data` is unchanged.
    public static let webhookNewField = Self("webhook-new-field")

    /// Puts other people's rows first in the API's lists of jobs, and in its lists of executions that are not empty.
    ///
    /// The jobs' data has the form of yours. They can be read and deleted, but never change or run.
    ///
    /// - Parameter count: The number of jobs, from 1 to 10,000; by default 120.
    public static func otherJobs(count: Int? = nil) -> Self {
        Self("other-jobs").setting(["count": count.map(JSON.number)])
    }

    /// Ends an async task as failed (state 3). `POST /jobs` still returns 202, but creates no job.
    ///
    /// - Parameter output: The task's whole output; by default a JSON error that says `database is locked`.
    public static func taskFails(output: String? = nil) -> Self {
        Self("task-fails").setting(["output": output.map(JSON.string)])
    }

    /// Postpones a run by `delay` on the world's clock. Its log entry keeps the scheduled time.
    public static func lateRun(by delay: Span) -> Self {
        Self("late-run").setting(["by": .duration(delay)])
    }

    /// Ends the attempt as if the receiver had returned `status`, which is a failure from 400 on. No webhook is sent.
    public static func webhookStatus(_ status: Int) -> Self {
        Self("webhook-status").setting(["status": .number(status)])
    }

    /// Sends a webhook after `delay` in real time, or at once if the clock is frozen.
    ///
    /// A delay of 30 s or more acts as ``webhookTimeout``, whatever the world's timeout is.
    public static func webhookSlow(delay: Span) -> Self {
        Self("webhook-slow").setting(["delay": .duration(delay)])
    }
}
