import ContractReport
import HTTPSyntax
import OpenAPIContract
import Scheduler0API
import Scheduler0Client
import Synchronization
import WireJSON

#if canImport(FoundationEssentials)
    import FoundationEssentials
#else
    import Foundation
#endif

/// Gives a scenario its clients, accounts and assertions.
struct TestContext: Sendable {
    let scenario: String
    let recorder: Recorder
    let callers: Callers
    let cleanup: Cleanup
    let options: SuiteOptions
    let progress: @Sendable (Check) -> Void
    let random: Mutexed<SeededGenerator>

    var document: OpenAPIDocument { recorder.document }
    var author: String { recorder.author }
    var home: Caller { callers.home }
    /// The client for most requests. It may read, write and execute in the home account.
    var client: Scheduler0 { callers.home.client }

    // MARK: - Checks

    /// Runs one check, which fails if `body` throws or any of its responses violates the OpenAPI document.
    ///
    /// - Returns: The result of `body`, or nil if it threw or could not run against this server.
    @discardableResult
    func check<Value: Sendable>(
        _ name: String, _ operationID: String? = nil, _ body: () async throws -> Value
    ) async throws(Stop) -> Value? {
        if Task.isCancelled || recorder.end != nil { throw Stop() }
        let started = ContinuousClock.now
        recorder.beginCheck()
        var value: Value?
        var failure: (any Error)?
        do { value = try await body() } catch { failure = error }
        if failure != nil, Task.isCancelled { throw Stop() }
        let seen = recorder.endCheck()
        if let reason = seen.skipReason {
            let check = Check(
                name: name, scenario: scenario, operationID: operationID, outcome: .skipped(reason: reason))
            progress(recorder.add(check, seen.findings))
            return nil
        }
        if failure != nil, seen.findings.isEmpty, let scope = seen.missingScope {
            skip(name, operationID, because: SkipReason.noScope(scope))
            return nil
        }
        let check = recorder.add(
            Check(
                name: name, scenario: scenario, operationID: operationID, outcome: .passed,
                durationMilliseconds: (ContinuousClock.now - started) / .milliseconds(1)),
            failure.map { Self.findings(seen, after: $0, operationID, recorder) } ?? seen.findings)
        progress(check)
        if check.outcome == .failed, options.failsFast { throw Stop() }
        return value
    }

    func skip(_ name: String, _ operationID: String? = nil, because reason: String) {
        let check = Check(name: name, scenario: scenario, operationID: operationID, outcome: .skipped(reason: reason))
        progress(recorder.add(check, []))
    }

    /// Returns the findings of a check that threw `error`. If a gateway interfered, that is reported instead of the
    /// failed expectation.
    static func findings(
        _ seen: Recorder.Seen, after error: any Error, _ operationID: String?, _ recorder: Recorder
    ) -> [Finding] {
        var findings = seen.findings
        if findings.contains(where: { $0.fault != nil }) { return findings }
        if let suspect = seen.suspect { return findings + [suspect] }
        let expectation: Finding.Expectation =
            switch error {
            case let mismatch as Mismatch:
                .init(expected: mismatch.expected, found: mismatch.found, about: mismatch.about)
            case let error as Scheduler0Error:
                .init(expected: "the call to succeed", found: error.description, about: .success)
            default: .init(expected: "no error", found: "\(error)")
            }
        let last = (error as? Mismatch)?.source ?? recorder.last
        if let index = findings.lastIndex(where: { $0.exchange == last?.exchange }) {
            findings[index].absorb(expectation)
        } else {
            findings.append(
                Finding(
                    operationID: last?.operationID ?? operationID, exchange: last?.exchange, expectation: expectation))
        }
        return findings
    }

    // MARK: - Data

    /// Returns a name that no row of this run or an earlier one has, such as `jobs-19b2c3d4e5f-4f2a91c0`.
    func unique(_ prefix: String? = nil) -> String {
        let number = random.withLock { $0.next() & 0xFFFF_FFFF }
        return "\(prefix ?? scenario)-\(recorder.runMark)-\(String(number, radix: 16))"
    }

    /// Creates jobs and waits for their async task, up to the run's task timeout.
    func made(by client: Scheduler0, _ jobs: [JobCreate]) async throws -> [Job] {
        let task = try await client.waitForTask(submit(jobs, by: client), atMost: options.taskTimeout)
        guard let made = try? JSONDecoder().decode([Job].self, from: Data(task.output.utf8)) else {
            throw Mismatch(expected: "the jobs in the task's output", found: "\"\(task.output.prefix(200))\"")
        }
        return made
    }

    /// Posts jobs and returns their task's ID, from `Location` if the response body cannot be decoded.
    func submit(_ jobs: [JobCreate], by client: Scheduler0) async throws -> String {
        do throws(Scheduler0Error) {
            return try await client.createJobs(jobs)
        } catch {
            let location = recorder.last?.exchange.responseHeaders["Location"]
            guard case .undecodable(status: 202, _, _) = error, let id = location?.split(separator: "/").last
            else { throw error }
            return String(id)
        }
    }

    /// The rows of consecutive pages. The SDK's sequences would hide a server's repeated rows.
    func rowsOfAllPages<Item>(_ page: (_ offset: Int64) async throws -> Page<Item>) async throws -> [Item] {
        var rows: [Item] = []
        while true {
            let next = try await page(Int64(rows.count))
            rows += next.items
            if next.items.isEmpty || rows.count >= next.total { return rows }
        }
    }

    func number(below limit: Int64) -> Int64 {
        Int64(random.withLock { $0.next() % UInt64(max(limit, 1)) })
    }
}

/// A value behind a lock.
final class Mutexed<Value: Sendable>: Sendable {
    private let mutex: Mutex<Value>

    init(_ value: Value) { mutex = Mutex(value) }

    func withLock<Result: Sendable>(_ body: (inout sending Value) -> sending Result) -> Result { mutex.withLock(body) }
}
