import ContractReport
import OpenAPIContract
import Scheduler0API
import Scheduler0Client
import WireJSON

/// Checks that a write ignores the fields that its request does not declare. Observed: observed 11.
enum UnknownFieldScenario {
    private typealias Request = SampleRows.Request

    static let scenario = Scenario("unknown-fields", "writes ignore the fields that they do not declare") {
        test async throws(Stop) in
        try await checkFixedFieldsOfCredential(test)
        guard let rows = try await test.check("a row of each kind can be created", nil, { try await SampleRows(test) })
        else { return }
        if let other = test.callers.other { try await checkAccountID(other.account, rows) }
        // The scenario `bodies` has the creation of a project.
        for request in rows.validWrites where request.operationID != "createProject" { try await check(request, rows) }
        guard test.callers.ownsHome else {
            return test.skip("accounts and AI requests ignore an unknown field", because: SkipReason.noOwnAccount)
        }
        for request in writesOfAccount(test.home.account) { try await check(request, rows) }
        // A valid request would leave an account behind or reach a model.
        for operation in test.operations.documented where operation.method == "POST" && !operation.isDeprecated {
            guard operation.pathTemplate == "/accounts" || operation.pathTemplate.hasPrefix("/ai/") else { continue }
            try await check(Request(operation.id, "POST", operation.path(), [:]), rows, isValid: false)
        }
    }

    private static func writesOfAccount(_ id: Int64) -> [Request] {
        [
            Request("updateAccount", "PUT", "/accounts/\(id)", ["name": .string(SuiteAccounts.Purpose.home.name)]),
            Request("addAccountTokens", "PUT", "/accounts/\(id)/tokens/add", ["amount": 1]),
            Request("increaseExecutionCount", "PUT", "/accounts/\(id)/execution-count", ["count": 1]),
            Request("addFeatureToAccount", "PUT", "/accounts/\(id)/feature", ["featureId": 5]),
            Request("removeFeatureFromAccount", "DELETE", "/accounts/\(id)/feature", ["featureId": 5]),
            Request("updateAISettings", "PUT", "/ai/settings", ["active_models": []]),
        ]
    }

    private static func check(_ request: Request, _ rows: SampleRows, isValid: Bool = true) async throws(Stop) {
        let test = rows.test
        try await test.check("\(request.operationID) ignores an unknown field", request.operationID) {
            let response = try await rows.send(request.with(["colour": "blue"]))
            try test.expect(response.data["colour"] == .none, "no unknown field in the response", found: "colour")
            try await expectNoRefusal(response, of: request, rows, isValid: isValid)
        }
    }

    /// If the request was refused, it is sent again without the field, to see whether that was the reason.
    private static func expectNoRefusal(
        _ response: RawResponse, of request: Request, _ rows: SampleRows, isValid: Bool = true
    )
        async throws
    {
        if isValid, response.status < 300 { return }
        let control = try await rows.send(request)
        if isValid, control.status >= 300 { throw rows.test.skipped(because: SkipReason.notAccepted) }
        guard response.status != control.status || response.text.contains("colour") else { return }
        throw Mismatch(
            expected: "the same response as without the field", found: "a \(response.status) because of it",
            source: response.source)
    }

    private static func checkAccountID(_ other: Int64, _ rows: SampleRows) async throws(Stop) {
        let test = rows.test
        for row in rows.deletable {
            try await test.check("update\(row.kind) ignores an accountId in its body", "update\(row.kind)") {
                let before = try await test.raw("GET", row.path).data["accountId"]
                let update = try await rows.send(rows.update(of: row).with(["accountId": .int(other)]))
                guard try await test.raw("GET", row.path).data["accountId"] == before else {
                    throw Mismatch(
                        expected: "the row to stay in its account", found: "that it has left", source: update.source)
                }
                try await expectNoRefusal(update, of: rows.update(of: row), rows)
            }
        }
    }

    /// Whether the server ignores these fields or refuses them, a key must not widen its own rights.
    private static func checkFixedFieldsOfCredential(_ test: TestContext) async throws(Stop) {
        for (field, value) in ["scopes": ["read", "write"], "expiresAt": "2099-01-01T00:00:00Z"] as JSONObject {
            try await test.check("an update cannot change a credential's \(field)", "updateCredential") {
                let key: Caller
                do { key = try await .made(by: test.client, in: test.home.account, [.read], test.recorder) } catch {
                    throw test.skippedForSetUp(error)
                }
                let path = "/credentials/\(key.credentialID)"
                // The scope is checked before the body, so this creates nothing.
                func mayWrite() async throws -> Bool {
                    try await ![401, 403].contains(test.raw("POST", "/projects", [:], as: .client(key.client)).status)
                }
                let (before, couldWrite) = try await (test.raw("GET", path).data[field], mayWrite())
                if before == .none { throw test.skipped(because: "the server does not show a credential's \(field)") }
                let update = try await test.raw("PUT", path, ["modifiedBy": .string(test.author), field: value])
                let after = try await test.raw("GET", path).data[field]
                let isWidened = try await mayWrite() && !couldWrite
                let isKept = Comparison(path, test)[field].agree(after, before)
                guard !isKept || isWidened else { return }
                throw Mismatch(
                    expected: "the \(field) that the credential had",
                    found: isKept ? "that it may write now" : after?.text ?? "none", source: update.source)
            }
        }
    }
}
