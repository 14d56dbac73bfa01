import Scheduler0API
import Scheduler0Client
import WireJSON

/// Checks that a batch of jobs is created atomically. Read in source: server-behaviour 4.4.
enum BatchScenario {
    static let scenario = Scenario("batches", "many jobs at once: all or none") { test async throws(Stop) in
        let client = test.client
        guard
            let fixture = try await test.check(
                "a project and a local executor can be created", nil, { try await JobFixture(test) })
        else {
            return
        }
        let hundred: Void? = try await test.check("100 jobs are made, in the order given", "createJobs") {
            let asked = (0..<100).map { fixture.job(data: "number \($0)") }
            let made = try await test.made(by: client, asked)
            try test.expectEqual(made.map(\.data), asked.map(\.data), "the jobs in their order:")
            try test.expectEqual(Set(made.map(\.id)).count, 100, "different ids:")
            let listed = try await client.listJobs(
                .init(limit: 100, orderBy: .id, direction: .ascending), projectID: fixture.project)
            try test.expectEqual(listed.total, 100, "jobs in the project:")
            try test.expectEqual(listed.items.map(\.data), asked.map(\.data), "the jobs that were written:")
        }
        if hundred != nil {
            try await test.check("a pull returns more jobs than a page has", "pullLocalExecutorJobs") {
                _ = try await test.made(by: client, [fixture.job()])
                try test.expectEqual(await client.pullLocalExecutorJobs(fixture.executor).count, 101, "pulled jobs:")
            }
        }
        try await test.check("the jobs of a batch do not get each other's values", "createJobs") {
            try await expectOwnValues(test)
        }
        try await test.check("a job does not inherit the fields that it omits from its batch", "createJobs") {
            try await expectNoInheritance(fixture, test)
        }
        for (title, jobs, word) in [
            ("no job", [], "0"), ("101 jobs", (0..<101).map { _ in fixture.job() }, "101"),
        ] {
            try await test.check("a batch with \(title) is refused", "createJobs") {
                try await test.refused(400, word) { () throws(Scheduler0Error) in try await client.createJobs(jobs) }
            }
        }
        try await test.check("a batch with one invalid job creates no job", "createJobs") {
            let before = try await client.listJobs(.init(limit: 1), projectID: fixture.project).total
            var jobs = (0..<5).map { _ in fixture.job() }
            jobs[4].spec = "every now and then"
            try await test.refused(400, "every now and then") { () throws(Scheduler0Error) in
                try await client.createJobs(jobs)
            }
            jobs[4] = fixture.job()
            jobs[2].projectID = RowID.unknown
            try await test.refused(400, "999999999") { () throws(Scheduler0Error) in try await client.createJobs(jobs)
            }
            let after = try await client.listJobs(.init(limit: 1), projectID: fixture.project).total
            try test.expectEqual(after, before, "as many jobs as before:")
        }
        try await test.check("a job outside a list is refused", "createJobs") {
            try test.expect(
                try await test.raw("POST", "/jobs", ["projectId": .int(fixture.project)]), status: 422,
                "unmarshal object")
        }
        try await test.check("another account's task cannot be read", "getAsyncTask") {
            let requestID = try await test.submit([fixture.job()], by: client)
            try await test.finishedTask(requestID, by: client)
            guard let other = test.callers.other else {
                return test.recorder.skipCheck(because: SkipReason.noOwnAccount)
            }
            try await test.refused(404, "task") { () throws(Scheduler0Error) in
                try await other.client.getAsyncTask(requestID)
            }
        }
        try await test.check("deleting a project deletes more jobs than a page has", "deleteProject") {
            // The deletion would overtake the tasks, for which such a key cannot wait.
            if test.callers.lacking.contains(.read) { throw test.skipped(because: SkipReason.noScope(.read)) }
            try await client.deleteProject(fixture.project, deletedBy: test.author)
            let newest = try await client.listJobs(.init(limit: 100, orderBy: .id, direction: .descending)).items
            try test.expectEqual(newest.count { $0.projectID == fixture.project }, 0, "jobs of the project:")
        }
    }

    private static func expectNoInheritance(_ fixture: JobFixture, _ test: TestContext) async throws {
        var (full, bare) = (fixture.job(data: "full"), fixture.job())
        (full.endDate, full.retryMax, full.timezoneOffset, full.status) = ("2099-06-01T00:00:00Z", 2, 60, .inactive)
        bare.spec = nil
        // The first job shows what the server makes of the omitted fields by itself.
        var stored: [JSON] = []
        do {
            for job in try await test.made(by: test.client, [bare]) + test.made(by: test.client, [full, bare]) {
                stored.append(try test.expect(await test.raw("GET", "/jobs/\(job.id)"), status: 200).data)
            }
            try test.expectEqual(stored.count, 3, "jobs in the output:")
        } catch { throw test.skippedForSetUp(error) }
        for name in ["spec", "data", "endDate", "retryMax", "timezoneOffset", "status"]
        where Comparison().agree(stored[2][name], stored[1][name])
            && !Comparison().agree(stored[2][name], stored[0][name])
        {
            test.expectField("that of the job before it", "as in a job of its own", name)
        }
    }

    /// Creates two jobs that differ in every field. A value that is lost altogether is the subject of `jobs`.
    private static func expectOwnValues(_ test: TestContext) async throws {
        var asked: [JobCreate] = []
        for (number, zone) in [(Int64(1), "Atlantic/Reykjavik"), (2, "Africa/Abidjan")] {
            let fixture = try await JobFixture(test)
            asked.append(
                JobCreate(
                    projectID: fixture.project, timezone: zone, executorID: fixture.executorID,
                    spec: "0 0 0 \(number) 1 *", data: "job \(number)",
                    startDate: Timestamp(text: "209\(number)-01-01T00:00:00Z"),
                    endDate: Timestamp(text: "209\(number + 2)-01-01T00:00:00Z"), timezoneOffset: 60 * number,
                    retryMax: number, status: number == 1 ? .inactive : .active, createdBy: "\(test.author) \(number)"))
        }
        var stored: [JSON] = []
        for job in try await test.made(by: test.client, asked) {
            stored.append(try test.expect(await test.raw("GET", "/jobs/\(job.id)"), status: 200).data)
        }
        try test.expectEqual(stored.count, 2, "jobs in the output:")
        let fields = [
            "projectId", "executorId", "spec", "data", "timezone", "startDate", "endDate", "timezoneOffset", "retryMax",
            "status", "createdBy",
        ]
        let shared = fields.filter { name in
            guard let value = stored[0][name], !value.isUnsetDate, value != 0, value != "" else { return false }
            return value == stored[1][name]
        }
        for name in shared { test.expectField("the same in both", "different in the two jobs", name) }
    }
}
