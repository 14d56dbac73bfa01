import Foundation
import MockServer
import Scheduler0API
import Scheduler0Client
import TestTraits
import Testing
import WireJSON

/// A call never returns a row that the server did not send.
@Suite(.alone) struct ResponseShapeTests {
    /// Turns a redirected write into a GET, as most HTTP libraries do.
    private struct FollowingTransport: Transport {
        let http = HTTPTransport()

        func exchange(_ request: TransportRequest, timeout: Duration) async throws(TransportError) -> TransportResponse
        {
            let response = try await http.exchange(request, timeout: timeout)
            guard let location = response.header("Location") else { return response }
            let read = TransportRequest(method: "GET", url: location, headers: request.headers)
            return try await http.exchange(read, timeout: timeout)
        }
    }

    private func responding(with data: String) throws -> Scheduler0 {
        try client(ScriptedTransport([.init(status: 200, json: #"{"success":true,"data":\#(data)}"#)]))
    }

    private func undecodableReason(_ call: () async throws -> Any) async throws -> String? {
        do { _ = try await call() } catch Scheduler0Error.undecodable(_, let reason, _) { return reason }
        return nil
    }

    @Test(arguments: [#"{"error":"down"}"#, #"[{"error":"down"}]"#])
    func noOperationTakesAnotherObjectForItsResult(data: String) async throws {
        for call in EveryOperation.calls {
            guard let result = try? await call(responding(with: data)) else { continue }
            #expect(result is Void || result is JSON, "\(result)")
        }
    }

    @Test(arguments: [#"{"message":"down"}"#, "{}", #"{"id":null}"#, #"{"id":0}"#, #"{"status":"active"}"#])
    func aRowNeedsAnID(row: String) async throws {
        let task: JSON = ["state": 2, "output": .string("[\(row)]")]
        let prompt = ScheduleRequest(prompt: "daily", createdBy: "me")
        let executor = ExecutorCreate(name: "a", type: .local, createdBy: "me")
        let cases: [(data: String, place: String, call: (Scheduler0) async throws -> Any)] = [
            (row, "/data", { try await $0.getJob(1) }),
            (row, "/data", { try await $0.createExecutor(executor) }),
            ("[\(row)]", "/data/0", { try await $0.pullLocalExecutorJobs(1) }),
            (#"{"jobs":[{"id":1},\#(row)]}"#, "/data/jobs/1", { try await $0.listJobs() }),
            (#"{"project":\#(row)}"#, "/data/project", { try await $0.scheduleFromPrompt(prompt) }),
            (task.text, "the task's output: /0", { try await $0.waitForJobs(ofTask: "abc") }),
        ]
        for (data, place, call) in cases {
            let reason = try await undecodableReason { try await call(responding(with: data)) }
            #expect(reason?.hasPrefix("\(place) has no id") == true, "\(data)")
        }
        #expect(try JSONDecoder().decode(Job.self, from: Data(row.utf8)).id == 0)
    }

    @Test func aWriteThatARedirectTurnedIntoAReadThrows() async throws {
        try await withFrozenWorld { world, direct in
            try await world.call("PUT", "faults/follower", ["leader": .string(world.baseURL)])
            let client = try Scheduler0(
                baseURL: world.baseURL, authentication: direct.authentication, account: 123,
                transport: FollowingTransport())
            let project = ProjectCreate(name: "a", description: "b", createdBy: "me")
            #expect(try await undecodableReason { try await client.createProject(project) } == "/data has no id")
        }
    }

    @Test func theRealServersEmptyExecutorIsReturned() async throws {
        try await withFrozenWorld { world, client in
            try await world.call("PUT", "settings", ["profile": "server"])
            let change = ExecutorUpdate(modifiedBy: "me", name: "a", type: .webhookURL)
            #expect(try await client.getExecutor(999).id == 0)
            #expect(try await client.updateExecutor(456, change).id == 0)
        }
    }
}
