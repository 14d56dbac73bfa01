import CivilTime
import Scheduler0API
import WireJSON

/// A row of `executors`.
struct StoredExecutor {
    let id: Int64
    let accountID: Int64
    var name: String
    var description: String
    var tags: [String]
    var type: ExecutorType
    var cloudProvider: String
    var region: String
    var cloudResourceURL: String
    var cloudAPIKey: String?
    var cloudAPISecret: String?
    var webhookURL: String
    var webhookMethod: String
    var webhookSecret: String?
    var command: String
    var workingDirectory: String
    var aggregatesPayload: Bool
    let createdBy: String
    let modifiedBy: String?
    let deletedBy: String?
    let dateCreated: Instant
    let dateModified: Instant?

    private enum Column: Int, SelectedColumn {
        case id, accountID, name, description, tags, type, cloudProvider, region, cloudResourceURL, cloudAPIKey
        case cloudAPISecret, webhookURL, webhookMethod, webhookSecret, command, workingDir, payloadAggregation
        case createdBy, modifiedBy, deletedBy, dateCreated, dateModified
    }

    static let columns = Column.list

    init(_ row: Row) {
        let row = row.named(Column.self)
        id = row[.id]
        accountID = row[.accountID]
        name = row[.name]
        description = row[.description]
        tags = (try? JSON.parse(row[.tags] as String))?.arrayValue?.compactMap(\.stringValue) ?? []
        type = ExecutorType(rawValue: row[.type]) ?? .webhookURL
        cloudProvider = row[.cloudProvider]
        region = row[.region]
        cloudResourceURL = row[.cloudResourceURL]
        cloudAPIKey = row[.cloudAPIKey]
        cloudAPISecret = row[.cloudAPISecret]
        webhookURL = row[.webhookURL]
        webhookMethod = row[.webhookMethod]
        webhookSecret = row[.webhookSecret]
        command = row[.command]
        workingDirectory = row[.workingDir]
        aggregatesPayload = row[.payloadAggregation]
        createdBy = row[.createdBy]
        modifiedBy = row[.modifiedBy]
        deletedBy = row[.deletedBy]
        dateCreated = row[.dateCreated]
        dateModified = row[.dateModified]
    }

    static func find(
        _ id: Int64, account: Int64, in db: Database, evenDeleted: Bool = false
    ) throws -> StoredExecutor? {
        try db.first(
            "SELECT \(columns) FROM executors WHERE id = ? AND account_id = ? AND (date_deleted IS NULL OR ?)",
            [id, account, evenDeleted], StoredExecutor.init)
    }

    /// Finds an executor of the request's account. The real server only hides a deleted executor from lists. The
    /// argument `evenDeleted` describes what it would do with one.
    static func find(_ id: Int64, _ request: Request, evenDeleted realBehaviour: String) throws -> StoredExecutor? {
        guard let found = try find(id, account: request.accountID, in: request.db, evenDeleted: true) else {
            return nil
        }
        return found.deletedBy == nil
            || request.api.meets(.deletedExecutorsWork, realBehaviour)
            ? found : nil
    }

    /// The executor's fields in a response, without the secrets.
    /// Read in source: server-behaviour 3.4 (order of fields; null when unset).
    func members(_ api: Scheduler0) -> ObjectBuilder {
        let quirks = api.quirks
        var members = ObjectBuilder(quirks, capacity: 24)
        members.add("id", id)
        members.add("name", name)
        members.add("description", ifFilled: description)
        if !(tags.isEmpty && quirks.contains(.zeroDates)) { members.add("tags", .array(tags.map(JSON.string))) }
        members.add("type", type.rawValue)
        members.add("cloudProvider", cloudProvider)
        members.add("region", region)
        members.add("cloudResourceUrl", cloudResourceURL)
        members.add("dateCreated", dateCreated)
        members.add("accountId", accountID)
        members.add("dateModified", dateModified.map { .string($0.rfc3339()) } ?? .null)
        members.add("createdBy", createdBy)
        members.add("modifiedBy", orNull: modifiedBy)
        members.add("deletedBy", orNull: deletedBy)
        members.add("webhookUrl", api.engine.absolute(webhookURL))
        members.add("webhookMethod", webhookMethod)
        members.add("command", command)
        members.add("workingDir", workingDirectory)
        members.add("payloadAggregation", aggregatesPayload)
        return members
    }

    /// What the real server returns for an executor that does not exist. Read in source: server-behaviour 4.5, GET.
    static let zero: JSON = [
        "id": 0, "name": "", "type": "", "cloudProvider": "", "region": "", "cloudResourceUrl": "",
        "dateCreated": "0001-01-01T00:00:00Z", "accountId": 0, "dateModified": nil, "createdBy": "",
        "modifiedBy": nil, "deletedBy": nil, "webhookUrl": "", "webhookMethod": "", "command": "", "workingDir": "",
        "payloadAggregation": false,
    ]
}
