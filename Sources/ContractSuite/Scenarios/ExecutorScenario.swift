import Scheduler0API
import Scheduler0Client
import WireJSON

/// Executors of the three types; secrets are shown once. Read in source: server-behaviour 4.5.
enum ExecutorScenario {
    static let scenario = Scenario("executors", "create, read, change and delete executors") {
        test async throws(Stop) in
        try await webhook(test)
        try await others(test)
        try await StoredValues.webhookExecutor(test).check()
        try await FreeText(test: test, operationID: "createExecutor", collection: "executors").checkCreation {
            UpdatedFields.executor(having: $0, test)
        }
        try await ExecutorRules(test: test).check()
    }

    private static func create(_ executor: ExecutorCreate, _ test: TestContext) async throws -> Executor {
        let made = try await test.client.createExecutor(executor)
        for secret in [executor.webhookSecret, executor.cloudAPIKey, executor.cloudAPISecret].compactMap(\.self) {
            test.recorder.keepSecret(secret, "a secret of an executor, shown again")
        }
        return made
    }

    private static func webhook(_ test: TestContext) async throws(Stop) {
        let client = test.client
        let secret = test.unique("webhook-secret")
        let asked = ExecutorCreate(
            name: test.unique(), type: .webhookURL, createdBy: test.author, description: "calls a hook",
            tags: ["a", "b"], webhookURL: "\(TestContext.deadURL)/hook", webhookMethod: "POST", webhookSecret: secret,
            payloadAggregation: true)
        let creation = try await test.checkCreation("a webhook executor comes with its secret", "createExecutor") {
            let before = try await client.listExecutors(.init(limit: 1)).total
            let made = try await create(asked, test)
            try test.expectEqual(try await client.listExecutors(.init(limit: 1)).total, before + 1, "a total of")
            try test.expectEqual(made.webhookSecret, secret, "webhookSecret")
            compare(made, asked, test)
            return made
        }
        guard let (made, test) = creation else { return }
        try await test.check("an executor can be read back, without its secret", "getExecutor") {
            let read = try await client.getExecutor(made.id)
            compare(read, asked, test)
            try test.expect(read.webhookSecret == nil, "no webhookSecret")
            try test.expectEqual(read.dateCreated, made.dateCreated, "dateCreated")
        }
        try await test.check("a new executor is listed, without its secret", "listExecutors") {
            let page = try await client.listExecutors(.init(limit: 100, orderBy: .id, direction: .descending))
            let row = try test.require(page.items.first { $0.id == made.id }, "executor \(made.id) in the list")
            compare(row, asked, test)
        }
        try await change(made, asked, test)
        try await test.check("a deletion without deletedBy is refused", "deleteExecutor") {
            try test.expect(try await test.raw("DELETE", "/executors/\(made.id)", [:]), status: 400, "deletedBy")
        }
        try await UpdatedFields.executors(test).check()
        try await DeletionChecks(RowID(collection: "executors", id: made.id), test).run { () throws(Scheduler0Error) in
            try await client.deleteExecutor(made.id, deletedBy: "contract suite")
        }
    }

    private static func change(_ made: Executor, _ asked: ExecutorCreate, _ test: TestContext) async throws(Stop) {
        let client = test.client
        func expectChanged(_ executor: Executor) throws {
            test.expectField(executor.name, "renamed", "name")
            test.expectField(executor.description, "still calls", "description")
            test.expectField(executor.tags, ["c"], "tags")
            test.expectField(executor.payloadAggregation, false, "payloadAggregation")
            test.expectField(executor.webhookURL, asked.webhookURL ?? "", "the address as it was:")
            test.expectField(executor.modifiedBy, "changer", "modifiedBy")
            _ = try test.require(executor.dateModified, "dateModified")
            test.expectField(executor.createdBy, test.author, "createdBy as it was:")
        }
        try await test.check("an update returns the updated executor", "updateExecutor") {
            let changed = try await client.updateExecutor(
                made.id,
                ExecutorUpdate(
                    modifiedBy: "changer", name: "renamed", type: .webhookURL, description: "still calls",
                    tags: ["c"], payloadAggregation: false))
            // ``Ownership`` reports a response with the wrong ID.
            if changed.id == made.id { try expectChanged(changed) }
        }
        try await test.check("an update without webhookUrl is stored, and keeps the URL", "updateExecutor") {
            try expectChanged(await client.getExecutor(made.id))
        }
        try await test.check("an update can remove all tags", "updateExecutor") {
            let body: JSON = ["name": "renamed", "type": "webhook_url", "tags": [], "modifiedBy": "changer"]
            let response = try await test.raw("PUT", "/executors/\(made.id)", body)
            test.recorder.ignoreReturnedRow()
            try test.expect(response, status: 200)
            try test.expectEqual(await client.getExecutor(made.id).tags, [], "tags")
        }
        try await test.check("a change without modifiedBy is refused", "updateExecutor") {
            let body: JSON = ["name": "no", "type": "webhook_url"]
            try test.expect(try await test.raw("PUT", "/executors/\(made.id)", body), status: 400, "modifiedBy")
            try test.expectEqual(try await client.getExecutor(made.id).name, "renamed", "name")
        }
    }

    private static func compare(_ executor: Executor, _ asked: ExecutorCreate, _ test: TestContext) {
        test.expectField(executor.name, asked.name, "name")
        test.expectField(executor.type, asked.type, "type")
        test.expectField(executor.description ?? "", asked.description ?? "", "description")
        test.expectField(executor.tags, asked.tags ?? [], "tags")
        test.expectField(executor.webhookURL, asked.webhookURL ?? "", "webhookUrl")
        test.expectField(executor.webhookMethod, asked.webhookMethod ?? "", "webhookMethod")
        test.expectField(executor.cloudProvider, asked.cloudProvider ?? "", "cloudProvider")
        test.expectField(executor.region, asked.region ?? "", "region")
        test.expectField(executor.cloudResourceURL, asked.cloudResourceURL ?? "", "cloudResourceUrl")
        test.expectField(executor.command, asked.command ?? "", "command")
        test.expectField(executor.workingDirectory, asked.workingDirectory ?? "", "workingDir")
        test.expectField(executor.payloadAggregation, asked.payloadAggregation ?? false, "payloadAggregation")
        test.expectField(executor.createdBy, asked.createdBy, "createdBy")
        test.expectField(executor.accountID, test.home.account, "the account")
    }

    private static func others(_ test: TestContext) async throws(Stop) {
        let cloud = ExecutorCreate(
            name: test.unique(), type: .cloudFunction, createdBy: test.author, cloudProvider: "aws",
            region: "eu-central-1", cloudResourceURL: "arn:aws:lambda:eu-central-1:1:function:f",
            cloudAPIKey: test.unique("cloud-key"), cloudAPISecret: test.unique("cloud-secret"))
        try await test.check("a cloud executor comes with its secrets, once", "createExecutor") {
            let made = try await create(cloud, test)
            test.expectField(made.cloudAPIKey, cloud.cloudAPIKey, "cloudApiKey")
            test.expectField(made.cloudAPISecret, cloud.cloudAPISecret, "cloudApiSecret")
            compare(made, cloud, test)
            let read = try await test.client.getExecutor(made.id)
            compare(read, cloud, test)
            try test.expect(read.cloudAPIKey == nil && read.cloudAPISecret == nil, "no secrets")
        }
        let local = ExecutorCreate(
            name: test.unique(), type: .local, createdBy: test.author, command: "echo hello",
            workingDirectory: "/tmp")
        try await test.check("a local executor is made", "createExecutor") {
            let made = try await create(local, test)
            compare(try await test.client.getExecutor(made.id), local, test)
        }
    }
}
