import ContractReport
import ContractSuite
import MockCore
import MockServer
import OpenAPIContract
import SeededTesting
import Sockets
import TestTraits
import Testing

/// Each change of a server gets its verdict, whether or not the server has the real one's quirks.
@Suite(.alone)
struct MutationTests {
    @Test func everyMutationGetsItsVerdictUnderBothProfiles() async throws {
        let all = Sample.rows(Mutations.all, oneIn: 20).flatMap { mutation in
            SuiteOptions.Profile.allCases.map { (mutation, $0) }
        }
        let waiting = all.filter { ["runs", "webhooks"].contains($0.0.scenario) }
        try await withThrowingDiscardingTaskGroup { group in
            // These mostly wait for jobs, so they overlap with each other and with the rest.
            for (index, (mutation, profile)) in waiting.reversed().enumerated() {
                group.addTask {
                    try await Task.sleep(for: .milliseconds(500) * index)
                    try await Self.check(mutation, profile)
                }
            }
            for (mutation, profile) in all where !["runs", "webhooks"].contains(mutation.scenario) {
                try await Self.check(mutation, profile)
            }
        }
    }

    @Test func everyMutationHasANameOfItsOwn() {
        #expect(Set(Mutations.all.map(\.description)).count == Mutations.all.count)
    }

    private static func check(_ mutation: Mutation, _ profile: SuiteOptions.Profile) async throws {
        if case .isQuirk(let name) = mutation.verdict, profile == .server {
            #expect(Quirk.allCases.map(\.name).contains(name))
            return
        }
        // A server that is so broken that nothing can be checked has no report.
        let report = try await report(of: mutation, profile)
        let context: Comment =
            "\(mutation) (\(profile)): \(report.map { TerminalReport($0, .screen).text } ?? "no report")"
        switch mutation.verdict {
        case .fails(let title?):
            #expect(report?.checks.contains { $0.name == title && $0.outcome == .failed } == true, context)
        case .fails(nil), .isQuirk: #expect(report?.hasFailed != false, context)
        case .passes:
            #expect(report?.hasFailed == false, context)
            #expect(
                report?.checks.count { $0.outcome == .passed } ?? 0 > 5 && report?.counts.warnings ?? 0 <= 1, context)
        }
    }

    private static func report(of mutation: Mutation, _ profile: SuiteOptions.Profile) async throws -> Report? {
        let server = try await TestServer.start { $0.world.profile = profile == .server ? .server : .documented }
        let listener = try await Listener.bind(.tcp(host: "127.0.0.1", port: 0), connectionLimit: 100)
        let inbox = WebhookInbox(baseURL: "http://127.0.0.1:\(listener.port)")
        try await listener.serve { HTTPResponse(status: mutation.deliver($0, to: inbox), body: .empty) }
        var target = server.target
        target.transport = SpoilingTransport(mutation, document: try APIDocument.builtIn.get().contract)
        var options = SuiteOptions()
        options.only = [mutation.scenario]
        options.profile = profile
        options.inbox = inbox
        options.mayHarm = true
        options.failsFast = mutation.verdict == .fails()
        if mutation.verdict != .passes { options.timeout = .seconds(options.failsFast ? 2 : 8) }
        let suite = try Suite(target, options)
        let report = try? await suite.run()
        try await server.stop()
        try await listener.close(within: .zero)
        return report
    }
}

extension Mutation {
    fileprivate func deliver(_ webhook: MockCore.HTTPRequest, to inbox: WebhookInbox) -> Int {
        let arriving = if case .webhook(let change) = kind { change(webhook) } else { [webhook] }
        let statuses = arriving.map {
            inbox.receive(method: $0.method, path: $0.path, headers: $0.headers, body: $0.body)
        }
        if case .webhookStatus(let old, let new) = kind, statuses == [old] { return new }
        return statuses.first ?? 502
    }
}
