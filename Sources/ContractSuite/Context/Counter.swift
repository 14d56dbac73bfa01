import Synchronization

/// Measures by how much a counter changes. It may show a write late, but nothing waits for that until one has.
struct Counter: Sendable {
    /// The document allows five seconds.
    static let lag = Duration.milliseconds(5_500)

    private let test: TestContext
    private let read: @Sendable () async throws -> Int64
    let before: Int64

    /// - Parameter settles: Whether to wait first, because the counter may lack an earlier write. A server whose
    ///   counters have lagged gets that wait by default.
    init(_ test: TestContext, settles: Bool? = nil, _ read: @escaping @Sendable () async throws -> Int64) async throws {
        (self.test, self.read) = (test, read)
        if settles ?? test.hasLaggingCounter { try await Counter.settle(reading: read) }
        before = try await read()
    }

    /// Whether a new measurement must wait. It need not if this counter already shows what has been added to it.
    func mayLag(behind amounts: [Int64]) async -> Bool {
        guard !test.hasLaggingCounter, let value = try? await read() else { return test.hasLaggingCounter }
        return !amounts.contains(value &- before) && !test.isCached
    }

    /// Waits until a counter shows all earlier writes. It reads first, since a cache may refresh only when it is read.
    static func settle<Value>(reading read: () async throws -> Value) async throws {
        _ = try await read()
        try await Task.sleep(for: lag)
    }

    /// Waits briefly for a change that `isComplete` accepts, and returns the change so far.
    func change(until isComplete: (Int64) -> Bool) async throws -> Int64 {
        try await test.poll(deadline: test.shortDeadline, { try await read() &- before }, until: isComplete)
    }

    /// Returns what a request that has just been sent has added. Only a part of the amount can be a sign of lag.
    func change(expecting amount: Int64, deadline: ContinuousClock.Instant = .now + lag) async throws -> Int64 {
        func isFinal(_ change: Int64) -> Bool { !(0..<amount).contains(change) }
        try await test.letCountersSettle(reading: read)
        let first = try await read() &- before
        if isFinal(first) || test.isCached { return first }
        let late = try await test.poll(deadline: deadline, { try await read() &- before }, until: isFinal)
        if late != first { test.noteLaggingCounter() }
        guard late == amount else { return late }
        try await Counter.settle(reading: read)
        return try await read() &- before
    }
}

extension TestContext {
    var hasLaggingCounter: Bool { recorder.state.withLock { $0.hasLaggingCounter } }

    fileprivate func noteLaggingCounter() { recorder.state.withLock { $0.hasLaggingCounter = true } }

    /// Whether a counter may still lack a write of another scenario.
    func mayLag(behind kind: CounterWrites.Kind) -> Bool {
        let isRecent = recorder.state.withLock { $0.counterWrites.hasWrite(of: kind, within: Counter.lag) }
        return hasLaggingCounter || isRecent && !permissions.isMock
    }

    /// Waits only on a server whose counters have lagged.
    func letCountersSettle<Value>(reading read: () async throws -> Value) async throws {
        if hasLaggingCounter { try await Counter.settle(reading: read) }
    }

    /// Reads a counter until it has the expected value or can lag no longer, and returns the last reading.
    func counter<Value>(_ read: () async throws -> Value, until isExpected: (Value) -> Bool) async throws -> Value {
        let first = try await read()
        if isExpected(first) || isCached { return first }
        let last = try await poll(deadline: .now + Counter.lag, read, until: isExpected)
        if isExpected(last) { noteLaggingCounter() }
        return last
    }

    /// - Parameter earlier: The values that the counter has had before, and may still show.
    func expectCounter(_ expected: Int64, after earlier: [Int64], _ what: String, _ read: () async throws -> Int64)
        async throws
    {
        try expectEqual(await counter(read) { !earlier.contains($0) }, expected, what)
    }
}
