import Scheduler0API
import Scheduler0Client

/// Checks that an operator who acts as a credential gets only its scopes. Read in source: server-behaviour 2.3, rows 3b
/// to 3g.
enum ActingAsScenario {
    static let scenario = Scenario("acting-as", "an operator acting as a credential") { test async throws(Stop) in
        guard let login = test.callers.login, let reader = test.callers.scoped[.read] else {
            return test.skip("an operator acts as a credential", because: SkipReason.noLogin)
        }
        let acting = test.client.authenticated(
            by: .operatorActing(as: reader.key, username: login.username, password: login.password))
        try await test.check("an operator acts as a credential", "listProjects") {
            _ = try await acting.listProjects()
        }
        try await test.check("the credential's scopes bind the operator", "createProject") {
            try await test.refused(403, "write") { () throws(Scheduler0Error) in
                try await acting.createProject(
                    ProjectCreate(name: test.unique(), description: "no", createdBy: test.author))
            }
        }
        let headers = RawCaller.client(acting).headers.filter { $0.name != "X-Account-ID" }
        for (name, extra, word) in [
            ("no account", [], "account id is required"),
            ("an account that is no number", ["abc"], "invalid account id"),
            ("account 0", ["0"], "invalid account id"), ("another account", ["999999999"], "credential not found"),
        ] {
            try await test.check("acting with \(name) is refused", "listProjects") {
                let caller = RawCaller.headers(headers + extra.map { HeaderField("X-Account-ID", $0) })
                try test.expect(try await test.raw("GET", "/projects", as: caller), status: 401, word)
            }
        }
        try await test.check("acting as an unknown credential is refused", "listProjects") {
            let nobody = test.client.authenticated(
                by: .operatorActing(as: "nosuchkey", username: login.username, password: login.password))
            try await test.refused(401, "credential not found") { () throws(Scheduler0Error) in
                try await nobody.listProjects()
            }
        }
        try await test.check("acting as an archived credential is refused", "archiveCredential") {
            let made = try await test.client.createCredential(
                CredentialCreate(createdBy: test.author, scopes: [.read]))
            if let secret = made.secret { test.recorder.keepSecret(secret, "the secret of a credential, shown again") }
            try await test.client.archiveCredential(made.id, archivedBy: "contract suite")
            let archived = test.client.authenticated(
                by: .operatorActing(as: made.apiKey, username: login.username, password: login.password))
            try await test.refused(401, "archived") { () throws(Scheduler0Error) in try await archived.listProjects() }
        }
        try await test.check("X-Act-As-API-Key is refused without the operator's login", "listProjects") {
            let caller = RawCaller.headers([
                HeaderField("X-Act-As-API-Key", reader.key), HeaderField("X-Account-ID", "\(test.home.account)"),
            ])
            try test.expect(try await test.raw("GET", "/projects", as: caller), status: 401)
        }
    }
}
