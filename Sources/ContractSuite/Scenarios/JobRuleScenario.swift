import Scheduler0API
import Scheduler0Client
import WireJSON

/// Checks each ``JobRule`` on a new job. The scenario `jobs` checks them on updates.
enum JobRuleScenario {
    static let scenario = Scenario("job-rules", "the rules of a job's fields") { test async throws(Stop) in
        guard
            let fixture = try await test.check(
                "a project and a local executor can be created", nil, { try await JobFixture(test) })
        else {
            return
        }
        for rule in JobRule.invalid {
            try await test.check("a job with \(rule.title) is refused", "createJobs") {
                // If the server accepts an invalid job, it must neither run it nor search for its next run.
                let response = try await test.raw("POST", "/jobs", rule.batch(in: fixture, test, isActive: false))
                try await rule.skipIfAllowed(response, test)
                try test.expect(response, status: rule.status ?? 400, rule.word)
            }
        }
        for rule in JobRule.valid {
            try await test.check("a job \(rule.title) is accepted", "createJobs") {
                try test.requireTasks()
                let response = try await test.raw("POST", "/jobs", rule.batch(in: fixture, test, isActive: true))
                try test.expect(response, status: 202)
                let requestID = try test.require(response.taskID, "a request id")
                let task = try await test.finishedTask(requestID, by: test.client)
                let made = try test.require((try? JSON.parse(Array(task.output.utf8)))?[0], "the job in the output")
                let id = try test.require(made["id"]?.intValue, "an id")
                _ = try await test.client.getJob(id)
                rule.expectStored(in: test.recorder.last?.json?["data"] ?? .null, test)
                try await test.client.deleteJob(id, deletedBy: "contract suite")
            }
        }
    }
}
