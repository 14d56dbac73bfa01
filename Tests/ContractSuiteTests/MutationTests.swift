import ContractReport
import ContractSuite
import Foundation
import MockCore
import MockServer
import OpenAPIContract
import SeededTesting
import Sockets
import TestTraits
import Testing
import WireJSON

/// Each change of a server gets its verdict, whether or not the server has the real one's quirks.
@Suite(.alone)
struct MutationTests {
    @Test func everyMutationGetsItsVerdictUnderBothProfiles() async throws {
        // MUTATION chooses the rows whose name or scenario matches a regular expression.
        let pattern = try ProcessInfo.processInfo.environment["MUTATION"].map { try Regex($0) }
        let chosen = pattern.map { pattern in Mutations.all.filter { "\($0.scenario): \($0)".contains(pattern) } }
        try #require(chosen?.isEmpty != true, "MUTATION matches no row")
        // MUTATION_SEED chooses the sample. `.ci/run` sets it to the start of the commit's hash.
        let text = ProcessInfo.processInfo.environment["MUTATION_SEED"] ?? "1"
        let seed = try #require(UInt64(text, radix: 16), "MUTATION_SEED must be 1 to 16 hexadecimal digits")
        let all = (chosen ?? Sample.rows(Mutations.all, oneIn: 20, seed: seed)).flatMap { mutation in
            SuiteOptions.Profile.allCases.map { (mutation, $0) }
        }
        // Rows that wait for jobs share four lanes, and the others have a fifth. More rows at once would starve their
        // servers on a slow machine, and a late server skips the very runs that a mutation has added.
        let lanes = Dictionary(grouping: all.indices) { index in
            ["runs", "webhooks"].contains(all[index].0.scenario) ? index % 4 : 4
        }
        try await withThrowingDiscardingTaskGroup { group in
            for lane in lanes.values {
                group.addTask { for index in lane { try await Self.check(all[index].0, all[index].1) } }
            }
        }
    }

    /// The jobs are due at the first whole second that is two seconds away, which is the last of this minute.
    @Test func anIgnoredStepIsFoundAtTheEndOfAMinute() async throws {
        let mutation = try #require(Mutations.all.first { $0.description == "a step is ignored" })
        try await Self.check(mutation, .server, clock: ["mode": "ticking", "now": "2090-01-01T12:00:56Z"])
    }

    @Test func everyMutationHasANameOfItsOwn() {
        #expect(Set(Mutations.all.map(\.description)).count == Mutations.all.count)
    }

    private static func check(_ mutation: Mutation, _ profile: SuiteOptions.Profile, clock: JSON? = nil) async throws {
        if case .isQuirk(let name) = mutation.verdict, profile == .server {
            #expect(Quirk.allCases.map(\.name).contains(name))
            return
        }
        let spoiler = SpoilingTransport(mutation, document: try APIDocument.builtIn.get().contract)
        let report: Report
        do { report = try await self.report(of: mutation, profile, clock, spoiler) } catch {
            Issue.record("\(mutation) (\(profile)) has no report: \(error)")
            return
        }
        let context: Comment = "\(mutation) (\(profile)): \(TerminalReport(report, .screen).text)"
        let hasChangedSomething = spoiler.spoiltCount > 0
        #expect(hasChangedSomething, context)
        let violations = report.findings.filter { $0.severity == .violation && !$0.isTimeout }
        let isRight =
            switch mutation.verdict {
            case .fails(let title?): violations.contains { $0.checkNames.contains("\(mutation.scenario): \(title)") }
            // The finding must be about the changed operation, or come from a check that has met the change.
            case .fails(nil), .isQuirk:
                violations.contains {
                    !mutation.operations.isDisjoint(with: $0.operationIDs)
                        || $0.checkNames.contains(where: spoiler.affectedChecks.contains)
                }
            case .passes: !report.hasFailed && report.counts.passed > 5 && report.counts.warnings <= 1
            }
        #expect(isRight, context)
    }

    private static func report(
        of mutation: Mutation, _ profile: SuiteOptions.Profile, _ clock: JSON?, _ spoiler: SpoilingTransport
    ) async throws -> Report {
        let server = try await TestServer.start { $0.world.profile = profile == .server ? .server : .documented }
        if let clock { try await server.running.world().call("PUT", "clock", clock) }
        let (inbox, listener) = try await WebhookInbox.listening(behind: spoiler)
        var target = server.target
        target.transport = spoiler
        var options = SuiteOptions()
        options.only = [mutation.scenario]
        options.profile = profile
        options.inbox = inbox
        options.failsFast = mutation.verdict == .fails()
        options.minimumTaskWait = .zero
        if mutation.verdict != .passes { options.timeout = .seconds(8) }
        let suite = try Suite(target, options)
        let result = await Task { try await suite.run { spoiler.didFinish($0) } }.result
        try await server.stop()
        try await listener.close(within: .zero)
        return try result.get()
    }
}

extension Finding {
    /// A busy machine can cause these without any mutation.
    fileprivate var isTimeout: Bool { cause.id.hasPrefix("no answer") || cause.id == "an async task does not end" }
}
