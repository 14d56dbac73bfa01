import Scheduler0API
import WireJSON

/// The rules of an executor's fields, for its creation and its update. Read in source: server-behaviour 4.5.
struct ExecutorRules {
    let test: TestContext

    private struct Rule {
        let creation: String
        /// The title for an update of a webhook executor, or nil if that keeps the stored value or does not need one.
        let update: String?
        let body: JSONObject
        var status = 400
        var word = ""
    }

    private var webhook: JSONObject {
        body(["type": "webhook_url", "webhookUrl": .string(TestContext.deadURL), "webhookMethod": "POST"])
    }

    private func body(_ fields: JSONObject) -> JSONObject {
        JSONObject([("name", .string(test.unique())), ("createdBy", .string(test.author))] + fields.members)
    }

    private var rules: [Rule] {
        let cloud = body([
            "type": "cloud_function", "cloudProvider": "aws", "region": "r", "cloudResourceUrl": "u",
            "cloudApiKey": "k",
            "cloudApiSecret": "s",
        ])
        let address = ["cloudProvider", "region", "cloudResourceUrl"]
        let required = [
            ("webhook", webhook, ["name", "type", "webhookUrl", "webhookMethod", "createdBy"]),
            ("cloud", cloud, address + ["cloudApiKey", "cloudApiSecret"]),
            ("local", body(["type": "local", "command": "true"]), ["command"]),
        ]
        let missing = required.flatMap { kind, body, fields in
            fields.map { field in
                Rule(
                    creation: "a \(kind) executor without \(field)",
                    update: address.contains(field) ? "a change to a cloud executor without \(field)" : nil,
                    body: JSONObject(body.filter { $0.key != field }))
            }
        }
        let invalid: [(String, String, String, JSON, Int)] = [
            ("an executor of an unknown type", "a change to an unknown type", "type", "carrier_pigeon", 400),
            ("a name that is a number", "a change to a name that is a number", "name", 7, 422),
        ]
        return missing
            + invalid.map { creation, update, field, value, status in
                var body = webhook
                body[field] = value
                return Rule(creation: creation, update: update, body: body, status: status, word: field)
            }
    }

    func check() async throws(Stop) {
        for rule in rules {
            let creation = try await test.check("\(rule.creation) is refused", "createExecutor") {
                try test.expect(
                    await test.raw("POST", "/executors", .object(rule.body)), status: rule.status, rule.word)
            }
            guard let update = rule.update else { continue }
            try await test.check("\(update) is refused", "updateExecutor") {
                guard creation != nil else { throw test.skipped(because: SkipReason.creationDiffers) }
                let made = try test.expect(await test.raw("POST", "/executors", .object(webhook)), status: 201)
                let path = "/executors/\(try test.require(CreatedRows.id(of: made.data), "an id"))"
                var body = rule.body
                (body["createdBy"], body["modifiedBy"]) = (.none, "changer")
                try await test.expectRefusedUpdate(of: path, body, status: rule.status)
            }
        }
    }
}
