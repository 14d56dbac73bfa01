import CivilTime
import Scheduler0API
import WireJSON

/// `/credentials`. Documented: README, Managing Credentials. Read in source: server-behaviour 4.2.
enum Credentials {
    static let handlers: [String: Handler] = [
        "listCredentials": list, "createCredential": create, "getCredential": get, "updateCredential": update,
        "deleteCredential": delete, "archiveCredential": archive,
    ]

    private static let orderColumns = [
        "id", "date_created", "date_modified", "created_by", "modified_by", "deleted_by", "expires_at",
    ]

    private static func list(_ request: Request) throws -> HTTPResponse {
        let total = try request.liveCount("credentials")
        let page = try ListPage.ofRows(
            total, request, plural: "credentials", columns: orderColumns, index: ListIndex.credentials(by:))
        let rows = try request.db.all(
            """
            SELECT \(StoredCredential.columns) FROM credentials
            WHERE account_id = ? AND date_deleted IS NULL AND archived = 0 \(page.clause)
            """, page.arguments(try request.accountID), StoredCredential.init)
        return page.response(
            total: total, plural: "credentials",
            rows.map { $0.members(request.api).json })
    }

    private static func get(_ request: Request) throws -> HTTPResponse {
        let id = try request.pathID()
        return .success(try find(id, request).members(request.api).json)
    }

    // MARK: Create

    private static func create(_ request: Request) throws -> HTTPResponse {
        let fields = try request.fields("Credential")
        let archived = try fields.bool("archived") ?? false
        let scopeNames = try fields.strings("scopes") ?? []
        let lifetime = lifetime(try fields.int("expiresInSeconds"), request.api)
        let author = try fields.text("createdBy")
        try StrictDecoding(api: request.api).check(credential: fields)
        guard let createdBy = author else { throw Problem.fieldRequired("createdBy") }
        let scopes = try scopes(scopeNames, request)
        let number = try request.api.engine.lastID(of: "credentials", request.db) + 1
        let secret = request.api.identifiers.secret(number)
        let id = try request.db.insert(
            """
            INSERT INTO credentials
                (id, account_id, api_key, secret, scopes, archived, expires_at, created_by, date_created)
            VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?)
            """,
            [
                number, request.accountID, request.api.identifiers.apiKey(number), secret,
                scopes.map(\.rawValue).joined(separator: ","), archived, request.now + lifetime, createdBy,
                request.now,
            ])
        var members = try find(id, request).members(request.api)
        members.add("plaintextSecret", secret)
        // The Go client 1.4.0 reads the secret under this name. Documented: sdk-behaviour 7.3.
        if request.apiLevel == .v1_0, !request.api.meets(.plaintextSecretOnly) {
            members.add("apiSecret", secret)
        }
        return .success(members.json, status: 201)
    }

    /// The lifetime is 90 days by default, and is clamped to between 5 minutes and 90 days.
    /// Read in source: server-behaviour 4.2, POST expiry.
    private static func lifetime(_ seconds: Int64?, _ api: Scheduler0) -> Span {
        let maxSeconds: Int64 = 90 * 86_400
        let message = "on the real server the credential expires after 5 minutes"
        guard let seconds, seconds != 0 || api.meets(.zeroIsAValue, at: "/expiresInSeconds", message) else {
            return .seconds(maxSeconds)
        }
        return .seconds(min(max(seconds, 300), maxSeconds))
    }

    /// Checks the right to grant admin, then for an empty list, then each scope.
    /// Read in source: server-behaviour 4.2. Documented: product decisions, Credential without scopes.
    private static func scopes(_ words: [String], _ request: Request) throws -> [Scope] {
        if words.contains(Scope.admin.rawValue), !request.caller.may(.admin) { throw Problem.adminGrantRefused }
        if words.isEmpty {
            try request.api.refuse(.scopesRequired, .scopesMissing, at: "/scopes")
            return [.read, .write, .execute]
        }
        var scopes: [Scope] = []
        for word in words {
            guard let scope = Scope(rawValue: word) else { throw Problem.scopeInvalid(word) }
            guard !scopes.contains(scope) else { throw Problem.scopeDuplicate(word) }
            scopes.append(scope)
        }
        return scopes
    }

    // MARK: Change

    /// Only `archived` and `modifiedBy` change; an omitted `archived` means false.
    private static func update(_ request: Request) throws -> HTTPResponse {
        let fields = try request.fields("Credential")
        let id = try request.changedID(fields)
        let archived = try fields.bool("archived") ?? false
        let apiKey = try fields.text("apiKey")
        let author = try fields.text("modifiedBy")
        try StrictDecoding(api: request.api).check(credential: fields)
        guard let modifiedBy = author else { throw Problem.fieldRequired("modifiedBy") }
        if fields.value("scopes")?.arrayValue?.contains("admin") == true, !request.caller.may(.admin) {
            try request.api.refuse(.updateChecksAdminScope, .adminGrantRefused, at: "/scopes")
        }
        guard let stored = try StoredCredential.find(id: id, account: request.accountID, in: request.db) else {
            throw Problem.credentialUpdateUnknown
        }
        if let apiKey, apiKey != stored.apiKey { throw Problem.apiKeyImmutable }
        try change(
            "archived = ?, modified_by = ?, date_modified = ?", [archived, modifiedBy, request.now, id], request)
        return .success(try find(id, request).members(request.api).json)
    }

    private static func delete(_ request: Request) throws -> HTTPResponse {
        let id = try request.pathID()
        let deletedBy = try request.signature("deletedBy", empty: .invalidDeleteBody)
        guard try StoredCredential.find(id: id, account: request.accountID, in: request.db) != nil else {
            return try request.deleteAgain(id, from: "credentials", else: .credentialUnknown)
        }
        try change("archived = 1, deleted_by = ?, date_deleted = ?", [deletedBy, request.now, id], request)
        return .noContent
    }

    private static func archive(_ request: Request) throws -> HTTPResponse {
        guard let id = Int64(request.parameters["id"] ?? "") else { throw Problem.credentialIDRequired }
        let archivedBy = try request.signature("archivedBy", empty: .invalidDeleteBody)
        if try request.accountID == Accounts.systemID { throw Problem.systemCredential }
        guard try StoredCredential.find(id: id, account: request.accountID, in: request.db) != nil else {
            return try request.deleteAgain(id, from: "credentials", else: .credentialArchiveUnknown)
        }
        try change("archived = 1, archived_by = ?, date_modified = ?", [archivedBy, request.now, id], request)
        return .noContent
    }

    /// The last of `values` is the credential's ID.
    private static func change(_ assignments: String, _ values: SQLArguments, _ request: Request) throws {
        try request.db.run("UPDATE credentials SET \(assignments) WHERE id = ?", values)
        request.api.credentials.forget()
    }

    private static func find(_ id: Int64, _ request: Request) throws -> StoredCredential {
        guard let found = try StoredCredential.find(id: id, account: request.accountID, in: request.db) else {
            throw Problem.credentialUnknown
        }
        return found
    }
}
