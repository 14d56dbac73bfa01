import ContractReport
import Scheduler0API
import Scheduler0Client
import WireJSON

/// Probes of which sent values are stored, and how they are returned. All their jobs are inactive.
extension Probe {
    static let storedValues: [Probe] = [
        Probe("dates-keep-offset") { server in
            let sent: JSON = "2099-01-01T02:00:00+02:00"
            let start = try await server.read("/jobs/\(server.job(["startDate": sent]))").field("startDate")
            return Result(
                present: start == sent, absent: start == .string(Prober.start),
                "startDate \(sent.text) is read back as \(start.text)")
        },
        Probe("ties-by-ascending-id") { server in
            _ = try await server.job()
            let query = "projectId=\(try await server.project())&orderBy=project_id&orderByDirection=DESC"
            let jobs = try await server.read("/jobs?limit=2&offset=0&\(query)")["jobs"]?.arrayValue ?? []
            let ids = jobs.compactMap { $0["id"]?.intValue }
            return Result(
                present: ids == ids.sorted(), absent: ids == ids.sorted(by: >),
                "a descending list of equal values begins with the IDs \(ids)")
        },
        Probe("projects-lose-authors") { server in
            let project = try await server.read("/projects/\(server.project())")
            let author = project.field("createdBy")
            return Result(
                present: author.isUnset && project["id"] != nil, absent: author == server.author,
                "a project is read back \(author.isUnset ? "without" : "with") createdBy")
        }
        .explains(
            row: 109, "a project stores no authors and no dateModified",
            [
                .init("projects: a project keeps its createdBy", .unset("createdBy")),
                .init("projects: an update records who made it and when", .unset("modifiedBy")),
                .init("projects: updateProject stores modifiedBy", .unset("modifiedBy")),
            ]),
        Probe("update-skips-zero-values") { server in
            // A server with `update-replaces-job` stores a retryMax of 0 with or without this quirk.
            let job = try await server.updatedJob(server.job(["retryMax": 2]), ["retryMax": 0, "timezoneOffset": 60])
            let (retries, offset) = (job["retryMax"] ?? 0, job["timezoneOffset"] ?? 0)
            return Result(
                present: [0, 2].contains(retries) && offset == 0, absent: retries == 0 && offset == 60,
                "after a PUT of 0 and 60, retryMax is \(retries.text) and timezoneOffset is \(offset.text)")
        },
        Probe("update-stores-read-only-fields") { server in
            let sent: JSON = "2020-01-01T00:00:00Z"
            let date = try await server.updatedJob(server.job(), ["dateModified": sent]).field("dateModified")
            return Result(
                present: date == sent, absent: date != sent && date.instant != nil,
                "after a PUT of \(sent.text), dateModified is \(date.text)")
        },
        Probe("tasks-echo-jobs") { server in
            let response = try await server.postJob([:])
            try response.required(202)
            let input = try await server.read("/async-tasks/\(response.taskID ?? "")")["input"]?.stringValue
            let job = (try? JSON.parse(input ?? ""))?[0]?.objectValue
            let hasAccount = job?.keys.contains("accountId")
            return Result(
                present: hasAccount == true, absent: hasAccount == false,
                "a task's input has \(hasAccount == true ? "an" : "no") accountId")
        },
        Probe("test-jobs-are-bare") { server in
            try server.needs(server.test.callers.ownsHome, SkipReason.noOwnAccount)
            let executor = try await server.deadWebhookExecutor()
            let result = try await server.send("POST", "/executors/\(executor)/test-invoke", [:]).required(200)
            let hasID = result["payload"]?["job"]?.objectValue?.keys.contains("id")
            return Result(
                present: hasID == false, absent: hasID == true,
                "the job of a test invocation has \(hasID == true ? "an" : "no") id")
        },
    ]
}

extension Prober {
    fileprivate func updatedJob(_ id: Int64, _ changes: JSONObject) async throws -> JSON {
        try await updateJob("/jobs/\(id)", changes).required(200)
        return try await read("/jobs/\(id)")
    }
}
