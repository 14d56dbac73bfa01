public import Foundation

// The calls that take a `Span`, a `Timestamp` or a `JobID` also take a `Duration`, a `Date` or an integer. These
// overloads are disfavoured, so that an argument which fits both, such as `.seconds(5)`, is not ambiguous.

extension TestWorld {
    /// Sets the clock. An overdue job then runs once.
    @_disfavoredOverload
    public func freeze(at date: Date) async throws { try await freeze(at: Timestamp(date)) }

    /// Moves the clock, runs every job that becomes due, and returns when all webhooks have completed.
    @_disfavoredOverload @discardableResult
    public func advance(by duration: Duration) async throws -> Advance { try await advance(by: Span(duration)) }

    @_disfavoredOverload @discardableResult
    public func advance(by duration: Duration, waitForWorkers: Bool) async throws -> Advance {
        try await advance(by: Span(duration), waitForWorkers: waitForWorkers)
    }

    /// Moves the clock, runs every job that becomes due, and returns when all webhooks have completed.
    @_disfavoredOverload @discardableResult
    public func advance(to date: Date) async throws -> Advance { try await advance(to: Timestamp(date)) }

    @_disfavoredOverload @discardableResult
    public func advance(to date: Date, waitForWorkers: Bool) async throws -> Advance {
        try await advance(to: Timestamp(date), waitForWorkers: waitForWorkers)
    }

    /// Runs a job now, without changing its schedule.
    @_disfavoredOverload @discardableResult
    public func run(_ job: some BinaryInteger) async throws -> Run { try await run(JobID(Int64(clamping: job))) }

    @_disfavoredOverload
    public func function(_ name: String, result: FunctionResult = .success, message: String? = nil, delay: Duration)
        async throws
    { try await function(name, result: result, message: message, delay: Span(delay)) }
}

extension TestWorld.Sink {
    @_disfavoredOverload
    public func wait(for count: Int, within limit: Duration) async throws -> [TestWorld.Received] {
        try await wait(for: count, within: Span(limit))
    }
}

extension TestWorld.Fault {
    @_disfavoredOverload
    public func `where`(
        method: String? = nil, path: String? = nil, operation: String? = nil, job: some BinaryInteger,
        executor: Int64? = nil, task: String? = nil
    ) -> Self {
        self.where(
            method: method, path: path, operation: operation, job: TestWorld.JobID(Int64(clamping: job)),
            executor: executor, task: task)
    }

    @_disfavoredOverload
    public func lasting(_ duration: Duration) -> Self { lasting(Span(duration)) }

    @_disfavoredOverload
    public static func slow(delay: Duration, jitter: Duration? = nil) -> Self {
        slow(delay: Span(delay), jitter: jitter.map { Span($0) })
    }

    @_disfavoredOverload
    public static func drip(bytes: Int, delay: Duration) -> Self { drip(bytes: bytes, delay: Span(delay)) }

    @_disfavoredOverload
    public static func lateRun(by delay: Duration) -> Self { lateRun(by: Span(delay)) }

    @_disfavoredOverload
    public static func webhookSlow(delay: Duration) -> Self { webhookSlow(delay: Span(delay)) }
}

extension TestWorld.Limit<Span> {
    @_disfavoredOverload
    public static func atMost(_ duration: Duration) -> Self { .atMost(Span(duration)) }
}

extension TestWorld.Options {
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
