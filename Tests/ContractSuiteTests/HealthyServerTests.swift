import ContractReport
import ContractSuite
import Foundation
import MockCore
import MockServer
import OpenAPIContract
import Scheduler0Client
import SeededTesting
import Sockets
import TestTraits
import Testing
import WireJSON

/// The suite is green on a server that keeps the contract, in memory and on a file, at both API levels.
@Suite(.alone)
struct HealthyServerTests {
    static let servers = APILevel.allCases.flatMap { level in [true, false].map { (level, $0) } }

    @Test(arguments: Sample.rows(servers, oneIn: 4, test: "theWholeSuiteIsGreen"))
    func theWholeSuiteIsGreen(level: APILevel, onFile: Bool) async throws {
        let name = "contract-suite-\(ProcessInfo.processInfo.processIdentifier)-\(level)-\(onFile)"
        let folder = FileManager.default.temporaryDirectory.appendingPathComponent(name)
        try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
        defer { try? FileManager.default.removeItem(at: folder) }
        let file = onFile ? folder.appendingPathComponent("world.db").path : nil
        let server = try await TestServer.start(apiLevel: level, database: file)
        var options = SuiteOptions()
        let (inbox, listener) = try await WebhookInbox.listening()
        options.inbox = inbox
        // Without this, the run works in a copy of the world, which is in memory.
        options.mayHarm = onFile
        let report = try await Suite(server.target, options).run()
        try await listener.close(within: .zero)
        try await server.stop()
        for finding in report.findings { Issue.record("\(Self.words(finding))") }
        #expect(!report.hasFailed)
        #expect(report.counts.skipped == 0)
        #expect(report.coverage.provocablePercentage == 100 && report.coverage.seenOperationCount == 79)
        for pair in report.coverage.unseenPairs { #expect(report.coverage.reasons[pair] != nil, "\(pair)") }
        try Self.expectEveryReleasedTitleToHaveASuccessor(in: report)
    }

    /// What the real server is known for is listed, and is no contract violation; anything else is one.
    @Test(.needsOptimisation) func theRealServersQuirksAreKnownDeviations() async throws {
        let server = try await TestServer.start { $0.world.profile = .server }
        var options = SuiteOptions()
        options.profile = .server
        let report = try await Suite(server.target, options).run()
        for finding in report.findings where finding.severity == .violation { Issue.record("\(Self.words(finding))") }
        #expect(report.counts.knownDeviations >= 15)
        try await server.stop()
    }

    /// Accounts cannot be deleted, so a second run must need no new ones.
    @Test func accountsOfEarlierRunsAreUsedAgain() async throws {
        let server = try await TestServer.start {
            $0.world.seed = .empty
            $0.admin = .nobody
        }
        var options = SuiteOptions()

        // The scenarios that ask for an account of the suite's own.
        options.only = [
            "accounts", "features", "ai-settings", "prompt", "schedule", "isolation", "quotas", "executions",
        ]
        let target = SuiteTarget(baseURL: server.running.baseURL, operatorLogin: ("username", "password"))
        let first = try await Suite(target, options).run()
        let second = try await Suite(target, options).run()
        for finding in first.findings + second.findings { Issue.record("\(Self.words(finding))") }
        #expect(first.notes.contains { $0.hasPrefix("accounts made: ") })
        #expect(!second.notes.contains { $0.hasPrefix("accounts made: ") })
        var staying = target
        staying.account = 2
        staying.staysInAccount = true
        let third = try await Suite(staying, options).run()
        for finding in third.findings { Issue.record("\(Self.words(finding))") }
        #expect(!third.notes.contains { $0.hasPrefix("accounts made: ") })
        try await server.stop()
    }

    /// The ids of a seed have gaps, and an account whose quotas are used up is of no use to the next run.
    @Test(.needsOptimisation) func aSecondRunMakesOneAccount() async throws {
        let server = try await TestServer.start { _ in }
        var options = SuiteOptions()
        options.only = ["quotas"]
        options.mayHarm = true
        let made = try await [Suite(server.target, options).run(), Suite(server.target, options).run()].map { report in
            report.notes.first { $0.hasPrefix("accounts made: ") }?.split(separator: ";")[0].split(separator: ",").count
        }
        #expect(made == [3, 1])
        try await server.stop()
    }

    /// Baselines name checks by their titles.
    private static func expectEveryReleasedTitleToHaveASuccessor(in report: Report) throws {
        let releases = [
            "48bf352", "284c0ab", "1afe4c1", "6f13c3d", "1e99546", "46fdd14", "cceba55", "3c58861", "c9c277f",
            "c5d90d6",
        ]
        let titles = try releases.flatMap { release in
            let file = URL(fileURLWithPath: #filePath).appendingPathComponent(
                "../../../Fixtures/releases/\(release)/contract-checks.txt")
            return try String(contentsOf: file.standardized, encoding: .utf8).split(separator: "\n").map(String.init)
        }
        let released = Set(titles)
        let current = Set(report.checks.map(\.fullName))
        let former = Set(report.checks.flatMap(FormerTitles.names))
        let lost = released.subtracting(current).subtracting(former)
        #expect(lost.isEmpty, "add these to FormerTitles")
        let reused = former.intersection(current)
        #expect(reused.isEmpty, "a new baseline with such a title would accept other checks too")
    }

    private static func words(_ finding: Finding) -> String {
        let request = finding.exchange.map { "\($0.method) \($0.url) \($0.status ?? 0)" } ?? ""
        let expectation = finding.expectation.map { "expected \($0.expected), found \($0.found)" } ?? ""
        return "\(finding.checkName ?? ""): \(request) \(expectation) \(finding.violations.map(\.description))"
    }
}
