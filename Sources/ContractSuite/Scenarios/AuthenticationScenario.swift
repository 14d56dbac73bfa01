import OpenAPIContract
import Scheduler0API
import Scheduler0Client
import WireJSON

/// Checks for a 401 from every operation and for every kind of bad credential. Read in source: server-behaviour 2.3.
enum AuthenticationScenario {
    static let scenario = Scenario("authentication", "401 for every operation, and for every way to fail") {
        test async throws(Stop) in
        try await needCredentials(test.refusableOperations.filter { !$0.endsNode }, test)
        for (name, headers) in wrongCredentials(test) {
            try await test.check("\(name) is refused", "listProjects") {
                let answer = try await test.raw("GET", "/projects", as: .headers(headers))
                try test.expect(answer, status: 401)
            }
        }
        try await test.check("header names are read without case", "listProjects") {
            let headers = RawCaller.client(test.client).headers.map { HeaderField($0.name.lowercased(), $0.value) }
            try test.expect(try await test.raw("GET", "/projects", as: .headers(headers)), status: 200)
        }
        try await lostCredentials(test)
        try await operatorLogin(test)
    } finale: { test async throws(Stop) in
        try await needCredentials(test.refusableOperations.filter(\.endsNode), test)
    }

    private static func needCredentials(_ operations: [SuiteOperation], _ test: TestContext) async throws(Stop) {
        for operation in operations where operation.deniesAccess(with: 401) {
            // Without an account, a custom write that lacks its login check could reach any.
            let needsAccount = operation.isCustomWrite && !test.permissions.allow(.unknown)
            let headers = needsAccount ? [HeaderField("X-Account-ID", String(test.home.account))] : []
            try await test.check("\(operation.id) needs a credential", operation.id) {
                try await test.expectDenial(of: operation, as: .headers(headers), status: 401, "unauthorized")
            }
        }
    }

    private static func wrongCredentials(_ test: TestContext) -> [(String, [HeaderField])] {
        let key = HeaderField("X-API-Key", test.home.key)
        let secret = HeaderField("X-Secret-Key", test.home.secret)
        let account = HeaderField("X-Account-ID", String(test.home.account))
        return [
            ("a wrong secret", [key, HeaderField("X-Secret-Key", String(repeating: "0", count: 64)), account]),
            ("a secret with something after it", [key, HeaderField("X-Secret-Key", test.home.secret + "0"), account]),
            ("an unknown key", [HeaderField("X-API-Key", "nosuchkey"), secret, account]),
            ("a key without secret", [key, account]),
            ("a secret without key", [secret, account]),
            ("an empty secret", [key, HeaderField("X-Secret-Key", ""), account]),
            ("a key with an account that is not its own", [key, secret, HeaderField("X-Account-ID", "999999999")]),
            ("Basic without X-Peer", [HeaderField("Authorization", "Basic bm9ib2R5Om5vdGhpbmc="), account]),
            (
                "a wrong operator password",
                [HeaderField("Authorization", "Basic bm9ib2R5Om5vdGhpbmc="), HeaderField("X-Peer", "cmd"), account]
            ),
            ("X-Peer without Basic", [HeaderField("X-Peer", "cmd"), account]),
            (
                "Basic that is no base64",
                [HeaderField("Authorization", "Basic ***"), HeaderField("X-Peer", "cmd"), account]
            ),
            ("a bearer token", [HeaderField("Authorization", "Bearer \(test.home.key)"), account]),
        ]
    }

    /// A credential that was archived or deleted no longer authenticates. Documented: product decisions.
    private static func lostCredentials(_ test: TestContext) async throws(Stop) {
        for (name, isDeleted) in [("an archived credential", false), ("a deleted credential", true)] {
            try await test.check("\(name) no longer authenticates", "getCredential") {
                let made = try await test.client.createCredential(
                    CredentialCreate(createdBy: test.author, scopes: [.read]))
                let secret = try test.require(made.secret, "the secret of a new credential")
                test.recorder.keepSecret(secret, "the secret of a credential, shown again")
                let client = test.client.authenticated(by: .key(made.apiKey, secret: secret))
                _ = try await client.listProjects()
                if isDeleted {
                    try await test.client.deleteCredential(made.id, deletedBy: "contract suite")
                } else {
                    try await test.client.archiveCredential(made.id, archivedBy: "contract suite")
                }
                try await test.refused(401) { () throws(Scheduler0Error) in try await client.listProjects() }
            }
        }
    }

    private static func operatorLogin(_ test: TestContext) async throws(Stop) {
        guard let login = test.callers.login else {
            return test.skip("the operator's login works", because: SkipReason.noLogin)
        }
        let client = test.client.authenticated(
            by: .operator(username: login.username, password: login.password), account: test.home.account)
        try await test.check("the operator's login works without any scope", "listProjects") {
            _ = try await client.listProjects()
        }
        for (name, peer) in [("without X-Peer", nil), ("with another X-Peer", "neither"), ("with an empty X-Peer", "")]
        {
            try await test.check("the operator's login \(name) is refused", "listProjects") {
                var headers = RawCaller.client(client).headers.filter { $0.name != "X-Peer" }
                if let peer { headers.append(HeaderField("X-Peer", peer)) }
                try test.expect(try await test.raw("GET", "/projects", as: .headers(headers)), status: 401)
            }
        }
        try await test.check("a wrong password is refused", "listProjects") {
            let wrong = client.authenticated(by: .operator(username: login.username, password: login.password + "x"))
            try await test.refused(401) { () throws(Scheduler0Error) in try await wrong.listProjects() }
        }
        try await test.check("a wrong key beside the operator's login is ignored", "listProjects") {
            let headers =
                RawCaller.client(client).headers + [HeaderField("X-API-Key", "no"), HeaderField("X-Secret-Key", "no")]
            try test.expect(try await test.raw("GET", "/projects", as: .headers(headers)), status: 200)
        }
    }
}
