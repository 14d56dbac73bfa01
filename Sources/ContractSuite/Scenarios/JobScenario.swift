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
        let fixture = try await test.check("a project and a local executor can be created", nil) {
            try await JobFixture(test)
        }
        guard let fixture else { return }
        let asked = JobCreate(
            projectID: fixture.project, timezone: "Europe/Berlin", executorID: fixture.executorID, spec: "30 9 * * 1",
            data: "{\"a\":\"<b>\"}", startDate: "2097-01-01T10:00:00+01:00", endDate: "2098-01-01T10:00:00+01:00",
            timezoneOffset: 3600, retryMax: 2, status: .active, createdBy: test.author)
        var task: AsyncTask?
        let creation = try await test.checkCreation("a job is made by a task", "createJobs") {
            try await create(asked, test, task: &task)
        }
        guard let (made, test) = creation else { return }
        try await test.check("a finished task can be read again", "getAsyncTask") {
            let first = try test.require(task, "a task")
            let again = try await client.getAsyncTask(first.requestID)
            test.expectField(again.state, first.state, "state")
            let isSame = Comparison()["output"].agree(.string(again.output), .string(first.output))
            try test.expect(isSame, "the same output", found: again.output)
        }
        try await test.check("a job can be read back", "getJob") {
            let read = try await client.getJob(made.id)
            compare(read, asked, test)
            if test.areClose(read.dateCreated?.instant, made.dateCreated?.instant) { return }
            try test.expectEqual(read.dateCreated, made.dateCreated, "dateCreated")
        }
        try await test.check("a new job is listed", "listJobs") {
            let page = try await client.listJobs(
                .init(limit: 100, orderBy: .id, direction: .descending), projectID: fixture.project)
            compare(
                try test.require(page.items.first { $0.id == made.id }, "job \(made.id) in the list"), asked, test)
        }
        let canChangeSpec = try await updates(asked, test)
        try await UpdatedFields.jobs(fixture, test).check()
        try await change(made, asked, test)
        try await JobRuleUpdates(fixture, test).check(canChangeSpec: canChangeSpec)
        try await oneTime(fixture, test)
        try await StoredValues.job(fixture, test).check()
        try await FreeText(test: test, operationID: "createJobs", collection: "jobs").checkCreation { _ in
            JobRule.validJob(in: fixture, test, isActive: false)
        }
        try await deletion(made, test)
    }

    /// Creates a job, and checks the Location header of the 202 and the completed task.
    private static func create(_ asked: JobCreate, _ test: TestContext, task finished: inout AsyncTask?) async throws
        -> Job
    {
        let requestID = try await test.submit([asked], by: test.client)
        let location = test.recorder.last?.exchange.responseHeaders["Location"]
        try test.expectEqual(location, "/async-tasks/\(requestID)", "Location")
        let task = try await test.finishedTask(requestID, by: test.client)
        finished = task
        try test.expectEqual(task.requestID, requestID, "requestId")
        try test.expectEqual(task.service, "create_job", "service")
        let input = (try? JSON.parse(task.input))?.arrayValue ?? []
        try test.expectEqual(input.map { $0["spec"]?.stringValue }, [asked.spec], "the input, with the spec")
        try test.expectEqual(task.accountID, test.home.account, "the account of the task")
        let jobs = try JSONDecoder().decode([Job].self, from: Data(task.output.utf8))
        try test.expectEqual(jobs.count, 1, "jobs in the output:")
        compare(jobs[0], asked, test)
        return jobs[0]
    }

    private static func compare(_ job: Job, _ asked: JobCreate, _ test: TestContext) {
        test.expectField(job.projectID, asked.projectID, "projectId")
        test.expectField(job.executorID, asked.executorID, "executorId")
        test.expectField(job.spec, asked.spec, "spec")
        test.expectField(job.data, asked.data, "data")
        test.expectField(job.timezone, asked.timezone, "timezone")
        test.expectField(job.timezoneOffset, asked.timezoneOffset, "timezoneOffset")
        test.expectField(job.retryMax, asked.retryMax, "retryMax")
        test.expectField(job.status, asked.status, "status")
        test.expectField(job.startDate?.instant, asked.startDate?.instant, "startDate")
        test.expectField(job.endDate?.instant, asked.endDate?.instant, "endDate")
        test.expectField(job.createdBy, asked.createdBy, "createdBy")
        test.expectField(job.accountID, test.home.account, "the account")
    }

    /// Documented: PUT is a partial update and does not need projectId.
    ///
    /// - Returns: Whether an update can change the spec.
    private static func updates(_ asked: JobCreate, _ test: TestContext) async throws(Stop) -> Bool {
        /// Updates a new job, and returns the response and the job as it is then read.
        func updated(by update: JobUpdate) async throws -> [Job] {
            let job = try test.require(try await test.made(by: test.client, [asked]).first, "a job")
            return try await [test.client.updateJob(job.id, update), test.client.getJob(job.id)]
        }
        let project = asked.projectID
        try await test.check("an update needs no projectId", "updateJob") {
            for job in try await updated(by: JobUpdate(keeping: asked) { ($0.projectID, $0.data) = (nil, "changed") }) {
                try test.expectEqual(job.projectID, project, "projectId")
            }
        }
        let newSpec: Void? = try await test.check("an update can change the spec", "updateJob") {
            for job in try await updated(by: JobUpdate(keeping: asked) { $0.spec = "@hourly" }) {
                try test.expectEqual(job.spec, "@hourly", "spec")
            }
        }
        let newData = JobUpdate(modifiedBy: "changer", projectID: project, data: "changed")
        try await test.check("an update changes only the fields that it names", "updateJob") {
            for job in try await updated(by: newData) {
                var expected = asked
                expected.data = "changed"
                // The dates have a check of their own.
                expected.startDate = job.startDate
                expected.endDate = job.endDate
                compare(job, expected, test)
            }
        }
        try await test.check("an update can raise retryMax above 3", "updateJob") {
            for job in try await updated(by: JobUpdate(keeping: asked) { $0.retryMax = 5 }) {
                try test.expectEqual(job.retryMax, 5, "retryMax")
            }
        }
        try await test.check("an update keeps the dates of a job outside UTC", "updateJob") {
            for job in try await updated(by: newData) {
                try test.expectEqual(job.startDate?.instant, asked.startDate?.instant, "startDate")
                try test.expectEqual(job.endDate?.instant, asked.endDate?.instant, "endDate")
            }
        }
        try await test.check("an update records who made it and when", "updateJob") {
            let read = try await updated(by: JobUpdate(keeping: asked) { $0.data = "changed" }).last
            try test.expectEqual(read?.modifiedBy, "changer", "modifiedBy")
            _ = try test.require(read?.dateModified, "dateModified")
        }
        return newSpec != nil
    }

    private static func change(_ made: Job, _ asked: JobCreate, _ test: TestContext) async throws(Stop) {
        let client = test.client
        try await test.check("a job is switched off and on", "updateJob") {
            _ = try await client.updateJob(made.id, JobUpdate(keeping: asked) { $0.status = .inactive })
            try test.expectEqual(try await client.getJob(made.id).status, .inactive, "status")
            _ = try await client.updateJob(made.id, JobUpdate(keeping: asked) { $0.status = .active })
            try test.expectEqual(try await client.getJob(made.id).status, .active, "status")
        }
    }

    private static func oneTime(_ fixture: JobFixture, _ test: TestContext) async throws(Stop) {
        try await test.check("a job without spec is stored with its startDate", "createJobs") {
            let jobs = try await test.made(
                by: test.client,
                [
                    JobCreate(
                        projectID: fixture.project, timezone: "UTC", executorID: fixture.executorID,
                        startDate: "2097-06-01T12:00:00+02:00", createdBy: test.author)
                ])
            let job = try await test.client.getJob(try test.require(jobs.first?.id, "a job"))
            try test.expect(job.spec == nil || job.spec == "", "no spec", found: job.spec)
            let start: Timestamp = "2097-06-01T10:00:00Z"
            try test.expectEqual(job.startDate?.instant, start.instant, "the offset of startDate respected:")
        }
    }

    private static func deletion(_ made: Job, _ test: TestContext) async throws(Stop) {
        let client = test.client
        try await test.check("a deletion without deletedBy is refused", "deleteJob") {
            try test.expect(try await test.raw("DELETE", "/jobs/\(made.id)", [:]), status: 400, "deletedBy")
            _ = try await client.getJob(made.id)
        }
        try await DeletionChecks(RowID(collection: "jobs", id: made.id), test).run { () throws(Scheduler0Error) in
            try await client.deleteJob(made.id, deletedBy: "contract suite")
        }
    }
}
