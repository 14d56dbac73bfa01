import Scheduler0API
import Scheduler0Client
import WireJSON

/// The rows and the values with which each resource's update is checked.
///
/// No field of a row starts with its default, so that a reset shows, and no list is sorted or has only one entry.
extension UpdatedFields {
    static func projects(_ test: TestContext) -> UpdatedFields {
        UpdatedFields(test: test, operationID: "updateProject", repeated: ["description"]) { _ in
            "/projects/\(try await test.project("first").id)"
        } change: { field, _ in
            field == "description" ? Change(value: "second") : nil
        }
    }

    static func credentials(_ test: TestContext) -> UpdatedFields {
        UpdatedFields(test: test, operationID: "updateCredential") { _ in
            let credential = CredentialCreate(createdBy: test.author, scopes: [.write, .read], expiresInSeconds: 3600)
            return "/credentials/\(try await test.client.createCredential(credential).id)"
        } change: { field, stored in
            switch field {
            case "archived": Change(value: true)
            // An update may only repeat the key.
            case "apiKey": Change(value: stored.field(field))
            default: nil
            }
        }
    }

    /// The body of a new executor of a type that has the field.
    static func executor(having field: String, _ test: TestContext) -> JSONObject {
        let types: [JSONObject] = [
            ["type": "webhook_url", "webhookUrl": .string(TestContext.deadURL), "webhookMethod": "DELETE"],
            ["type": "local", "command": "true", "workingDir": "/tmp"],
            [
                "type": "cloud_function", "cloudProvider": "azure", "region": "eu-central-1",
                "cloudResourceUrl": .string(TestContext.deadURL), "cloudApiKey": "key", "cloudApiSecret": "secret",
            ],
        ]
        let common: JSONObject = [
            "name": .string(test.unique()), "description": "first", "tags": ["first", "also", "last"],
            "payloadAggregation": .bool(field != "payloadAggregation"), "createdBy": .string(test.author),
        ]
        return JSONObject(common.members + (types.first { $0[field] != nil } ?? types[0]).members)
    }

    static func executors(_ test: TestContext) -> UpdatedFields {
        let replaced = ["name", "type", "description", "tags", "command", "workingDir", "payloadAggregation"]
        return UpdatedFields(test: test, operationID: "updateExecutor", repeated: replaced) { field in
            let response = try await test.raw("POST", "/executors", .object(executor(having: field, test)))
            return
                "/executors/\(try test.require(CreatedRows.id(of: test.expect(response, status: 201).data), "an id"))"
        } change: { field, _ in
            switch field {
            case "name", "description": Change(value: .string(test.unique()))
            case "type": Change(value: "local", companions: ["command": "true"])
            case "tags": Change(value: ["second", "third"])
            case "payloadAggregation": Change(value: true)
            case "webhookUrl", "cloudResourceUrl": Change(value: .string("\(TestContext.deadURL)/second"))
            case "webhookMethod": Change(value: "PUT")
            case "cloudProvider": Change(value: "gcp")
            case "region": Change(value: "us-east-1")
            case "command": Change(value: "false")
            case "workingDir": Change(value: "/var/tmp")
            case "webhookSecret", "cloudApiKey", "cloudApiSecret":
                Change(value: .string(test.unique("secret")), isSecret: true)
            default: nil
            }
        }
    }

    static func jobs(_ fixture: JobFixture, _ test: TestContext) -> UpdatedFields {
        UpdatedFields(test: test, operationID: "updateJob", repeated: JobCreate.keptFields) { _ in
            // The zones have no offset, so that no date is shifted (`zulu-dates-are-local`).
            var job = fixture.job(data: "first")
            job.timezone = "Atlantic/Reykjavik"
            job.timezoneOffset = 60
            job.endDate = "2099-06-01T00:00:00Z"
            job.retryMax = 2
            job.status = .inactive
            return "/jobs/\(try test.require(await test.made(by: test.client, [job]).first?.id, "a job"))"
        } change: { field, stored in
            switch field {
            case "projectId": Change(value: .int(try await test.project("second").id), isOptional: true)
            case "executorId": Change(value: .int(try await test.localExecutor(of: test.client)))
            // The zone and its offset are stored together. Read in source: server-behaviour 4.4.
            case "timezone": Change(value: "Africa/Abidjan", companions: ["timezoneOffset": 60])
            case "timezoneOffset": Change(value: 120, companions: ["timezone": stored.field("timezone")])
            case "spec": Change(value: "@monthly")
            case "data": Change(value: "second")
            case "startDate": Change(value: "2098-01-01T05:30:00+05:30")
            case "endDate": Change(value: "2099-06-30T19:00:00-05:00")
            case "retryMax": Change(value: 3)
            case "status": Change(value: "active")
            default: nil
            }
        }
    }

    /// The first model is the primary one, and the others are its fallbacks.
    static let models = JSON.array(
        ["gpt-4o", "o3", "gpt-4o-mini"].map { ["provider": "openai", "model": .string($0)] })

    static func aiSettings(_ test: TestContext) -> UpdatedFields {
        UpdatedFields(test: test, operationID: "updateAISettings", repeated: ["active_models", "bedrock_region"]) { _ in
            let first: JSON = [
                "openai_api_key": "first", "anthropic_api_key": "first", "provider": "openai", "model": "gpt-4o",
                "active_models": models, "bedrock_region": "eu-west-1",
            ]
            try test.expect(try await test.raw("PUT", "/ai/settings", first), status: 200)
            return "/ai/settings"
        } change: { field, stored in
            switch field {
            case "provider" where stored.field(field).isNull, "model" where stored.field(field).isNull:
                throw test.skipped(because: "the server does not return \(field)")
            case "provider": Change(value: "anthropic", companions: ["model": ""])
            case "model": Change(value: "gpt-4o-mini", companions: ["provider": "openai"])
            case "active_models":
                Change(value: [["provider": "openai", "model": "gpt-4o-mini"]], companions: ["model": "gpt-4o-mini"])
            case "bedrock_region": Change(value: "eu-west-2")
            case "openai_api_key", "anthropic_api_key", "bedrock_access_key_id", "bedrock_secret_key",
                "openrouter_api_key":
                Change(value: .string(test.unique("sk-suite")), isSecret: true)
            default: nil
            }
        }
    }
}
