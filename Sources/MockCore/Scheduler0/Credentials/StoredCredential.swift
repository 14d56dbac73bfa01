import CivilTime
import Scheduler0API
import WireJSON

/// A row of `credentials`.
struct StoredCredential {
    let id: Int64
    let accountID: Int64
    let apiKey: String
    let secret: String
    let scopes: [Scope]
    let archived: Bool
    let expiresAt: Instant?
    let createdBy: String
    let modifiedBy: String?
    let deletedBy: String?
    let archivedBy: String?
    let dateCreated: Instant
    let dateModified: Instant?
    let dateDeleted: Instant?

    private enum Column: Int, SelectedColumn {
        case id, accountID, apiKey, secret, scopes, archived, expiresAt, createdBy, modifiedBy, deletedBy
        case archivedBy, dateCreated, dateModified, dateDeleted
    }

    static let columns = Column.list

    init(_ row: Row) {
        let row = row.named(Column.self)
        id = row[.id]
        accountID = row[.accountID]
        apiKey = row[.apiKey]
        secret = row[.secret]
        scopes = Self.scopes(row[.scopes])
        archived = row[.archived]
        expiresAt = row[.expiresAt]
        createdBy = row[.createdBy]
        modifiedBy = row[.modifiedBy]
        deletedBy = row[.deletedBy]
        archivedBy = row[.archivedBy]
        dateCreated = row[.dateCreated]
        dateModified = row[.dateModified]
        dateDeleted = row[.dateDeleted]
    }

    private static func scopes(_ text: String) -> [Scope] {
        text.split(separator: ",").compactMap { Scope(rawValue: String($0)) }
    }

    /// Read in source: server-behaviour 2.3, row 2c.
    func hasExpired(at now: Instant) -> Bool { expiresAt.map { now >= $0 } ?? false }

    static func find(key: String, in db: Database) throws -> StoredCredential? {
        try db.first("SELECT \(columns) FROM credentials WHERE api_key = ?", [key], StoredCredential.init)
    }

    /// Finds a credential of this account, unless it has been deleted.
    static func find(id: Int64, account: Int64, in db: Database) throws -> StoredCredential? {
        try db.first(
            "SELECT \(columns) FROM credentials WHERE id = ? AND account_id = ? AND date_deleted IS NULL",
            [id, account], StoredCredential.init)
    }

    /// The credential's fields in a response, without the secret. Read in source: server-behaviour 3.1.
    func members(_ api: Scheduler0) -> ObjectBuilder {
        var members = ObjectBuilder(api.quirks)
        members.add("id", id)
        if archived || !api.quirks.contains(.zeroDates) { members.add("archived", archived) }
        members.add("apiKey", apiKey)
        members.add("dateCreated", dateCreated)
        members.add("accountId", accountID)
        members.add("dateModified", ifSet: dateModified)
        members.add("createdBy", createdBy)
        members.add("modifiedBy", ifSet: modifiedBy)
        members.add("deletedBy", ifSet: deletedBy)
        members.add("archivedBy", ifSet: archivedBy)
        members.add("expiresAt", ifSet: expiresAt)
        members.add("scopes", .array(scopes.map { .string($0.rawValue) }))
        return members
    }
}
