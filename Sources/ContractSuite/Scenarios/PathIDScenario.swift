import ContractReport
import OpenAPIContract
import Scheduler0API
import Scheduler0Client
import WireJSON

/// Checks non-numeric and unknown IDs in paths.
enum PathIDScenario {
    static let scenario = Scenario("path-ids", "non-numeric and unknown IDs in paths") { test async throws(Stop) in
        for operation in test.operations.documented where operation.hasIntegerID {
            guard operation.scope != .admin || test.callers.admin != nil else {
                test.skip("\(operation.id) with an id that does not exist", operation.id, because: SkipReason.noAdmin)
                continue
            }
            let caller = test.adminCaller(for: operation)
            let body: JSON? = operation.takesBody ? Self.body(operation) : .none
            if operation.documents(400) {
                for id in ["abc", "\(RowID.unknown).5", "99999999999999999999"] {
                    try await test.check("\(operation.id) refuses the id \(id)", operation.id) {
                        let answer = try await test.raw(
                            operation.method, operation.path(id: id), body, as: caller)
                        try test.expect(answer, status: 400)
                    }
                }
            }
            if operation.documents(404) {
                try await test.check("\(operation.id) returns 404 for an unknown id", operation.id) {
                    let answer = try await test.raw(operation.method, operation.path(), body, as: caller)
                    guard answer.status != 404 else { return }
                    if operation.isCustom, operation.takesBody, [400, 422].contains(answer.status) {
                        throw test.skipped(because: "the suite knows no valid body for this operation")
                    }
                    // A baseline that accepts a success without a body accepts one with a body too.
                    throw Mismatch(
                        expected: "status 404", found: "\(answer.status)", about: .status(404), source: answer.source,
                        formerFound: answer.status == 200 ? "204" : nil)
                }
            }
        }
        try await test.check("getAsyncTask returns 404 for an unknown task", "getAsyncTask") {
            try test.expect(try await test.raw("GET", "/async-tasks/nosuchtask"), status: 404, "task")
        }
    }

    /// Returns a valid body, so that only the ID is wrong.
    private static func body(_ operation: SuiteOperation) -> JSON {
        switch operation.id {
        case "updateExecutor": ["type": "local", "command": "true", "modifiedBy": "contract suite"]
        case "updateCredential", "updateJob": ["modifiedBy": "contract suite"]
        case "updateProject": ["description": "changed", "modifiedBy": "contract suite"]
        case "archiveCredential": ["archivedBy": "contract suite"]
        case "updateAccount": ["name": "renamed"]
        case "addFeatureToAccount", "removeFeatureFromAccount": ["featureId": 1]
        case "increaseExecutionCount": ["count": 1]
        case "addAccountTokens": ["amount": 1]
        case "reportLocalExecutions": []
        case "testInvokeExecutor": [:]
        default: operation.isCustom ? guessedBody(operation) : ["deletedBy": "contract suite"]
        }
    }

    private static func guessedBody(_ operation: SuiteOperation) -> JSON {
        let authored: [JSON] = [["modifiedBy": "contract suite"], ["deletedBy": "contract suite"]]
        let bodies = operation.method == "DELETE" ? authored.reversed() : authored
        return bodies.first { operation.contract.bodySchema?.isValid($0) != false } ?? [:]
    }
}
