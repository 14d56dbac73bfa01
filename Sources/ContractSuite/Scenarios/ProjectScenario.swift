import CivilTime
import ContractReport
import Scheduler0API
import Scheduler0Client
import WireJSON

/// Checks a project's lifecycle. Read in source: server-behaviour 4.3.
enum ProjectScenario {
    static let scenario = Scenario("projects", "create, read, change and delete projects") { test async throws(Stop) in
        let client = test.client
        let name = test.unique()
        let creation = try await test.checkCreation("a project can be made", "createProject") {
            let before = try await client.listProjects(.init(limit: 1)).total
            let made = try await client.createProject(
                ProjectCreate(name: name, description: "<first> & \"ünïcode\" 漢字 🙂", createdBy: test.author))
            test.expectField(made.name, name, "name")
            test.expectField(made.description, "<first> & \"ünïcode\" 漢字 🙂", "description")
            test.expectField(made.accountID, test.home.account, "the account")
            test.expectField(made.createdBy, test.author, "createdBy")
            if let modified = made.dateModified, !test.areClose(modified.instant, made.dateCreated?.instant) {
                test.note(
                    Mismatch(
                        expected: "no dateModified of a new row, or its dateCreated", found: modified.text,
                        about: .value("dateModified"), formerExpected: "no dateModified of a new row"))
            }
            try test.expectEqual(try await client.listProjects(.init(limit: 1)).total, before + 1, "a total of")
            return made
        }
        guard let (made, test) = creation else { return }
        try await test.check("a project can be read back", "getProject") {
            let read = try await client.getProject(made.id)
            test.expectField(read.name, name, "name")
            test.expectField(read.description, made.description, "description")
            test.expectField(read.dateCreated, made.dateCreated, "dateCreated")
        }
        try await test.check("a project keeps its createdBy", "getProject") {
            try test.expectEqual(await client.getProject(made.id).createdBy, test.author, "createdBy")
        }
        try await test.check("a new project is listed", "listProjects") {
            let page = try await client.listProjects(.init(limit: 100, orderBy: .id, direction: .descending))
            let row = try test.require(page.items.first { $0.id == made.id }, "project \(made.id) in the list")
            try test.expectEqual(row.name, name, "name")
        }
        var isUpdated = false
        try await test.check("an update changes only a project's description", "updateProject") {
            let answer = try await test.raw(
                "PUT", "/projects/\(made.id)",
                ["description": "second", "modifiedBy": "changer", "name": "another name"])
            try test.expect(answer, status: 200)
            isUpdated = true
            try test.expectEqual(answer.data["description"]?.stringValue, "second", "description")
            let read = try await client.getProject(made.id)
            test.expectField(read.description, "second", "the description that was written:")
            test.expectField(read.name, name, "the name as it was:")
            test.expectField(read.dateCreated, made.dateCreated, "dateCreated as it was:")
        }
        try await test.check("an update records who made it and when", "updateProject") {
            guard isUpdated else { throw test.skipped(because: "the update failed") }
            let read = try await client.getProject(made.id)
            try test.expectEqual(read.modifiedBy, "changer", "modifiedBy")
            let modified = try test.require(read.dateModified, "dateModified")
            if modified.instant == made.dateModified?.instant { try await expectLaterDateModified(than: made, test) }
        }
        try await rules(made, name, isUpdated: isUpdated, test)
        try await UpdatedFields.projects(test).check()
        try await deletion(made, name, test)
        try await StoredValues.project(test).check()
        try await FreeText(test: test, operationID: "createProject", collection: "projects").checkCreation { _ in
            ["name": .string(test.unique()), "description": .string(test.unique()), "createdBy": .string(test.author)]
        }
        try await OverlappingWrites(test: test).check()
    }

    /// An update may have come in the second of the row's creation, so this sends a later one.
    private static func expectLaterDateModified(than made: Project, _ test: TestContext) async throws {
        try await Task.sleep(for: .seconds(1))
        let later = try await test.client.createProject(
            ProjectCreate(name: test.unique(), description: "shows the server's time", createdBy: test.author))
        let hasTimePassed = later.dateModified?.instant != made.dateModified?.instant
        // An ORM writes nothing unless a value changes.
        let update: JSON = ["description": "second", "modifiedBy": "later changer"]
        try test.expect(await test.raw("PUT", "/projects/\(made.id)", update), status: 200)
        let modified = try await test.client.getProject(made.id).dateModified
        try test.expect(
            !hasTimePassed || modified?.instant != made.dateModified?.instant, "a new dateModified", found: modified)
    }

    private static func rules(_ made: Project, _ name: String, isUpdated: Bool, _ test: TestContext) async throws(Stop)
    {
        let valid: JSONObject = ["name": .string(test.unique()), "description": "d", "createdBy": .string(test.author)]
        // An update takes only the description.
        for (title, field, value, word) in [
            ("without name", "name", .none, "name"), ("with a blank name", "name", "  ", "name"),
            ("without description", "description", .none, "description"),
            ("with a blank description", "description", " ", "description"),
            ("without createdBy", "createdBy", .none, "createdBy"),
            ("of a name that is taken", "name", .string(name), "\(made.id)"),
        ] as [(String, String, JSON?, String)] {
            var body = valid
            body["name"] = .string(test.unique())
            body[field] = value
            try await test.check("a project \(title) is refused", "createProject") {
                try test.expect(try await test.raw("POST", "/projects", .object(body)), status: 400, word)
            }
            guard field == "description" else { continue }
            var update: JSONObject = ["modifiedBy": "m"]
            update[field] = value
            try await test.check("a change \(title) is refused", "updateProject") {
                try test.expect(try await test.raw("PUT", "/projects/\(made.id)", .object(update)), status: 400, word)
            }
        }
        try await test.check("a change without modifiedBy is refused", "updateProject") {
            let response = try await test.raw("PUT", "/projects/\(made.id)", ["description": "third"])
            try test.expect(response, status: 400, "modifiedBy")
        }
        try await test.check("a deletion without deletedBy is refused", "deleteProject") {
            try test.expect(try await test.raw("DELETE", "/projects/\(made.id)", [:]), status: 400, "deletedBy")
        }
        try await test.check("a refused request does not change the project", "getProject") {
            guard isUpdated else { throw test.skipped(because: "the update failed") }
            try test.expectEqual(try await test.client.getProject(made.id).description, "second", "description")
        }
    }

    /// Returns the job if the server has moved it. The scenario `jobs` judges such an update.
    private static func move(_ job: Int64?, to project: Int64?, _ test: TestContext) async -> Job? {
        guard let job, let project else { return nil }
        let client = test.unrecorded.client
        guard let stored = try? await client.getJob(job) else { return nil }
        _ = try? await client.updateJob(job, JobUpdate(keeping: stored, by: "changer") { $0.projectID = project })
        return (try? await client.getJob(job)).flatMap { $0.projectID == project ? $0 : nil }
    }

    /// Documented: README, Managing Projects (deleting a project deletes its jobs).
    private static func deletion(_ made: Project, _ name: String, _ test: TestContext) async throws(Stop) {
        let client = test.client
        let jobs = try await test.check("jobs can be created in two projects", "createJobs") {
            let other = try await JobFixture(test)
            var job = other.job()
            job.projectID = made.id
            let jobs = try await test.made(by: client, [job, other.job(), job])
            let own = jobs.filter { $0.projectID == made.id }
            return try (
                own: test.require(own.first?.id, "a job"),
                other: test.require(jobs.first { $0.projectID != made.id }?.id, "a job"),
                moving: own.dropFirst().first?.id, destination: other.project
            )
        }
        let moved = await move(jobs?.moving, to: jobs?.destination, test)
        let isDeleted = try await DeletionChecks(RowID(collection: "projects", id: made.id), test).run {
            () throws(Scheduler0Error) in
            try await client.deleteProject(made.id, deletedBy: "contract suite")
        } afterReading: { () throws(Stop) in
            guard let jobs else { return }
            func isListed(_ job: Int64) async throws -> Bool {
                try await client.listJobs(.init(limit: 100, orderBy: .id, direction: .descending)).items.contains {
                    $0.id == job
                }
            }
            try await test.check("the job of a deleted project cannot be read", "getJob") {
                // The status of a job that should not be there is no second fault.
                defer { test.recorder.ignore(cause: Cause.statusOfJob) }
                _ = try await test.refused(404) { () throws(Scheduler0Error) in try await client.getJob(jobs.own) }
            }
            try await test.check("deleting a project deletes its jobs", "deleteProject") {
                try test.expect(
                    await !isListed(jobs.own), "no job of the project in the list", found: "job \(jobs.own)")
            }
            let keepsOthers: Void? = try await test.check(
                "deleting a project keeps the jobs of other projects", "deleteProject"
            ) {
                try test.expect(await isListed(jobs.other), "job \(jobs.other) in the list")
            }
            guard keepsOthers != nil else { return }
            try await test.check("a moved job survives its old project", "deleteProject") {
                guard let moved else { throw test.skipped(because: "the server keeps a job in its project") }
                try test.expect(await isListed(moved.id), "the moved job in the list", found: "that it is gone")
                let job = try await client.getJob(moved.id)
                test.expectField(job.projectID, moved.projectID, "the projectId of the moved job:")
                test.expectField(job.status, moved.status, "the status of the moved job:")
            }
        }
        guard isDeleted else { return }
        try await test.check("the name of a deleted project can be used again", "createProject") {
            let again = try await client.createProject(
                ProjectCreate(name: name, description: "reborn", createdBy: test.author))
            try test.expect(again.id != made.id, "a new id", found: again.id)
            try await client.deleteProject(again.id, deletedBy: "contract suite")
        }
    }
}
