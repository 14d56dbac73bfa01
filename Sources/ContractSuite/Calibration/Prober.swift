import CivilTime
import Scheduler0API
import Scheduler0Client
import WireJSON

/// Sends the probes' requests, and creates resources that are valid with any combination of quirks.
final class Prober {
    let test: TestContext
    /// The API level, as the response to a prompt has shown it.
    var promptLevel: String?
    /// The first fault of the server that has ended a probe, such as a wrong ID.
    var obstacle: String?
    private var validJob: JSONObject?
    private var ownProject: Int64?

    /// The jobs' start date, which is so far ahead that none of them runs. It matches their cron spec.
    static let start = "2099-01-01T00:00:00Z"

    init(_ test: TestContext) { self.test = test }

    var author: JSON { .string(test.author) }

    // MARK: - Requirements

    func needs(_ isMet: Bool, _ reason: String) throws {
        if !isMet { throw Calibration.Result(.notProbed, reason) }
    }

    func needs(_ reach: Reach) throws {
        if reach == .usersExecutions, test.callers.ownsHome { return }
        guard let reason = test.permissions.objection(to: reach) else { return }
        // A stored profile file may have a result for this probe. An inconclusive one does not fail `--check`.
        throw Calibration.Result(test.permissions.mayHarm ? .inconclusive : .notProbed, reason)
    }

    // MARK: - Requests

    func send(_ method: String, _ path: String, _ body: JSON? = nil) async throws -> RawResponse {
        let response = try await test.raw(method, path, body)
        guard !response.matches(.error(403, "scope")) else {
            throw Calibration.Result(.notProbed, "the key lacks a scope: \(response.summary)", lacksScope: true)
        }
        return response
    }

    func read(_ path: String) async throws -> JSON { try await send("GET", path).required(200) }

    func update(_ path: String, _ fields: JSONObject) async throws -> RawResponse {
        var fields = fields
        fields["modifiedBy"] = fields["modifiedBy"] ?? author
        return try await send("PUT", path, .object(fields))
    }

    /// Updates a variant of the valid job, and sends that job's other fields again. A null leaves the field out.
    func updateJob(_ path: String, _ changes: JSONObject) async throws -> RawResponse {
        var body = JSONObject(try await jobBody().filter { JobCreate.keptFields.contains($0.key) })
        for (key, value) in changes { body[key] = value.isNull ? .none : .some(value) }
        return try await update(path, body)
    }

    func delete(_ path: String) async throws -> RawResponse { try await send("DELETE", path, ["deletedBy": author]) }

    // MARK: - Rows

    func id(of row: JSON?) throws -> Int64 {
        guard let id = row?["id"]?.intValue, id > 0 else {
            throw Calibration.Result(.unrecognized, "a preparatory step failed: a new row has no id")
        }
        return id
    }

    func project() async throws -> Int64 {
        if let ownProject { return ownProject }
        let body: JSON = ["name": .string(test.unique()), "description": "calibration", "createdBy": author]
        let created = try id(of: await send("POST", "/projects", body).required(201))
        ownProject = created
        return created
    }

    /// Why the server cannot be probed now; nil if it accepts a write that no quirk affects.
    func outage() async -> String? {
        let control = Probe("outage") { server in
            let response = try await server.update("/projects/\(try await server.project())", ["description": "probed"])
            if response.isOutage { try response.required(200) }
            return Calibration.Result(.absent, "")
        }
        let result = await control.result(with: self)
        return result.outcome == .absent || result.lacksScope ? nil : result.reason
    }

    func postExecutor(_ changes: JSONObject = [:]) async throws -> RawResponse {
        var body: JSONObject = [
            "name": .string(test.unique()), "type": "local", "command": "true", "createdBy": author,
        ]
        for (key, value) in changes { body[key] = value }
        return try await send("POST", "/executors", .object(body))
    }

    func executor(_ changes: JSONObject = [:]) async throws -> Int64 {
        try id(of: await postExecutor(changes).required(201))
    }

    /// An executor with a webhook at which nothing can listen.
    func deadWebhookExecutor() async throws -> Int64 {
        try await executor([
            "type": "webhook_url", "webhookUrl": .string(TestContext.deadWebhook), "webhookMethod": "POST",
            "command": "",
        ])
    }

    func deletedExecutor() async throws -> Int64 {
        let id = try await executor()
        try await delete("/executors/\(id)").required(204)
        return id
    }

    func credential() async throws -> JSON {
        try await send("POST", "/credentials", ["createdBy": author, "scopes": ["read"]]).required(201)
    }

    // MARK: - Jobs

    /// The body of an inactive job of a local executor. The server has accepted it, so the rejection of a variant is
    /// due to what was changed.
    private func jobBody() async throws -> JSONObject {
        if let validJob { return validJob }
        try needs(.testCluster(.job))
        try test.requireTasks()
        var body: JSONObject = [
            "projectId": .int(try await project()),
            "spec": "0 0 0 1 1 *", "timezone": "UTC", "startDate": .string(Self.start), "status": "inactive",
            "createdBy": author,
        ]
        body["executorId"] = try await test.recorder.ifRouted { JSON.int(try await executor()) }
        _ = try await createdJob(send("POST", "/jobs", [.object(body)]))
        validJob = body
        return body
    }

    func projectID() async throws -> JSON { try await jobBody()["projectId"] ?? .null }

    /// Posts a variant of the valid job without waiting for its task. A null leaves the field out.
    func submitJob(_ changes: JSONObject) async throws -> RawResponse {
        try test.requireTasks()
        var body = try await jobBody()
        for (key, value) in changes { body[key] = value.isNull ? .none : .some(value) }
        return try await send("POST", "/jobs", [.object(body)])
    }

    /// The response to a variant of the valid job. After a 202, its task must succeed.
    func postJob(_ changes: JSONObject) async throws -> RawResponse {
        let response = try await submitJob(changes)
        if response.status == 202 { _ = try await createdJob(response) }
        return response
    }

    func job(_ changes: JSONObject = [:]) async throws -> Int64 { try await createdJob(submitJob(changes)) }

    func createdJob(_ response: RawResponse) async throws -> Int64 {
        try response.required(202)
        let task = try await test.finishedTask(response.taskID ?? "", by: test.client)
        return try id(of: (try? JSON.parse(task.output))?[0])
    }

    func deletedJob() async throws -> Int64 {
        let id = try await job()
        try await delete("/jobs/\(id)").required(204)
        return id
    }
}

extension JSON {
    var instant: Instant? { stringValue.flatMap(Instant.init(rfc3339:)) }
    var isYearOne: Bool { stringValue?.hasPrefix("0001-01-01T") == true }
    var isUnsetDate: Bool { isNull || isYearOne }

    /// A field, or null where it is missing.
    func field(_ name: String) -> JSON { self[name] ?? .null }
}
