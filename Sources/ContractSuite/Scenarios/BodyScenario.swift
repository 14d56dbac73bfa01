import ContractReport
import OpenAPIContract
import Scheduler0API
import Scheduler0Client
import WireJSON

/// Checks missing, malformed and wrongly typed request bodies. Read in source: server-behaviour 4 (general).
enum BodyScenario {
    static let scenario = Scenario(
        "bodies", "missing, malformed and wrongly typed bodies, and the forms that clients send"
    ) {
        test async throws(Stop) in

        var lookingFirst: Set<String> = []
        for operation in test.operations.documented {
            guard let body = operation.contract.requestBody else { continue }
            guard operation.scope != .admin || test.callers.admin != nil else {
                test.skip("\(operation.id) with a broken body", operation.id, because: SkipReason.noAdmin)
                continue
            }
            if operation.isHarmful, let reason = test.permissions.objection(to: .cluster) {
                test.skip("\(operation.id) with a broken body", operation.id, because: reason)
                continue
            }
            guard test.callers.ownsHome || !operation.pathTemplate.hasPrefix("/accounts/") else {
                test.skip("\(operation.id) with a broken body", operation.id, because: SkipReason.noOwnAccount)
                continue
            }
            let caller = test.adminCaller(for: operation)
            // An account's ID must exist for the server to look at the body. Other paths get an unknown ID.
            let id = operation.pathTemplate.hasPrefix("/accounts/{id}") ? "\(test.home.account)" : "999999999"
            let isUnknown = operation.path(id: id).contains("/\(RowID.unknown)")
            if body.isRequired {
                try await test.check("\(operation.id) needs a body", operation.id) {
                    let answer = try await test.raw(operation.method, operation.path(id: id), as: caller)
                    // The document does not say whether a server looks for the row first.
                    if isUnknown, answer.status == 404 {
                        if !operation.isCustom { lookingFirst.insert(operation.id) }
                    } else {
                        try test.expect(answer, status: 400)
                    }
                }
            }
            for text in ["{", "{\"a\":1}}", "nonsense", "\"text\"", "[1]"] {
                try await test.check("\(operation.id) refuses the body \(text)", operation.id) {
                    let answer = try await test.raw(operation.method, operation.path(id: id), text: text, as: caller)
                    let expected = [400, 404, 422].filter(operation.mayRefuse)
                    try test.expect(
                        expected.contains(answer.status) && (answer.status != 404 || isUnknown),
                        "status \(operation.documents(422) ? 422 : 400)", found: answer.status,
                        about: .status(operation.documents(422) ? 422 : 400))
                }
            }
        }
        try await missingBodies(of: lookingFirst, test)
        try await invalidFields(test)
        try await syntax(test)
        try await ClientForms.check(test)
    }

    /// Leaves out the body for a row that exists, if an unknown row got a 404 instead.
    private static func missingBodies(of operationIDs: Set<String>, _ test: TestContext) async throws(Stop) {
        guard !operationIDs.isEmpty,
            let rows = try await test.check(
                "rows for missing bodies can be created", nil, { try await SampleRows(test) })
        else { return }
        for request in rows.validWrites where operationIDs.contains(request.operationID) {
            try await test.check("\(request.operationID) of an existing row needs a body", request.operationID) {
                try test.expect(await test.raw(request.method, request.path), status: 400)
            }
        }
    }

    /// AI settings and the log have no ID, so the guard withholds the bodies above if they could clear the user's. These
    /// bodies have a second reason to be rejected.
    private static func invalidFields(_ test: TestContext) async throws(Stop) {
        for operation in test.operations.documented where operation.updatesAISettings || operation.cleansUpLog {
            try await test.check("\(operation.id) refuses invalid fields", operation.id) {
                let settings: JSON = ["active_models": SuiteOperation.invalidModels, "bedrock_region": 7]
                let (body, status) = operation.cleansUpLog ? (SuiteOperation.invalidCleanUp, 400) : (settings, 422)
                try test.expect(try await test.raw(operation.method, operation.pathTemplate, body), status: status)
            }
        }
    }

    /// Checks that errors have the messages of the real server's JSON parser, and that unknown fields are ignored.
    private static func syntax(_ test: TestContext) async throws(Stop) {
        for (text, word) in [
            ("{\"name\":", "unexpected end of JSON input"), ("{\"name\":1}", "cannot unmarshal number"),
            ("[]", "cannot unmarshal array"),
        ] {
            try await test.check("createProject says what is wrong with \(text)", "createProject") {
                try test.expect(try await test.raw("POST", "/projects", text: text), status: 422, word)
            }
        }
        try await test.check("unknown fields are ignored", "createProject") {
            let answer = try await test.raw(
                "POST", "/projects",
                [
                    "name": .string(test.unique()), "description": "with more than it needs",
                    "createdBy": .string(test.author), "colour": "green", "nested": [1, 2, ["a": nil]],
                ])
            try test.expect(answer, status: 201)
            let id = try test.require(answer.data["id"]?.intValue, "an id")
            try test.expect(answer.data["colour"] == nil, "no field the document does not know")
            try await test.client.deleteProject(id, deletedBy: "contract suite")
        }
    }
}

extension SuiteOperation {
    /// Whether either document has this refusal. If the user's lacks it, the validation reports that.
    fileprivate func mayRefuse(with status: Int) -> Bool {
        [contract, builtIn].contains { $0?.response(for: status).map { provocation(of: $0) == nil } == true }
    }
}
