import MockServer
import Scheduler0API
import Scheduler0Client
import TestTraits
import Testing
import WireJSON

/// What `createJobsAndWait` tells a caller who has to decide whether to create the jobs again.
@Suite(.alone) struct JobCreationTests {
    @Test(arguments: ["createJobs", "getAsyncTask"])
    func aRefusalHasATaskOnlyIfTheJobsWereAccepted(operation: String) async throws {
        try await withFrozenWorld { world, client in
            try await world.call(
                "PUT", "faults/status", ["status": 503, "times": 1, "where": ["operation": .string(operation)]])
            let error = await #expect(throws: Scheduler0Error.self) { try await client.createJobsAndWait([dailyJob]) }
            var jobs: [Job] = []
            if case .refused(let refusal)? = error, let task = refusal.taskID {
                jobs = try await client.waitForJobs(ofTask: task)
            }
            #expect(error?.status == 503)
            #expect(jobs.count == (operation == "createJobs" ? 0 : 1))
            #expect(try await client.listJobs().items.map(\.id) == jobs.map(\.id))
        }
    }

    @Test(arguments: [
        ScriptedTransport.Step.failure(.unreachable("reset")), .init(status: 502, json: ""),
        .init(status: 200, json: "<html>"), .init(status: 200, json: #"{"data":{"state":2,"output":"done"}}"#),
    ]) func anErrorAfterThe202NamesTheTask(poll: ScriptedTransport.Step) async throws {
        let client = try client(ScriptedTransport([.init(status: 202, json: #"{"data":"abc"}"#), poll]))
        let error = await #expect(throws: Scheduler0Error.self) { try await client.createJobsAndWait([dailyJob]) }
        #expect(error?.description.contains("accepted as task abc") == true)
    }

    @Test func aRepeatedTaskIsReportedWithItsJobs() async throws {
        try await withFrozenWorld { world, client in
            try await world.call("PUT", "faults/task-repeated", [:])
            let error = await #expect(throws: Scheduler0Error.self) {
                try await client.createJobsAndWait([dailyJob, dailyJob])
            }
            #expect(error?.description.contains("ran the task again, so the jobs [3, 4] exist") == true)
        }
    }

    @Test func aStuckTaskIsNotDescribedAsAMissingResponse() async throws {
        let client = try client(ScriptedTransport([.init(status: 200, json: #"{"data":{"state":1}}"#)]))
        let error = await #expect(throws: Scheduler0Error.self) {
            try await client.waitForJobs(ofTask: "abc", atMost: .zero)
        }
        #expect(error == .timedOut(after: .zero))
        #expect(error?.description.contains("task did not finish") == true)
    }
}
