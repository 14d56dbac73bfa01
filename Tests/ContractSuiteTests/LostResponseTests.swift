import ContractReport
import ContractSuite
import MockServer
import TestTraits
import Testing
import WireJSON

@Suite(.alone) struct LostResponseTests {
    private func report(under fault: String, _ setting: JSON) async throws -> Report {
        let server = try await TestServer.start()
        try await server.running.world().call("PUT", "faults/\(fault)", setting)
        var options = SuiteOptions()
        options.only = ["projects"]
        let report = try await Suite(server.target, options).run()
        try await server.stop()
        return report
    }

    @Test(arguments: ["createProject", "updateProject", "deleteProject", "deleteCredential"])
    func aDroppedWriteFailsTheRun(operation: String) async throws {
        let report = try await report(under: "reset", ["times": 1, "where": ["operation": .string(operation)]])
        #expect(report.hasFailed)
        #expect(report.findings.contains { $0.operationID == operation && $0.fault != nil })
        #expect(!report.notes.contains { $0.contains("could not be deleted") })
    }

    @Test func aServerThatClosesIdleConnectionsOnlyGetsAWarning() async throws {
        let report = try await report(under: "closed-keep-alive", [:])
        #expect(!report.hasFailed)
        #expect(report.findings.contains { $0.severity == .warning && $0.fault != nil })
        #expect(TerminalReport(report).text.contains("had to be repeated"))
    }

    @Test func aFailedSetupSkipsTheScenarios() async throws {
        let report = try await report(under: "reset", ["times": 1, "where": ["operation": "addAccountTokens"]])
        #expect(report.checks.map(\.scenario) == ["setup", "projects"])
        #expect(report.checks.map(\.outcome) == [.failed, .skipped(reason: "the setup failed")])
    }
}
