import Scheduler0API
import Scheduler0Client
import WireJSON

/// One row of each kind in the home account, and valid bodies for writing them.
///
/// No update has an `id` or a `deletedBy`, with which the real server would change another row or delete this one.
/// Observed: observed 11 (E1, E3).
struct SampleRows: Sendable {
    /// A request whose body is one object, or a list of one.
    struct Request: Sendable {
        let operationID: String
        let method: String
        let path: String
        var fields: JSONObject?
        /// Whether it is sent with `credential`, which may only read.
        var isOfReader = false
        var contentType: String?
        var isChunked = false
        /// Writes the body's text in another way than the suite does.
        var encode: (@Sendable (JSON) -> String)?

        init(_ operationID: String, _ method: String, _ path: String, _ fields: JSONObject? = nil) {
            (self.operationID, self.method, self.path, self.fields) = (operationID, method, path, fields)
        }

        func with(_ others: JSONObject) -> Request {
            var request = self
            for (name, value) in others { request.fields?[name] = value }
            return request
        }
    }

    let test: TestContext
    let project: RowID
    let executor: RowID
    let localExecutor: RowID
    let credential: RowID
    /// A job of `executor`. Like the other, it starts in 2099. In a run that may create no job, both have an unused ID.
    let job: RowID
    let localJob: RowID
    let task: String
    private let reader: Scheduler0

    /// The rows in an order in which they can be deleted.
    var deletable: [RowID] { [localJob, executor, credential, project] }

    /// Skips the current check if a row cannot be created, since other scenarios report that.
    init(_ test: TestContext) async throws {
        self.test = test
        do {
            let fixture = try await JobFixture(test)
            project = RowID(collection: "projects", id: fixture.project)
            localExecutor = RowID(collection: "executors", id: fixture.executor)
            let webhook = try await test.client.createExecutor(
                ExecutorCreate(
                    name: test.unique(), type: .webhookURL, createdBy: test.author, webhookURL: TestContext.deadWebhook,
                    webhookMethod: "POST"))
            executor = RowID(collection: "executors", id: webhook.id)
            let key = try await Caller.made(by: test.client, in: test.home.account, [.read], test.recorder)
            credential = RowID(collection: "credentials", id: key.credentialID)
            reader = key.client
            guard test.permissions.allow(.testCluster(.job)) else {
                let none = RowID(collection: "jobs", id: RowID.unknown)
                (job, localJob, task) = (none, none, "")
                return
            }
            var distant = fixture.job(data: "webhook")
            distant.executorID = webhook.id
            task = try await test.submit([distant, fixture.job(data: "local")], by: test.client)
            let jobs = try await test.jobs(ofTask: task, by: test.client).map { RowID(collection: "jobs", id: $0.id) }
            try test.expectEqual(jobs.count, 2, "jobs in the output:")
            (job, localJob) = (jobs[0], jobs[1])
        } catch { throw test.skippedForSetUp(error) }
    }

    /// A valid request of each write of these rows, in an order in which all succeed.
    var validWrites: [Request] {
        let worker: JSONObject = ["name": .string(test.unique()), "command": "true", "createdBy": .string(test.author)]
        let others = [
            Request("registerLocalExecutor", "POST", "/local-executors", worker), report(state: .scheduled), invocation,
            archiving,
        ]
        return [project, executor, credential, job].map(creation) + deletable.map(update) + others
            + deletable.map(deletion)
    }

    private func fields(of row: RowID) -> JSONObject {
        switch row.collection {
        case "projects": ["description": .string(test.unique())]
        case "jobs":
            [
                "projectId": .int(project.id), "data": .string(test.unique()), "spec": "@yearly",
                "startDate": "2099-01-01T00:00:00Z",
            ]
        case "executors":
            [
                "name": .string(test.unique()), "type": "webhook_url", "webhookUrl": .string(TestContext.deadWebhook),
                "webhookMethod": "POST",
            ]
        default: [:]
        }
    }

    func creation(like row: RowID) -> Request {
        let request = Request(
            "create\(row.kind)\(row == job ? "s" : "")", "POST", "/\(row.collection)", fields(of: row)
        ).with(["createdBy": .string(test.author)])
        switch row {
        case project: return request.with(["name": .string(test.unique())])
        case credential: return request.with(["scopes": ["read"], "expiresInSeconds": 86_400])
        case job: return request.with(["executorId": .int(executor.id), "timezone": "UTC"])
        default: return request
        }
    }

    func update(of row: RowID) -> Request {
        Request("update\(row.kind)", "PUT", row.path, fields(of: row)).with(["modifiedBy": .string(test.author)])
    }

    func deletion(of row: RowID) -> Request {
        Request("delete\(row.kind)", "DELETE", row.path, ["deletedBy": .string(test.author)])
    }

    var archiving: Request {
        Request("archiveCredential", "POST", "\(credential.path)/archive", ["archivedBy": .string(test.author)])
    }

    var invocation: Request { Request("testInvokeExecutor", "POST", "\(executor.path)/test-invoke", [:]) }

    func report(state: ExecutionState) -> Request {
        Request(
            "reportLocalExecutions", "POST", "/local-executors/\(localExecutor.id)/executions",
            ["jobId": .int(localJob.id), "uniqueId": .string(test.unique()), "state": .int(Int64(state.rawValue))])
    }

    func send(_ request: Request) async throws -> RawResponse {
        let namesJob = request.path.hasPrefix("/jobs") || request.fields?["jobId"] != nil
        if namesJob, let reason = test.permissions.objection(to: .testCluster(.job)) {
            throw test.skipped(because: reason)
        }
        let isList = ["createJobs", "reportLocalExecutions"].contains(request.operationID)
        let body: JSON? = request.fields.map { isList ? [.object($0)] : .object($0) }
        let admin = request.path.hasPrefix("/accounts") ? test.callers.admin.map(RawCaller.client) : nil
        let response = try await test.raw(
            request.method, request.path, body, text: body.flatMap { request.encode?($0) },
            as: request.isOfReader ? .client(reader) : admin, contentType: request.contentType,
            isChunked: request.isChunked)
        test.recorder.ignoreReturnedRow()
        if let secret = response.data["plaintextSecret"]?.stringValue, response.status == 201 {
            test.recorder.keepSecret(secret, "the secret of a credential, shown again")
        }
        if response.status == 202, let task = response.taskID { try await test.finishedTask(task, by: test.client) }
        return response
    }
}
