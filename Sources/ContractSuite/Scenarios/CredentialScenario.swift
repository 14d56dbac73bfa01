import CivilTime
import ContractReport
import Scheduler0API
import Scheduler0Client
import WireJSON

/// Checks a credential's lifecycle, and that its secret is returned only once. Read in source: server-behaviour 4.2.
enum CredentialScenario {
    static let scenario = Scenario("credentials", "create, read, change, archive and delete credentials") {
        test async throws(Stop) in
        try await life(test)
        try await rules(test)
        try await UpdatedFields.credentials(test).check()
    }

    private static func create(_ test: TestContext, _ scopes: [Scope], seconds: Int64? = nil) async throws -> Credential
    {
        let made = try await test.client.createCredential(
            CredentialCreate(createdBy: test.author, scopes: scopes, expiresInSeconds: seconds))
        if let secret = made.secret { test.recorder.keepSecret(secret, "the secret of a credential, shown again") }
        return made
    }

    private static func life(_ test: TestContext) async throws(Stop) {
        let client = test.client
        let creation = try await test.checkCreation("a new credential comes with its secret", "createCredential") {
            let before = try await client.listCredentials(.init(limit: 1)).total
            let made = try await create(test, [.read, .execute])
            try test.expectEqual(try await client.listCredentials(.init(limit: 1)).total, before + 1, "a total of")
            _ = try test.require(made.plaintextSecret, "plaintextSecret")
            // The document promises no order.
            if made.scopes != [.execute, .read] {
                try test.expectEqual(made.scopes, [.read, .execute], "scopes in the order given:")
            }
            test.expectField(made.accountID, test.home.account, "the account")
            test.expectField(made.createdBy, test.author, "createdBy")
            try expectLife(of: made, .days(90), "a life of 90 days in ms:", test)
            return made
        }
        guard let (made, test) = creation else { return }
        try await test.check("a credential can be read back, without its secret", "getCredential") {
            let read = try await client.getCredential(made.id)
            expectSameKey(read, made, test)
            if Set(read.scopes) != Set(made.scopes) { test.expectField(read.scopes, made.scopes, "the scopes") }
            test.expectField(read.dateCreated, made.dateCreated, "dateCreated")
            test.expectField(read.expiresAt, made.expiresAt, "expiresAt")
            try test.expect(read.secret == nil, "no secret")
        }
        try await test.check("a new credential is listed, without its secret", "listCredentials") {
            let page = try await client.listCredentials(.init(limit: 100, orderBy: .id, direction: .descending))
            let row = try test.require(page.items.first { $0.id == made.id }, "credential \(made.id) in the list")
            try test.expect(row.secret == nil, "no secret")
        }
        try await test.check("a new credential has its scopes and no others", "listProjects") {
            let caller = client.authenticated(by: .key(made.apiKey, secret: made.secret ?? ""))
            _ = try await caller.listProjects()
            try await test.refused(403, "write") { () throws(Scheduler0Error) in
                try await caller.deleteProject(RowID.unknown, deletedBy: "nobody")
            }
        }
        try await test.check("a credential is listed only while it is not archived", "updateCredential") {
            let archived = try await client.updateCredential(
                made.id, .init(modifiedBy: "contract suite", archived: true))
            try test.expectEqual(archived.archived, true, "archived")
            try test.expectEqual(archived.modifiedBy, "contract suite", "modifiedBy")
            try test.expect(try await !listed(made.id, test), "credential \(made.id) not in the list")
            let back = try await client.updateCredential(made.id, .init(modifiedBy: "contract suite"))
            try test.expectEqual(back.archived, false, "archived")
            try test.expect(try await listed(made.id, test), "credential \(made.id) in the list")
        }
        try await test.check("an update with archived false brings a credential back", "updateCredential") {
            for archived in [true, false] {
                _ = try await client.updateCredential(made.id, .init(modifiedBy: "contract suite", archived: archived))
            }
            try test.expectEqual(await client.getCredential(made.id).archived, false, "archived")
        }
        try await test.check("an updated credential still authenticates, and has a dateModified", "updateCredential") {
            let read = try await client.getCredential(made.id)
            guard read.modifiedBy != nil, !read.archived else { throw test.skipped(because: "the update failed") }
            _ = try await client.authenticated(by: .key(made.apiKey, secret: made.secret ?? "")).listProjects()
            _ = try test.require(read.dateModified, "dateModified")
        }
        try await test.check("archiving a credential stores archivedBy", "archiveCredential") {
            try await client.archiveCredential(made.id, archivedBy: "archivist")
            let read = try await client.getCredential(made.id)
            try test.expectEqual(read.archived, true, "archived")
            try test.expectEqual(read.archivedBy, "archivist", "archivedBy")
        }
        try await DeletionChecks(RowID(collection: "credentials", id: made.id), test).run {
            () throws(Scheduler0Error) in
            try await client.deleteCredential(made.id, deletedBy: "contract suite")
        }
    }

    private static func expectSameKey(_ read: Credential, _ made: Credential, _ test: TestContext) {
        guard read.apiKey != made.apiKey else { return }
        test.note(
            Mismatch(
                expected: "the same apiKey", found: "another", about: .value("the key"),
                formerExpected: "the key \(made.apiKey)"))
    }

    private static func expectLife(of credential: Credential, _ life: Span, _ what: String, _ test: TestContext) throws
    {
        let created = try test.require(credential.dateCreated?.instant, "dateCreated")
        let expires = try test.require(credential.expiresAt?.instant, "expiresAt")
        if test.areClose(expires, created + life) { return }
        try test.expectEqual((expires - created).milliseconds, life.milliseconds, what)
    }

    private static func listed(_ id: Int64, _ test: TestContext) async throws -> Bool {
        try await test.client.listCredentials(.init(limit: 100, orderBy: .id, direction: .descending)).items.contains {
            $0.id == id
        }
    }

    private static func rules(_ test: TestContext) async throws(Stop) {
        for (name, body, word) in [
            ("without createdBy", ["scopes": ["read"]], "createdBy"),
            ("with an empty createdBy", ["createdBy": "", "scopes": ["read"]], "createdBy"),
            ("with an unknown scope", ["createdBy": .string(test.author), "scopes": ["fly"]], "fly"),
            ("with a scope twice", ["createdBy": .string(test.author), "scopes": ["read", "read"]], "duplicate"),
        ] as [(String, JSON, String)] {
            try await test.check("a credential \(name) is refused", "createCredential") {
                try test.expect(try await test.raw("POST", "/credentials", body), status: 400, word)
            }
        }
        try await test.check("scopes that are no list are refused", "createCredential") {
            let body: JSON = ["createdBy": .string(test.author), "scopes": "read"]
            try test.expect(try await test.raw("POST", "/credentials", body), status: 422, "scopes")
        }
        for (asked, given) in [(1, 300), (3600, 3600), (99_999_999, 90 * 86_400)] as [(Int64, Int64)] {
            try await test.check(
                "a credential with expiresInSeconds \(asked) expires after \(given) s", "createCredential"
            ) {
                let made = try await create(test, [.read], seconds: asked)
                try expectLife(of: made, .seconds(given), "a life in ms of", test)
            }
        }
        try await changes(test)
    }

    private static func changes(_ test: TestContext) async throws(Stop) {
        guard
            let made = try await test.check(
                "a credential with one scope can be created", "createCredential", { try await create(test, [.read]) })
        else { return }
        for (name, body, word) in [
            ("without modifiedBy", ["archived": true], "modifiedBy"),
            ("with another key", ["modifiedBy": "suite", "apiKey": "another"], "api key"),
        ] as [(String, JSON, String)] {
            try await test.check("a change \(name) is refused", "updateCredential") {
                try test.expect(try await test.raw("PUT", "/credentials/\(made.id)", body), status: 400, word)
            }
        }
        for (method, path, operation, word) in [
            ("DELETE", "/credentials/\(made.id)", "deleteCredential", "deletedBy"),
            ("POST", "/credentials/\(made.id)/archive", "archiveCredential", "archivedBy"),
        ] {
            try await test.check("\(operation) without \(word) is refused", operation) {
                try test.expect(try await test.raw(method, path, [:]), status: 400, word)
            }
        }
        try await test.check("a refused request does not change the credential", "getCredential") {
            let read = try await test.client.getCredential(made.id)
            try test.expectEqual(read.archived, false, "archived")
            expectSameKey(read, made, test)
        }
    }
}
