import ContractReport
import HTTPSyntax
import OpenAPIContract
import Scheduler0API
import Scheduler0Client
import Synchronization
import WireJSON

/// Gives a scenario its clients, accounts and assertions.
struct TestContext: Sendable {
    let scenario: String
    let recorder: Recorder
    var callers: Callers
    let cleanup: Cleanup
    let options: SuiteOptions
    let progress: @Sendable (Check) -> Void
    let random: Mutexed<SeededGenerator>
    /// Whether the clients' exchanges are validated and reported.
    var isRecorded = true
    /// The fields that were wrong when this context's row was created. They fail no further check.
    private(set) var wrongFields: Set<Finding.Expectation.Subject> = []
    /// Is called after a check has failed, and may give it a finding that names the real cause.
    var explainFailure: (@Sendable () async -> Void)?

    var operations: MatchedOperations { recorder.operations }
    var author: String { recorder.author }
    var home: Caller { callers.home }
    /// The client for most requests. It may read, write and execute in the home account.
    var client: Scheduler0 { callers.home.client }

    var permissions: Permissions { recorder.permissions }

    /// Whether the suite may use executions of the home account's quota.
    var maySpendExecutions: Bool { callers.ownsHome || permissions.allow(.usersExecutions) }

    func requireExecutions() throws {
        if !callers.ownsHome, let reason = permissions.objection(to: .usersExecutions) {
            throw skipped(because: reason)
        }
    }

    // MARK: - Checks

    /// Runs one check, which fails if `body` throws or any of its responses violates the OpenAPI document.
    ///
    /// - Returns: The result of `body`, or nil if an expectation failed or it could not run against this server.
    @discardableResult
    func check<Value: Sendable>(
        _ name: String, _ operationID: String? = nil, _ body: () async throws -> Value
    ) async throws(Stop) -> Value? {
        if Task.isCancelled || recorder.end != nil { throw Stop() }
        if skipsAbsentDeprecatedPath(operationID) { return nil }
        let started = ContinuousClock.now
        recorder.beginCheck()
        var value: Value?
        var failure: (any Error)?
        do { value = try await body() } catch { failure = error }
        if failure != nil, Task.isCancelled { throw Stop() }
        await LoopbackRefusal(self).skipIfMet(hasFailed: failure != nil)
        var (changed, isSkipped) = recorder.state.withLock { ($0.seen.changedFields, $0.seen.skipReason != nil) }
        changed.removeAll { wrongFields.contains($0.about) }
        if let mismatch = failure as? Mismatch, wrongFields.contains(mismatch.about), changed.isEmpty {
            recorder.skipCheck(because: "the field was already wrong in the new row")
            isSkipped = true
        }
        if failure != nil || !changed.isEmpty, !isSkipped { await explainFailure?() }
        var seen = recorder.endCheck()
        if skipsAbsentDeprecatedPath(operationID) { return nil }
        // A 403 for a scope that the key lacks says nothing, even if the check expects that status.
        let noScope = failure != nil || changed.isEmpty ? seen.missingScope.map(SkipReason.noScope) : nil
        if let reason = seen.skipReason ?? (failure == nil ? nil : seen.exhaustion) ?? noScope {
            let check = Check(
                name: name, scenario: scenario, operationID: operationID, outcome: .skipped(reason: reason))
            progress(recorder.add(check, seen.findings))
            return nil
        }
        var check = Check(
            name: name, scenario: scenario, operationID: operationID, outcome: .passed,
            durationMilliseconds: (ContinuousClock.now - started) / .milliseconds(1))
        check.progress = failure == nil ? .complete : .stopped
        for error in changed as [any Error] + [failure].compactMap(\.self) {
            seen.findings = Self.findings(seen, after: error, in: check, recorder)
        }
        // The wording of a gateway's page says nothing about the server.
        check = recorder.add(check, (seen.suspect == nil ? seen.warnings : []) + seen.findings)
        progress(check)
        if check.outcome == .failed, options.failsFast { throw Stop() }
        return changed.isEmpty ? value : nil
    }

    /// Runs the check that creates the row of later checks, and returns the row with the context for those. They run
    /// even if some of its fields are wrong, so that a baseline which accepts one field hides no other.
    func checkCreation<Row: Sendable>(
        _ name: String, _ operationID: String, _ body: () async throws -> Row
    ) async throws(Stop) -> (row: Row, test: TestContext)? {
        var (context, flawed): (TestContext, Row?) = (self, nil)
        let row = try await check(name, operationID) {
            let row = try await body()
            context.wrongFields = Set(recorder.state.withLock { $0.seen.changedFields }.map(\.about))
            if !context.wrongFields.isEmpty { flawed = row }
            return row
        }
        return (row ?? flawed).map { ($0, context) }
    }

    func skip(_ name: String, _ operationID: String? = nil, because reason: String) {
        let check = Check(name: name, scenario: scenario, operationID: operationID, outcome: .skipped(reason: reason))
        progress(recorder.add(check, []))
    }

    /// A deprecated path that the server does not have is one skipped check, in place of all the checks of that path.
    private func skipsAbsentDeprecatedPath(_ operationID: String?) -> Bool {
        guard let operationID, recorder.state.withLock({ $0.routes.contains(operationID) }),
            let operation = operations[operationID], operation.isDeprecated, !operation.isCore
        else { return false }
        if recorder.state.withLock({ $0.routes.reportedAsOptional.insert(operationID).inserted }) {
            skip(
                "\(operation.method) \(operation.pathTemplate) is served", operationID,
                because: SkipReason.deprecatedPath)
        }
        return true
    }

    /// Returns the findings of a check that threw `error`. If a gateway interfered, that is reported instead of the
    /// failed expectation.
    static func findings(
        _ seen: Recorder.Seen, after error: any Error, in check: Check, _ recorder: Recorder
    ) -> [Finding] {
        var findings = seen.findings
        if seen.obstacle != nil || findings.contains(where: { $0.fault != nil }) { return findings }
        if let suspect = seen.suspect { return findings + [suspect] }
        let expectation: Finding.Expectation =
            switch error {
            case let mismatch as Mismatch: mismatch.expectation
            case let error as Scheduler0Error:
                .init(expected: "the call to succeed", found: error.description, about: .success)
            default: .init(expected: "no error", found: "\(error)")
            }
        let last = (error as? Mismatch)?.source ?? recorder.last
        // What is excused must not hide the failed expectation, even if it has caused it.
        let index = findings.lastIndex {
            $0.exchange == last?.exchange && $0.isCause(of: expectation) && !recorder.isExcused($0, in: check)
        }
        if let index {
            findings[index].absorb(expectation)
        } else {
            findings.append(
                Finding(
                    operationID: last?.operationID ?? check.operationID, exchange: last?.exchange,
                    expectation: expectation))
        }
        return findings
    }

    // MARK: - Data

    /// An address on the server's own machine at which nothing can listen.
    static let deadAddress = "127.0.0.1:0"
    static let deadURL = "http://\(deadAddress)"
    /// The mock does not warn of a failed webhook whose path has this.
    static let webhookMark = "scheduler0-contract-suite"
    static let deadWebhook = "\(deadURL)/\(webhookMark)"

    /// Returns a name that no row of this run or an earlier one has, such as `jobs-19b2c3d4e5f-4f2a91c0`.
    func unique(_ prefix: String? = nil) -> String {
        let number = random.withLock { $0.next() & 0xFFFF_FFFF }
        return "\(prefix ?? scenario)-\(recorder.runMark)-\(String(number, radix: 16))"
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
