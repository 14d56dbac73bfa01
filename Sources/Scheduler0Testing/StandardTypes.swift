public import Foundation

// The calls that take a `Span`, a `Timestamp` or a `JobID` also take a `Duration`, a `Date` or an integer. These
// overloads are disfavoured, so that an argument which fits both, such as `.seconds(5)`, is not ambiguous.

extension TestWorld {
    /// Stops the clock at `date`. An overdue job then runs once; use ``advance(to:)`` to get every run.
    @_disfavoredOverload
    public func freeze(at date: Date) async throws { try await freeze(at: Timestamp(date)) }

    /// Moves the clock, runs every job that becomes due, and returns when all webhooks have completed.
    ///
    /// It throws if the clock is not frozen.
    @_disfavoredOverload @discardableResult
    public func advance(by duration: Duration) async throws -> Advance { try await advance(by: Span(duration)) }

    /// Like ``advance(by:)``. With `waitForWorkers`, the clock stays at each run of a local executor until its result
    /// is reported, for at most the webhook timeout.
    @_disfavoredOverload @discardableResult
    public func advance(by duration: Duration, waitForWorkers: Bool) async throws -> Advance {
        try await advance(by: Span(duration), waitForWorkers: waitForWorkers)
    }

    /// Moves the clock, runs every job that becomes due, and returns when all webhooks have completed.
    ///
    /// It throws if the clock is not frozen, or if the date is before the world's time.
    @_disfavoredOverload @discardableResult
    public func advance(to date: Date) async throws -> Advance { try await advance(to: Timestamp(date)) }

    /// Like ``advance(by:waitForWorkers:)``, up to a date.
    @_disfavoredOverload @discardableResult
    public func advance(to date: Date, waitForWorkers: Bool) async throws -> Advance {
        try await advance(to: Timestamp(date), waitForWorkers: waitForWorkers)
    }

    /// Runs a job now, without changing its schedule.
    ///
    /// A failed run is not retried. The call throws for a job of a local executor, or if the quota is used up.
    @_disfavoredOverload @discardableResult
    public func run(_ job: some BinaryInteger) async throws -> Run { try await run(JobID(Int64(clamping: job))) }

    /// Sets what a function of Flask-APScheduler jobs does, such as `tasks:tea`.
    ///
    /// - Parameter message: The message of the exception. Only `.raises` takes one.
    /// - Parameter delay: How long a call takes on the world's clock.
    @_disfavoredOverload
    public func function(_ name: String, result: FunctionResult = .success, message: String? = nil, delay: Duration)
        async throws
    { try await function(name, result: result, message: message, delay: Span(delay)) }
}

extension TestWorld.Sink {
    /// Waits in real time until `count` requests have arrived, and returns all that have.
    ///
    /// Earlier requests count too. It does not move the clock, and throws if `limit` passes first.
    @_disfavoredOverload
    public func wait(for count: Int, within limit: Duration) async throws -> [TestWorld.Received] {
        try await wait(for: count, within: Span(limit))
    }
}

extension TestWorld.Fault {
    /// Applies only where all of these conditions hold. Faults of runs and webhooks take `job` and `executor`, and
    /// ``jobGone`` takes `job`, `method`, `path` and `operation`.
    @_disfavoredOverload
    public func `where`(
        method: String? = nil, path: String? = nil, operation: String? = nil, job: some BinaryInteger,
        executor: Int64? = nil, task: String? = nil
    ) -> Self {
        self.where(
            method: method, path: path, operation: operation, job: TestWorld.JobID(Int64(clamping: job)),
            executor: executor, task: task)
    }

    /// Ends after this long on the world's clock. If the clock is frozen, advance it to end the fault.
    @_disfavoredOverload
    public func lasting(_ duration: Duration) -> Self { lasting(Span(duration)) }

    /// Processes the request at once, and responds after `delay` plus a random part of `jitter`, if given.
    ///
    /// Both are in real time, even if the clock is frozen, and each can be at most an hour.
    @_disfavoredOverload
    public static func slow(delay: Duration, jitter: Duration? = nil) -> Self {
        slow(delay: Span(delay), jitter: jitter.map { Span($0) })
    }

    /// Sends the normal response's body `bytes` bytes at a time, each part after `delay` in real time.
    @_disfavoredOverload
    public static func drip(bytes: Int, delay: Duration) -> Self { drip(bytes: bytes, delay: Span(delay)) }

    /// Postpones a run by `delay` on the world's clock. Its log entry keeps the scheduled time.
    @_disfavoredOverload
    public static func lateRun(by delay: Duration) -> Self { lateRun(by: Span(delay)) }

    /// Sends a webhook after `delay` in real time, or at once if the clock is frozen.
    ///
    /// A delay of 30 s or more acts as ``webhookTimeout``, whatever the world's timeout is.
    @_disfavoredOverload
    public static func webhookSlow(delay: Duration) -> Self { webhookSlow(delay: Span(delay)) }
}

extension TestWorld.Limit<Span> {
    @_disfavoredOverload
    public static func atMost(_ duration: Duration) -> Self { .atMost(Span(duration)) }
}

extension TestWorld.Options {
    /// Starts the clock at `now`. An option that is nil comes from `exec`, a variable or the seed, or has its default.
    @_disfavoredOverload
    public init(
        seed: TestWorld.Seed? = nil, now: Date, clock: TestWorld.ClockMode? = nil, profile: TestWorld.Profile? = nil,
        quirks: [String: Bool] = [:], apiLevel: TestWorld.APILevel? = nil, deliveries: TestWorld.Deliveries? = nil,
        executionQuota: TestWorld.Limit<Int>? = nil, webhookTimeout: TestWorld.Limit<Span>? = nil,
        faults: [TestWorld.Fault] = [], strict: Bool? = nil, acceptDifferences: [String] = [], variant: String? = nil,
        accept: [String] = []
    ) {
        self.init(
            seed: seed, now: Timestamp(now), clock: clock, profile: profile, quirks: quirks, apiLevel: apiLevel,
            deliveries: deliveries, executionQuota: executionQuota, webhookTimeout: webhookTimeout, faults: faults,
            strict: strict, acceptDifferences: acceptDifferences, variant: variant, accept: accept)
    }
}

extension TestWorld.JobID: ExpressibleByStringInterpolation {
    public init(stringLiteral name: String) { self.init(name) }
}
