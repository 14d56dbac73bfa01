import CivilTime
import Scheduler0API
import WireJSON

/// `/executors`. Documented: README, Managing Executors. Read in source: server-behaviour 4.5.
enum Executors {
    static let handlers: [String: Handler] = [
        "listExecutors": list, "createExecutor": create, "getExecutor": get, "updateExecutor": update,
        "deleteExecutor": delete,
    ]

    private static let orderColumns = [
        "id", "date_created", "date_modified", "created_by", "modified_by", "deleted_by",
    ]

    private static func list(_ request: Request) throws -> HTTPResponse {
        let total = try request.liveCount("executors")
        let page = try page(request, total: total)
        if total == 0, request.api.meets(.emptyExecutorListIsShort) {
            let offset: JSONObject = page.offset == 0 ? [:] : ["offset": .int(page.offset)]
            return .success(.object(JSONObject([(key: "limit", value: .int(page.limit))] + offset.members)))
        }
        let rows = try request.db.all(
            """
            SELECT \(StoredExecutor.columns) FROM executors
            WHERE account_id = ? AND date_deleted IS NULL \(page.clause)
            """, page.arguments(try request.accountID), StoredExecutor.init)
        for row in rows { noteRead(of: row.id, request.api) }
        let items = rows.map { $0.members(request.api).json }
        guard request.has(.emptyExecutorListIsShort) else {
            return page.response(total: total, plural: "executors", items).listing(rowsBy: rows.map(\.createdBy))
        }
        let all: JSONObject = [
            "total": .int(total), "offset": .int(page.offset), "limit": .int(page.limit), "executors": .array(items),
        ]
        let filled = all.filter { $0.value != 0 && $0.value != [] }
        if filled.count < all.count { request.api.meets(.emptyExecutorListIsShort) }
        return HTTPResponse.success(.object(JSONObject(filled))).listing(rowsBy: rows.map(\.createdBy))
    }

    private static func page(_ request: Request, total: Int64) throws -> ListPage {
        do {
            return try ListPage.ofRows(
                total, request, plural: "executors", columns: orderColumns, index: ListIndex.executors(by:))
        } catch let problem as Problem {
            let isOfOrder = problem == .unknownOrderColumn || problem == .unknownOrderDirection
            guard isOfOrder else { throw problem }
            try request.api.refuse(.executorListErrorsAreServerErrors, .executorListFailed(problem.message))
            throw problem
        }
    }

    private static func get(_ request: Request) throws -> HTTPResponse {
        let id = try request.pathID()
        let stored = try StoredExecutor.find(id, account: request.accountID, in: request.db, evenDeleted: true)
        if stored != nil { noteRead(of: id, request.api) }
        if let stored, stored.deletedBy == nil { return .success(stored.members(request.api).json) }
        let realBehaviour = stored == nil ? "an executor with id 0 and empty values" : "the deleted executor in full"
        guard
            request.api.meets(
                .unknownExecutorIsZero, "the real server returns 200: \(realBehaviour)")
        else {
            throw Problem.executorUnknown(id)
        }
        return .success(stored?.members(request.api).json ?? StoredExecutor.zero)
    }

    private static func create(_ request: Request) throws -> HTTPResponse {
        let fields = try request.fields("Executor", emptySecond: "body is nil")
        var body = try ExecutorBody(fields)
        try StrictDecoding(api: request.api).check(executor: fields)
        guard let createdBy = try fields.text("createdBy") else { throw Problem.fieldRequired("createdBy") }
        try body.trim(request.api)
        let id = try insert(body, type: body.checkedType(request.api), createdBy: createdBy, request)
        guard let stored = try StoredExecutor.find(id, account: request.accountID, in: request.db) else {
            throw Problem.executorUnknown(id)
        }
        var members = stored.members(request.api)
        // Only this response includes the secrets. Read in source: server-behaviour 3.4.
        for (key, value) in [
            ("cloudApiKey", body.cloudAPIKey), ("cloudApiSecret", body.cloudAPISecret),
            ("webhookSecret", body.webhookSecret),
        ] where !value.isEmpty {
            members.add(key, value)
        }
        return .success(members.json, status: 201)
    }

    /// Adds an executor and returns its ID.
    static func insert(_ body: ExecutorBody, type: ExecutorType, createdBy: String, _ request: Request) throws -> Int64
    {
        try request.db.insert(
            """
            INSERT INTO executors (id, account_id, name, description, tags, type, cloud_provider, region,
                cloud_resource_url, cloud_api_key, cloud_api_secret, webhook_url, webhook_method, webhook_secret,
                command, working_dir, payload_aggregation, created_by, date_created)
            VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)
            """,
            [
                request.api.engine.newID(in: "executors", request.db), request.accountID, body.name, body.description,
                JSON.array(body.tags.map(JSON.string)).text,
                type.rawValue, body.cloudProvider, body.region, body.cloudResourceURL,
                ifSet(body.cloudAPIKey), ifSet(body.cloudAPISecret), body.webhookURL,
                body.webhookMethod, ifSet(body.webhookSecret), body.command, body.workingDirectory,
                body.aggregatesPayload, createdBy, request.now,
            ])
    }

    private static func ifSet(_ secret: String) -> String? { secret.isEmpty ? nil : secret }

    /// Withdraws the differences reported for this executor's updates. A client that reads the executor again does not
    /// depend on the response to its update.
    private static func noteRead(of id: Int64, _ api: Scheduler0) {
        guard let count = api.quirkState.unreadUpdates.removeValue(forKey: id) else { return }
        api.differences.withdraw(.executorUpdateAnswersFirst, count: count)
    }

    // MARK: Change

    /// Documented: the response is the updated executor.
    private static func update(_ request: Request) throws -> HTTPResponse {
        let fields = try request.fields("Executor", emptySecond: "body is nil")
        let id = try request.changedID(fields)
        let body = try ExecutorBody(fields)
        try StrictDecoding(api: request.api).check(executor: fields)
        guard let modifiedBy = try fields.text("modifiedBy") else { throw Problem.fieldRequired("modifiedBy") }
        let still = "the real server changes the deleted executor"
        guard let stored = try StoredExecutor.find(id, request, evenDeleted: still) else {
            if body.type.isEmpty { try request.api.refuse(.executorUpdateNeedsType, .executorTypeInvalid, at: "/type") }
            let realBehaviour = "the real server returns 200 with an executor of id 0, and changes nothing"
            if request.api.meets(.unknownExecutorIsZero, realBehaviour) {
                return .success(StoredExecutor.zero)
            }
            throw Problem.executorUnknown(id)
        }
        let changed = try merged(body, into: stored, request.api)
        try store(changed, id: id, modifiedBy: modifiedBy, request)
        if changed.webhookURL != stored.webhookURL {
            try RunWarnings(api: request.api, db: request.db).report(newURLOf: id)
        }
        let other = "the real server returns executor 1 instead of \(id)"
        let answered = id != 1 && request.api.meets(.executorUpdateAnswersFirst, other) ? 1 : id
        if id != 1 { request.api.quirkState.unreadUpdates[id, default: 0] += 1 }
        let result = try StoredExecutor.find(answered, account: request.accountID, in: request.db, evenDeleted: true)
        return .success(result?.members(request.api).json ?? StoredExecutor.zero)
    }

    /// An empty address, method or secret keeps its stored value, and other absent fields are cleared. Without quirks,
    /// the name, type and command are kept too, because no client can mean to remove them.
    /// Read in source: server-behaviour 4.5, PUT.
    private static func merged(
        _ body: ExecutorBody, into stored: StoredExecutor, _ api: Scheduler0
    ) throws -> ExecutorBody {
        var merged = body
        func keep(_ member: WritableKeyPath<ExecutorBody, String>, _ old: String) {
            if merged[keyPath: member].isEmpty { merged[keyPath: member] = old }
        }
        keep(\.cloudProvider, stored.cloudProvider)
        keep(\.region, stored.region)
        keep(\.cloudResourceURL, stored.cloudResourceURL)
        keep(\.webhookURL, stored.webhookURL)
        keep(\.webhookMethod, stored.webhookMethod)
        if body.type.isEmpty { try api.refuse(.executorUpdateNeedsType, .executorTypeInvalid, at: "/type") }
        keep(\.type, stored.type.rawValue)
        let type = try merged.knownType(api)
        merged.type = type.rawValue
        let command = Problem.executorFieldRequired("command is required for local executors")
        if type == .local, body.command.isEmpty { try api.refuse(.executorUpdateClears, command, at: "/command") }
        if type == .local { keep(\.command, stored.command) }
        let isCleared = body.name.isEmpty && !stored.name.isEmpty
        if isCleared, !api.meets(.executorUpdateClears, at: "/name", "the real server clears the name") {
            keep(\.name, stored.name)
        }
        try merged.checkAddress(of: type)
        return merged
    }

    private static func store(_ body: ExecutorBody, id: Int64, modifiedBy: String, _ request: Request) throws {
        try request.db.run(
            """
            UPDATE executors SET name = ?, description = ?, tags = ?, type = ?, cloud_provider = ?, region = ?,
                cloud_resource_url = ?, cloud_api_key = COALESCE(?, cloud_api_key),
                cloud_api_secret = COALESCE(?, cloud_api_secret), webhook_url = ?, webhook_method = ?,
                webhook_secret = COALESCE(?, webhook_secret), command = ?, working_dir = ?,
                payload_aggregation = ?, modified_by = ?, date_modified = ?
            WHERE id = ?
            """,
            [
                body.name, body.description, JSON.array(body.tags.map(JSON.string)).text, body.type,
                body.cloudProvider, body.region, body.cloudResourceURL, ifSet(body.cloudAPIKey),
                ifSet(body.cloudAPISecret), body.webhookURL, body.webhookMethod,
                ifSet(body.webhookSecret), body.command, body.workingDirectory, body.aggregatesPayload,
                modifiedBy, request.now, id,
            ])
    }

    private static func delete(_ request: Request) throws -> HTTPResponse {
        let id = try request.pathID()
        let deletedBy = try request.signature("deletedBy")
        guard try StoredExecutor.find(id, account: request.accountID, in: request.db) != nil else {
            return try request.deleteAgain(id, from: "executors", else: .executorDeleteUnknown)
        }
        // Observed: observed 9 (F4).
        if request.has(.unknownExecutorIsZero) {
            try request.db.run("UPDATE executors SET date_modified = ? WHERE id = ?", [request.now, id])
        }
        try request.db.run(
            "UPDATE executors SET deleted_by = ?, date_deleted = ? WHERE id = ?", [deletedBy, request.now, id])
        return .noContent
    }
}
