import ContractReport
import OpenAPIContract
import Scheduler0API
import Scheduler0Client
import WireJSON

/// Checks that every operation requires its own scope and no other. Read in source: server-behaviour 2.5.
enum ScopeScenario {
    static let scenario = Scenario("scopes", "403 for every operation without its scope") { test async throws(Stop) in
        for operation in test.refusableOperations {
            guard let scope = operation.scope ?? operation.builtInScope, operation.deniesAccess(with: 403) else {
                continue
            }
            for wrong in [Scope.read, .write, .execute] where wrong != scope {
                guard let party = test.callers.scoped[wrong] else {
                    test.skip("\(operation.id) with scope \(wrong)", operation.id, because: SkipReason.noAdmin)
                    continue
                }
                try await test.check("\(operation.id) needs \(scope), and \(wrong) is not enough", operation.id) {
                    try await test.expectDenial(
                        of: operation, as: .client(party.client), status: 403, "scope: \(scope)")
                }
            }
            guard !operation.isOmitted, operation.scope != nil, operation.documents(403) else { continue }
            try await enough(scope, operation, test)
            try await ownAccount(operation, test)
        }
        try await grants(test)
    }

    /// Checks that a key with the operation's scope, or with `admin`, passes authorization.
    private static func enough(_ scope: Scope, _ operation: SuiteOperation, _ test: TestContext) async throws(Stop) {
        for right in Set([scope, .admin]).sorted(by: { $0.rawValue < $1.rawValue }) {
            guard !operation.isHarmful, !operation.takesBody || operation.hasIntegerID,
                let party = test.callers.scoped[right]
            else { continue }
            try await test.check("\(operation.id) is allowed with \(right)", operation.id) {
                let answer = try await test.raw(
                    operation.method, operation.path(), operation.invalidBody, as: .client(party.client))
                try test.expect(
                    ![401, 403].contains(answer.status), "neither 401 nor 403", found: answer.status, about: .success)
            }
        }
    }

    /// The real server rejects an admin key for any account but its own, so an unknown ID does not show that it works.
    private static func ownAccount(_ operation: SuiteOperation, _ test: TestContext) async throws(Stop) {
        let isHarmless = operation.method == "GET" || operation.takesBody && test.callers.ownsHome
        guard operation.pathTemplate.hasPrefix("/accounts/{id}"), isHarmless, let admin = test.callers.scoped[.admin]
        else { return }
        try await test.check("\(operation.id) is allowed with admin in the key's own account", operation.id) {
            let response = try await test.raw(
                operation.method, operation.path(id: "\(admin.account)"), operation.invalidBody,
                as: .client(admin.client))
            try test.expect(
                ![401, 403].contains(response.status), "neither 401 nor 403", found: response.status, about: .success)
        }
    }

    private static func grants(_ test: TestContext) async throws(Stop) {
        try await test.check("a key without scope admin cannot grant it", "createCredential") {
            try await test.refused(403, "admin") { () throws(Scheduler0Error) in
                try await test.home.client.createCredential(
                    CredentialCreate(createdBy: test.author, scopes: [.read, .admin], expiresInSeconds: 300))
            }
        }
        guard let admin = test.callers.admin else {
            return test.skip("an operator grants scope admin", "createCredential", because: SkipReason.noAdmin)
        }
        try await test.check("an operator or admin grants scope admin", "createCredential") {
            let made = try await admin.createCredential(
                CredentialCreate(createdBy: test.author, scopes: [.admin], expiresInSeconds: 300))
            if let secret = made.secret { test.recorder.keepSecret(secret, "the secret of a credential, shown again") }
            try test.expectEqual(made.scopes, [.admin], "scopes")
            try await admin.deleteCredential(made.id, deletedBy: "contract suite")
        }
    }
}
