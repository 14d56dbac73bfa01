import CivilTime
import ContractReport
import HTTPSyntax
import Scheduler0API
import Scheduler0Client
import WireJSON

#if canImport(FoundationEssentials)
    import FoundationEssentials
#else
    import Foundation
#endif

/// Checks a job's lifecycle and the async task that creates it. Read in source: server-behaviour 4.4, 5.
enum JobScenario {
    static let scenario = Scenario("jobs", "create, read, change and delete jobs") { test async throws(Stop) in
        let client = test.client
        let fixture = try await test.check("a project and an executor", nil) { try await JobFixture(test) }
        guard let fixture else { return }
        let asked = JobCreate(
            projectID: fixture.project, timezone: "Europe/Berlin", executorID: fixture.executorID, spec: "30 9 * * 1",
            data: "{\"a\":\"<b>\"}", startDate: "2097-01-01T10:00:00+01:00", endDate: "2098-01-01T10:00:00+01:00",
            timezoneOffset: 3600, retryMax: 2, status: .active, createdBy: "contract suite")
        let made = try await test.check("a job is made by a task", "createJobs") {
            try await create(asked, test)
        }
        guard let made else { return }
        try await test.check("it can be read back", "getJob") {
            let read = try await client.getJob(made.id)
            try compare(read, asked, test)
            try test.expectEqual(read.dateCreated, made.dateCreated, "dateCreated")
        }
        try await test.check("it is in the list", "listJobs") {
            let page = try await client.listJobs(
                .init(limit: 100, orderBy: .id, direction: .descending), projectID: fixture.project)
            try compare(
                try test.require(page.items.first { $0.id == made.id }, "job \(made.id) in the list"), asked, test)
        }
        try await change(made, asked, fixture, test)
        try await oneTime(fixture, test)
        try await death(made, fixture, test)
    }

    /// Creates a job, and checks the Location header of the 202 and the completed task.
    private static func create(_ asked: JobCreate, _ test: TestContext) async throws -> Job {
        let requestID = try await test.submit([asked], by: test.client)
        let location = test.recorder.last?.exchange.responseHeaders["Location"]
        try test.expectEqual(location, "/async-tasks/\(requestID)", "Location")
        let task = try await test.client.waitForTask(requestID, atMost: test.options.taskTimeout)
        try test.expectEqual(task.requestID, requestID, "requestId")
        try test.expectEqual(task.service, "create_job", "service")
        let input = (try? JSON.parse(task.input))?.arrayValue ?? []
        try test.expectEqual(input.map { $0["spec"]?.stringValue }, [asked.spec], "the input, with the spec")
        try test.expectEqual(task.accountID, test.home.account, "the account of the task")
        let jobs = try JSONDecoder().decode([Job].self, from: Data(task.output.utf8))
        try test.expectEqual(jobs.count, 1, "jobs in the output:")
        try compare(jobs[0], asked, test)
        return jobs[0]
    }

    private static func compare(_ job: Job, _ asked: JobCreate, _ test: TestContext) throws {
        try test.expectEqual(job.projectID, asked.projectID, "projectId")
        try test.expectEqual(job.executorID, asked.executorID, "executorId")
        try test.expectEqual(job.spec, asked.spec, "spec")
        try test.expectEqual(job.data, asked.data, "data")
        try test.expectEqual(job.timezone, asked.timezone, "timezone")
        try test.expectEqual(job.timezoneOffset, asked.timezoneOffset, "timezoneOffset")
        try test.expectEqual(job.retryMax, asked.retryMax, "retryMax")
        try test.expectEqual(job.status, asked.status, "status")
        try test.expectEqual(job.startDate?.instant, asked.startDate?.instant, "startDate")
        try test.expectEqual(job.endDate?.instant, asked.endDate?.instant, "endDate")
        try test.expectEqual(job.createdBy, asked.createdBy, "createdBy")
        try test.expectEqual(job.accountID, test.home.account, "the account")
    }

    /// Documented: PUT is a partial update and does not need projectId.
    private static func change(
        _ made: Job, _ asked: JobCreate, _ fixture: JobFixture, _ test: TestContext
    ) async throws(Stop) {
        let client = test.client
        try await test.check("a change touches what it names, and nothing else", "updateJob") {
            let answer = try await client.updateJob(
                made.id, JobUpdate(modifiedBy: "changer", spec: "@hourly", data: "changed", retryMax: 5))
            var expected = asked
            expected.spec = "@hourly"
            expected.data = "changed"
            expected.retryMax = 5
            try compare(answer, expected, test)
            let read = try await client.getJob(made.id)
            try compare(read, expected, test)
            try test.expectEqual(read.modifiedBy, "changer", "modifiedBy")
            _ = try test.require(read.dateModified, "dateModified")
        }
        try await test.check("a job is switched off and on", "updateJob") {
            _ = try await client.updateJob(
                made.id, JobUpdate(modifiedBy: "changer", projectID: fixture.project, status: .inactive))
            try test.expectEqual(try await client.getJob(made.id).status, .inactive, "status")
            _ = try await client.updateJob(
                made.id, JobUpdate(modifiedBy: "changer", projectID: fixture.project, status: .active))
            try test.expectEqual(try await client.getJob(made.id).status, .active, "status")
        }
        for (title, status, body, word) in [
            ("without modifiedBy", 400, ["data": "no"], "modifiedBy"),
            ("to an unknown spec", 400, ["modifiedBy": "m", "spec": "every now and then"], "every now and then"),
            ("to an unknown timezone", 400, ["modifiedBy": "m", "timezone": "Mars/Olympus"], "Mars/Olympus"),
            ("to an unknown status", 400, ["modifiedBy": "m", "status": "asleep"], "status"),
            ("to 16 retries", 400, ["modifiedBy": "m", "retryMax": 16], "retry"),
            ("to an end before the start", 400, ["modifiedBy": "m", "endDate": "2020-01-01T00:00:00Z"], "end date"),
            ("to a foreign executor", 403, ["modifiedBy": "m", "executorId": 999_999_999], "executor"),
            ("to an unknown project", 404, ["modifiedBy": "m", "projectId": 999_999_999], "project"),
            ("to a spec that is a number", 422, ["modifiedBy": "m", "spec": 7], "spec"),
        ] as [(String, Int, JSONObject, String)] {
            try await test.check("a change \(title) is refused", "updateJob") {
                let before = try await client.getJob(made.id)
                var body = body
                if body["projectId"] == nil { body["projectId"] = .int(fixture.project) }
                try test.expect(try await test.raw("PUT", "/jobs/\(made.id)", .object(body)), status: status, word)
                let read = try await client.getJob(made.id)
                try test.expectEqual(read.data, before.data, "the data as it was:")
                try test.expectEqual(read.spec, before.spec, "the spec as it was:")
            }
        }
    }

    private static func oneTime(_ fixture: JobFixture, _ test: TestContext) async throws(Stop) {
        try await test.check("a job without spec runs once, at its start", "createJobs") {
            let jobs = try await test.made(
                by: test.client,
                [
                    JobCreate(
                        projectID: fixture.project, timezone: "UTC", executorID: fixture.executorID,
                        startDate: "2097-06-01T12:00:00+02:00", createdBy: "contract suite")
                ])
            let job = try await test.client.getJob(try test.require(jobs.first?.id, "a job"))
            try test.expect(job.spec == nil || job.spec == "", "no spec", found: job.spec)
            let start: Timestamp = "2097-06-01T10:00:00Z"
            try test.expectEqual(job.startDate?.instant, start.instant, "the offset of startDate respected:")
        }
    }

    private static func death(_ made: Job, _ fixture: JobFixture, _ test: TestContext) async throws(Stop) {
        let client = test.client
        try await test.check("a deletion without deletedBy is refused", "deleteJob") {
            try test.expect(try await test.raw("DELETE", "/jobs/\(made.id)", [:]), status: 400, "deletedBy")
            _ = try await client.getJob(made.id)
        }
        try await test.check("deleted, it is gone", "deleteJob") {
            let before = try await client.listJobs(.init(limit: 100), projectID: fixture.project).total
            try await client.deleteJob(made.id, deletedBy: "contract suite")
            try await test.refused(404) { () throws(Scheduler0Error) in try await client.getJob(made.id) }
            try await test.refused(404) { () throws(Scheduler0Error) in
                try await client.deleteJob(made.id, deletedBy: "contract suite")
            }
            let after = try await client.listJobs(.init(limit: 100), projectID: fixture.project)
            try test.expectEqual(after.total, before - 1, "a total of")
            try test.expect(!after.items.contains { $0.id == made.id }, "job \(made.id) not in the list")
        }
    }
}
