import CivilTime
import WireJSON

/// A row of `projects`.
struct StoredProject {
    let id: Int64
    let accountID: Int64
    let name: String
    let description: String
    let createdBy: String
    let modifiedBy: String?
    let dateCreated: Instant
    let dateModified: Instant?

    private enum Column: Int, SelectedColumn {
        case id, accountID, name, description, createdBy, modifiedBy, dateCreated, dateModified
    }

    static let columns = Column.list

    init(_ row: Row) {
        let row = row.named(Column.self)
        id = row[.id]
        accountID = row[.accountID]
        name = row[.name]
        description = row[.description]
        createdBy = row[.createdBy]
        modifiedBy = row[.modifiedBy]
        dateCreated = row[.dateCreated]
        dateModified = row[.dateModified]
    }

    /// Finds a project of the request's account, unless it has been deleted.
    static func find(_ id: Int64, _ request: Request) throws -> StoredProject? {
        try request.db.first(
            "SELECT \(columns) FROM projects WHERE id = ? AND account_id = ? AND date_deleted IS NULL",
            [id, request.accountID], StoredProject.init)
    }

    static func id(named name: String, _ request: Request) throws -> Int64? {
        try request.db.first(
            "SELECT id FROM projects WHERE account_id = ? AND name = ? AND date_deleted IS NULL",
            [request.accountID, name]
        ) { $0[0] }
    }

    /// Read in source: server-behaviour 3.2 (order of fields).
    func json(_ quirks: Set<Quirk>) -> JSON {
        var members = ObjectBuilder(quirks)
        members.add("id", id)
        members.add("name", name)
        members.add("description", description)
        members.add("dateCreated", dateCreated)
        members.add("accountId", accountID)
        members.add("dateModified", ifSet: dateModified)
        members.add("createdBy", createdBy)
        members.add("modifiedBy", ifSet: modifiedBy)
        members.add("deletedBy", ifSet: nil as String?)
        return members.json
    }

    /// The project in a response of the API. The real server stores no authors, and echoes those that a write has sent.
    /// Observed: observed 6 (R5).
    func response(_ api: Scheduler0, to sent: Fields? = nil) -> JSON {
        let stored = json(api.quirks)
        guard api.meets(.projectsLoseAuthors), var fields = stored.objectValue else { return stored }
        let authors = ["createdBy", "modifiedBy", "deletedBy"]
        for name in authors + ["dateModified"] { fields[name] = .none }
        sent?.echo(texts: authors, dates: ["dateModified"], into: &fields)
        return .object(fields)
    }
}
