import ContractReport
import ContractSuite
import MockCore
import MockServer
import Scheduler0Client
import Synchronization
import TestTraits
import Testing
import WireJSON

@Suite(.alone)
struct StalledTaskTests {
    /// A server may also hold back its response for as long as the task runs.
    @Test(arguments: SuiteOptions.Profile.allCases, [false, true])
    func aTaskThatDoesNotEndIsWaitedForOnce(profile: SuiteOptions.Profile, blocks: Bool) async throws {
        let tasks = Mutex<Set<String>>([])
        let stalling = Mutation(
            "stalled", sees: "jobs", of: ["getAsyncTask"],
            .relay { request, send in
                tasks.withLock { _ = $0.insert(request.url) }
                if blocks { throw TransportError.timedOut }
                var response = try await send(request)
                var json = try JSON.parse(response.body)
                json.set("/data/state", 1)
                json.set("/data/output", "")
                response.body = json.serialized()
                return response
            })
        let server = try await TestServer.start { $0.world.profile = profile == .server ? .server : .documented }
        let spoiler = SpoilingTransport(stalling, document: try APIDocument.builtIn.get().contract)
        var target = server.target
        target.transport = spoiler
        var options = SuiteOptions()
        options.only = ["jobs", "batches", "runs"]
        options.profile = profile
        options.timeout = .seconds(3)
        options.minimumTaskWait = .zero
        let report = try await Suite(target, options).run { spoiler.didFinish($0) }
        try await server.stop()
        #expect(report.findings.filter { $0.severity == .violation }.map(\.cause.id) == ["an async task does not end"])
        #expect(tasks.withLock { $0.count } == 1 && report.outage != nil)
    }
}
