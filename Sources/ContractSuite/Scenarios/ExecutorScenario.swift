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
        try await rules(test)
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
        let made = try await test.check("a webhook executor comes with its secret", "createExecutor") {
            let before = try await client.listExecutors(.init(limit: 1)).total
            let made = try await create(asked, test)
            try test.expectEqual(try await client.listExecutors(.init(limit: 1)).total, before + 1, "a total of")
            try test.expectEqual(made.webhookSecret, secret, "webhookSecret")
            try compare(made, asked, test)
            return made
        }
        guard let made else { return }
        try await test.check("an executor can be read back, without its secret", "getExecutor") {
            let read = try await client.getExecutor(made.id)
            try compare(read, asked, test)
            try test.expect(read.webhookSecret == nil, "no webhookSecret")
            try test.expectEqual(read.dateCreated, made.dateCreated, "dateCreated")
        }
        try await test.check("a new executor is listed, without its secret", "listExecutors") {
            let page = try await client.listExecutors(.init(limit: 100, orderBy: .id, direction: .descending))
            let row = try test.require(page.items.first { $0.id == made.id }, "executor \(made.id) in the list")
            try compare(row, asked, test)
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
            try test.expectEqual(executor.name, "renamed", "name")
            try test.expectEqual(executor.description, "still calls", "description")
            try test.expectEqual(executor.tags, ["c"], "tags")
            try test.expectEqual(executor.payloadAggregation, false, "payloadAggregation")
            try test.expectEqual(executor.webhookURL, asked.webhookURL ?? "", "the address as it was:")
            try test.expectEqual(executor.modifiedBy, "changer", "modifiedBy")
            _ = try test.require(executor.dateModified, "dateModified")
            try test.expectEqual(executor.createdBy, test.author, "createdBy as it was:")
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
        try await test.check("a change without modifiedBy is refused", "updateExecutor") {
            let body: JSON = ["name": "no", "type": "webhook_url"]
            try test.expect(try await test.raw("PUT", "/executors/\(made.id)", body), status: 400, "modifiedBy")
            try test.expectEqual(try await client.getExecutor(made.id).name, "renamed", "name")
        }
    }

    private static func compare(_ executor: Executor, _ asked: ExecutorCreate, _ test: TestContext) throws {
        try test.expectEqual(executor.name, asked.name, "name")
        try test.expectEqual(executor.type, asked.type, "type")
        try test.expectEqual(executor.description ?? "", asked.description ?? "", "description")
        try test.expectEqual(executor.tags, asked.tags ?? [], "tags")
        try test.expectEqual(executor.webhookURL, asked.webhookURL ?? "", "webhookUrl")
        try test.expectEqual(executor.webhookMethod, asked.webhookMethod ?? "", "webhookMethod")
        try test.expectEqual(executor.cloudProvider, asked.cloudProvider ?? "", "cloudProvider")
        try test.expectEqual(executor.region, asked.region ?? "", "region")
        try test.expectEqual(executor.cloudResourceURL, asked.cloudResourceURL ?? "", "cloudResourceUrl")
        try test.expectEqual(executor.command, asked.command ?? "", "command")
        try test.expectEqual(executor.workingDirectory, asked.workingDirectory ?? "", "workingDir")
        try test.expectEqual(executor.payloadAggregation, asked.payloadAggregation ?? false, "payloadAggregation")
        try test.expectEqual(executor.createdBy, asked.createdBy, "createdBy")
        try test.expectEqual(executor.accountID, test.home.account, "the account")
    }

    private static func others(_ test: TestContext) async throws(Stop) {
        let cloud = ExecutorCreate(
            name: test.unique(), type: .cloudFunction, createdBy: test.author, cloudProvider: "aws",
            region: "eu-central-1", cloudResourceURL: "arn:aws:lambda:eu-central-1:1:function:f",
            cloudAPIKey: test.unique("cloud-key"), cloudAPISecret: test.unique("cloud-secret"))
        try await test.check("a cloud executor comes with its secrets, once", "createExecutor") {
            let made = try await create(cloud, test)
            try test.expectEqual(made.cloudAPIKey, cloud.cloudAPIKey, "cloudApiKey")
            try test.expectEqual(made.cloudAPISecret, cloud.cloudAPISecret, "cloudApiSecret")
            try compare(made, cloud, test)
            let read = try await test.client.getExecutor(made.id)
            try compare(read, cloud, test)
            try test.expect(read.cloudAPIKey == nil && read.cloudAPISecret == nil, "no secrets")
        }
        let local = ExecutorCreate(
            name: test.unique(), type: .local, createdBy: test.author, command: "echo hello",
            workingDirectory: "/tmp")
        try await test.check("a local executor is made", "createExecutor") {
            let made = try await create(local, test)
            try compare(try await test.client.getExecutor(made.id), local, test)
        }
    }

    private static func rules(_ test: TestContext) async throws(Stop) {
        let name = JSON.string(test.unique())
        let webhookBody: JSONObject = [
            "name": name, "type": "webhook_url", "webhookUrl": .string(TestContext.deadURL), "webhookMethod": "POST",
            "createdBy": .string(test.author),
        ]
        let cloudBody: JSONObject = [
            "name": name, "type": "cloud_function", "cloudProvider": "aws", "region": "r", "cloudResourceUrl": "u",
            "cloudApiKey": "k", "cloudApiSecret": "s", "createdBy": .string(test.author),
        ]
        let localBody: JSONObject = [
            "name": name, "type": "local", "command": "true", "createdBy": .string(test.author),
        ]

        for (kind, body, needed) in [
            ("webhook", webhookBody, ["name", "type", "webhookUrl", "webhookMethod", "createdBy"]),
            ("cloud", cloudBody, ["cloudProvider", "region", "cloudResourceUrl", "cloudApiKey", "cloudApiSecret"]),
            ("local", localBody, ["command"]),
        ] {
            for field in needed {
                try await test.check("a \(kind) executor without \(field) is refused", "createExecutor") {
                    var broken = body
                    broken[field] = nil
                    try test.expect(try await test.raw("POST", "/executors", .object(broken)), status: 400)
                }
            }
        }
        try await test.check("an executor of an unknown type is refused", "createExecutor") {
            var broken = webhookBody
            broken["type"] = "carrier_pigeon"
            try test.expect(try await test.raw("POST", "/executors", .object(broken)), status: 400, "type")
        }
        try await test.check("a name that is a number is refused", "createExecutor") {
            var broken = webhookBody
            broken["name"] = 7
            try test.expect(try await test.raw("POST", "/executors", .object(broken)), status: 422, "name")
        }
    }
}
