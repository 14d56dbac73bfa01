import Synchronization

/// Measures by how much a counter changes. It may show a write late, but nothing waits for that until one has.
struct Counter: Sendable {
    /// The document allows five seconds.
    static let lag = Duration.milliseconds(5_500)

    private let test: TestContext
    private let read: @Sendable () async throws -> Int64
    private let hasSettled: Bool
    let before: Int64

    /// - Parameter settles: False if the counter is known to have settled.
    init(_ test: TestContext, settles: Bool = true, _ read: @escaping @Sendable () async throws -> Int64) async throws {
        (self.test, self.read, hasSettled) = (test, read, test.hasLaggingCounter)
        if settles { try await test.letCountersSettle(reading: read) }
        before = try await read()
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

    /// Returns what a request that has just been sent has added.
    ///
    /// - Parameters:
    ///   - expected: The results that need no second look.
    ///   - send: Repeats the request, in case the first reading lacked an earlier write.
    func change(expecting expected: [Int64], repeating send: () async throws -> Void) async throws -> Int64 {
        if hasSettled { try await test.letCountersSettle(reading: read) }
        let first = try await read() &- before
        if expected.contains(first) || test.isCached { return first }
        if try await change(until: { $0 != 0 }) == 0 { return 0 }
        try await Task.sleep(for: Counter.lag)
        let settled = try await read() &- before
        if settled != first { test.noteLaggingCounter() }
        if expected.contains(settled) || hasSettled || settled == first && !expected.contains(0) { return settled }
        try await send()
        try await Counter.settle(reading: read)
        return try await read() &- before &- settled
    }

    /// Sends a request, and returns what it has added.
    func change(expecting expected: Int64..., by send: () async throws -> Void) async throws -> Int64 {
        try await send()
        return try await change(expecting: expected, repeating: send)
    }
}

extension TestContext {
    var hasLaggingCounter: Bool { recorder.state.withLock { $0.hasLaggingCounter } }

    fileprivate func noteLaggingCounter() { recorder.state.withLock { $0.hasLaggingCounter = true } }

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

    func expectCounter(_ expected: Int64, _ what: String, _ read: () async throws -> Int64) async throws {
        try expectEqual(await counter(read) { $0 == expected }, expected, what)
    }
}
