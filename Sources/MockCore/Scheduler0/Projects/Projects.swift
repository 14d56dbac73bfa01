import CivilTime
import HTTPSyntax
import WireJSON

/// `/projects`. Documented: README, Managing Projects. Read in source: server-behaviour 4.3.
enum Projects {
    static let handlers: [String: Handler] = [
        "listProjects": list, "createProject": create, "getProject": get, "updateProject": update,
        "deleteProject": delete,
    ]

    private static let orderColumns = ["id", "name", "description", "date_created", "account_id"]

    private static func list(_ request: Request) throws -> HTTPResponse {
        let page = try ListPage(request, plural: "projects", columns: orderColumns, index: ListIndex.projects(by:))
        let rows = try request.db.all(
            """
            SELECT \(StoredProject.columns) FROM projects
            WHERE account_id = ? AND date_deleted IS NULL \(page.clause)
            """, page.arguments(try request.accountID), StoredProject.init)
        return page.response(
            total: try request.liveCount("projects"), plural: "projects", rows.map { $0.response(request.api) }
        ).listing(rowsBy: rows.map(\.createdBy))
    }

    private static func get(_ request: Request) throws -> HTTPResponse {
        guard let stored = try StoredProject.find(pathID(request), request) else { throw Problem.projectUnknown }
        return .success(stored.response(request.api))
    }

    private static func create(_ request: Request) throws -> HTTPResponse {
        let fields = try fields(request)
        try StrictDecoding(api: request.api).check(project: fields)
        let name = try fields.string("name")?.trimmed ?? ""
        let description = try fields.string("description")?.trimmed ?? ""
        guard let createdBy = try fields.text("createdBy") else { throw Problem.fieldRequired("createdBy") }
        if name.isEmpty { throw Problem.projectFieldRequired("name") }
        if description.isEmpty { throw Problem.projectFieldRequired("description") }
        if let id = try StoredProject.id(named: name, request) { throw Problem.projectNameTaken(id: id) }
        let id = try insert(name: name, description: description, createdBy: createdBy, request)
        return .success(try StoredProject.find(id, request)?.response(request.api, to: fields) ?? .null, status: 201)
    }

    /// Adds a project and returns its ID. The caller must have checked that the name is free.
    static func insert(
        name: String, description: String, createdBy: String, _ request: Request
    ) throws -> Int64 {
        try request.db.insert(
            """
            INSERT INTO projects (id, account_id, name, description, created_by, date_created)
            VALUES (?, ?, ?, ?, ?, ?)
            """,
            [
                request.api.engine.newID(in: "projects", request.db), request.accountID, name, description, createdBy,
                request.now,
            ])
    }

    /// Only the description changes; a name in the body is ignored.
    private static func update(_ request: Request) throws -> HTTPResponse {
        let fields = try fields(request)
        try StrictDecoding(api: request.api).check(project: fields)
        let id = try pathID(request)
        let description = try fields.string("description")?.trimmed ?? ""
        guard let modifiedBy = try fields.text("modifiedBy") else { throw Problem.fieldRequired("modifiedBy") }
        if description.isEmpty { throw Problem.projectDescriptionRequired }
        guard try StoredProject.find(id, request) != nil else { throw Problem.projectUpdateUnknown }
        try request.db.run(
            "UPDATE projects SET description = ?, modified_by = ?, date_modified = ? WHERE id = ?",
            [description, modifiedBy, request.now, id])
        return .success(try StoredProject.find(id, request)?.response(request.api, to: fields) ?? .null)
    }

    /// Deleting a project also deletes its jobs. Read in source: server-behaviour 4.3, DELETE.
    private static func delete(_ request: Request) throws -> HTTPResponse {
        let id = try pathID(request)
        let deletedBy = try request.signature("deletedBy", empty: .invalidDeleteBody)
        if try request.accountID == Accounts.systemID { throw Problem.systemProject }
        guard try StoredProject.find(id, request) != nil else { throw Problem.projectUnknown }
        try Jobs.deleteAll(ofProject: id, by: deletedBy, request)
        try request.db.run(
            "UPDATE projects SET deleted_by = ?, date_deleted = ? WHERE id = ?", [deletedBy, request.now, id])
        return .noContent
    }

    /// For projects, the real server returns its decoder's errors with 400 instead of 422.
    /// Read in source: server-behaviour 0.4.
    private static func fields(_ request: Request) throws -> Fields {
        do {
            let json = try request.json()
            if json.isNull { try request.api.refuse(.nullBreaksOff, .noAnswer) }
            let fields = try Fields(json, structName: "Project")
            // A field of the wrong type is a decoding error, too. Measured: observed 1 (M6).
            let names =
                request.call.method == "POST" ? ["name", "description", "createdBy"] : ["description", "modifiedBy"]
            for name in names where fields.value(name)?.stringValue == nil { _ = try fields.string(name) }
            return fields
        } catch let problem as Problem where problem != .noAnswer {
            let message = problem == .bodyRequired(second: nil) ? "unexpected end of JSON input" : problem.message
            try request.api.refuse(.projectSyntaxIsBadRequest, .projectBodyInvalid(message))
            throw problem
        }
    }

    private static func pathID(_ request: Request) throws -> Int64 {
        let text = request.parameters["id"] ?? ""
        guard let id = Int64(text) else { throw Problem.projectIDNotAnInteger(text) }
        return id
    }
}
