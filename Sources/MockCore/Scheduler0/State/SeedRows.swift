import Scheduler0API
import WireJSON

/// Completes the rows of a seed that were written by hand or copied from the API's responses.
/// See `docs/reference/seeds.md`.
final class SeedRows {
    private static let quickstartID: Int64 = 123
    /// The API's names for fields of an execution.
    private static let executionNames = [
        "executionVersion": "version", "jobQueueVersion": "queueVersion", "lastExecutionDatetime": "lastExecution",
        "nextExecutionDatetime": "nextExecution",
    ]
    /// Fields of the API's rows that are not columns of their table.
    private static let apiFields = [
        "accounts": ["features"], "jobs": ["lastExecutionDate", "executionId"],
        "executions": ["nodeId", "dateModified"] + Array(executionNames.keys),
        "asyncTasks": Format1.taskTimerFields,
    ]

    private let input: StateInput
    private let api: Scheduler0
    private let rules: StateRules
    /// The lists that the seed has.
    private let lists: Set<String>
    /// Jobs with a `lastExecutionDate`. Their next run still has to be planned.
    private var resumedJobs: [Int64] = []
    /// The first warning about each field of stored jobs, and the number of jobs to which it applies.
    private var flaws: [String: (warning: String, count: Int)] = [:]
    /// The pointer of the row that is being added.
    private var pointer = ""
    /// The lists taken from the quickstart world.
    private var borrowed: [String] = []

    private var reader: StateReader { input.reader }
    private var db: Database { input.db }

    init(_ input: StateInput, api: Scheduler0) {
        (self.input, self.api) = (input, api)
        rules = StateRules(reader: input.reader, db: input.db, quirks: api.quirks)
        lists = Set(input.source.keys.filter(input.source.has))
    }

    func load() throws {
        for table in StateTable.scheduler0 where lists.contains(table.name) {
            var isFirst = true
            try input.rows(of: table, allowing: Self.apiFields[table.name] ?? []) { row, pointer in
                self.pointer = pointer
                try add(&row, to: table)
                if isFirst { try SeedLogin(api: api, db: db).noteFirstRow(of: table.name) }
                isFirst = false
            }
        }
        if lists.contains("jobs"), !lists.contains("quotaStops") { try db.run(Scheduler0Tables.inferredQuotaStops) }
        api.seedWarnings = try warnings()
        api.shared.hints += api.seedWarnings
    }

    private func warnings() throws -> [String] {
        let executors = api.options.deliveries == .live ? try rules.executorsWithoutURL(in: input.source) : []
        var warnings = executors.map {
            "\(reader.file): at /executors/\($0): webhookUrl is missing, so its jobs fail unless it is given outcomes"
        }
        warnings += flaws.values.map { $1 == 1 ? $0 : "\($0) (the first of \($1) such jobs)" }.sorted()
        // A seed with `flaskJobs` gets no warning, because Flask-APScheduler needs no key. A saved state always has
        // that list.
        let needsKey = !lists.contains("flaskJobs") && reader.file != "empty"
        if needsKey, try number("SELECT id FROM credentials LIMIT 1") == nil {
            warnings.append(
                "\(reader.file) has no credential, so every API key gets 401; add extends: quickstart to build on the "
                    + "default world, or list credentials")
        }
        return warnings
    }

    /// Plans the next runs, monthly resets and nightly clean-up that the document does not specify.
    func plan() throws {
        let planner = Planner(api: api, db: db)
        let held = try api.holdLoadedJobs(db)
        try planner.planMissing()
        try Housekeeping.setMissing(api: api, db: db)
        for job in resumedJobs where !held.contains(job) { try planner.plan(job: job) }
        try Quota(api: api, db: db).applySettingIfChanged()
        guard !borrowed.isEmpty else { return }
        api.shared.hints.append(
            "a seed replaces the quickstart world; \(reader.file) has no accounts, so it gets the quickstart "
                + borrowed.joined(separator: ", "))
    }

    private func add(_ row: inout JSONObject, to table: StateTable) throws {
        if table.keys.contains("accountId") {
            if row["accountId"] == nil { row["accountId"] = .int(try defaultAccount(of: row)) }
            // The execution log may outlive its account.
            if !lists.contains("accounts"), table.name != "executions", let id = row["accountId"]?.intValue, id > 0 {
                try provideAccount(id)
            }
        }
        try complete(&row, of: table.name)
        try insert(row, into: table)
        if table.name == "accounts" { try addFeatures(of: row) }
        guard table.name == "jobs" else { return }
        try noteLastRun(of: row)
        try reportSpec(of: row)
        noteFlaw(of: row)
    }

    private func noteFlaw(of job: JSONObject) {
        guard job["dateCreated"] != nil, job["dateDeleted"] == nil, let flaw = rules.flaw(ofJob: job) else { return }
        let warning =
            "\(reader.file): at \(pointer)\(flaw.field): \(flaw.reason); the job is loaded, and \(flaw.effect)"
        flaws[flaw.field, default: (warning, 0)].count += 1
    }

    /// Reports a seeded spec that the real server would read differently. Inactive jobs do not run, so they are
    /// skipped.
    private func reportSpec(of row: JSONObject) throws {
        guard let spec = row["spec"]?.stringValue, !spec.isEmpty, !api.timetables.isPortable(spec),
            let id = row["id"]?.intValue, let job = try StoredJob.find(id, in: db), job.status == .active
        else { return }
        try JobRules(api: api, account: job.accountID, db).report(seededSpec: spec)
    }

    private func complete(_ row: inout JSONObject, of list: String) throws {
        let id = row["id"] ?? .null
        switch list {
        case "accounts":
            row.fill("name", .string("Account \(id.text)"))
            if let level = row["apiLevel"]?.doubleValue { row["apiLevel"] = .string("\(level)") }
        case "credentials":
            row.fill("apiSecret", "api-secret")
            row.fill("scopes", ["read", "write", "execute"])
        case "projects": row.fill("name", .string("Project \(id.text)"))
        case "executors":
            row.fill("name", .string("Executor \(id.text)"))
            if row["webhookUrl"] != nil { row.fill("type", "webhook_url") }
            if row["command"] != nil { row.fill("type", "local") }
        case "jobs":
            if let data = row["data"], data.objectValue != nil || data.arrayValue != nil {
                row["data"] = .string(data.text)
            }
            if row["executorId"] == 0 { row["executorId"] = .none }
            keepText(of: "startDate", as: "startText", in: &row)
            keepText(of: "endDate", as: "endText", in: &row)
            try provideProject(for: &row)
        case "executions":
            for (name, column) in Self.executionNames {
                guard let value = row[name] else { continue }
                guard row[column] == nil else { throw reader.fail("\(pointer)/\(name)", "is also given as \(column)") }
                row[column] = value
            }
            keepText(of: "lastExecution", as: "lastText", in: &row)
            keepText(of: "nextExecution", as: "nextText", in: &row)
            // The real server lists an outcome like this: see `Quirk.outcomesHaveNoIdentity`.
            if row["uniqueId"] == "", row["lastExecution"].map(StateReader.isNoDate) == true { row["uniqueId"] = .none }
            let job = row["jobId"]?.intValue ?? 0
            try row.fill("projectId", .int(number("SELECT project_id FROM jobs WHERE id = ?", [job]) ?? 0))
        case "asyncTasks": try Format1.addTimer(ofTask: row, pointer: pointer, input)
        default: break
        }
    }

    /// Keeps the offset and decimals of a date. A saved text is dropped if the date beside it has been edited.
    private func keepText(of dateKey: String, as textKey: String, in row: inout JSONObject) {
        let date = row[dateKey]?.stringValue.flatMap(WrittenDate.init)
        let saved = row[textKey]?.stringValue.flatMap(WrittenDate.init)
        if let saved, saved.instant == date?.instant { return }
        row[textKey] = date.flatMap { $0.isPlain ? .none : .some(JSON.string($0.text)) }
    }

    // MARK: - Accounts and projects

    private func defaultAccount(of row: JSONObject) throws -> Int64 {
        for kind in ["project", "executor", "job"] {
            guard let id = row["\(kind)Id"]?.intValue else { continue }
            if let owner = try number("SELECT account_id FROM \(kind)s WHERE id = ?", [id]) { return owner }
        }
        // Account 1 is the system account.
        return try number("SELECT account_id FROM credentials ORDER BY id LIMIT 1")
            ?? number("SELECT id FROM accounts WHERE id > 1 ORDER BY id LIMIT 1")
            ?? (lists.contains("accounts") ? 1 : Self.quickstartID)
    }

    /// Creates an account for a seed that lists none. The first one gets the quickstart credential and executor.
    private func provideAccount(_ id: Int64) throws {
        let isFirst = borrowed.isEmpty
        if isFirst { try borrow(["accounts", "accountFeatures"], for: nil) }
        if try number("SELECT id FROM accounts WHERE id = ?", [id]) == nil {
            try create(["id": .int(id), "name": .string("Account \(id)")], in: "accounts")
        }
        guard isFirst else { return }
        try borrow(["credentials", "executors"] + (id == Self.quickstartID ? ["projects"] : []), for: id)
    }

    private func borrow(_ names: [String], for account: Int64?) throws {
        let quickstart = try JSON.parse(Embedded.quickstart)
        for list in names where !lists.contains(list) {
            borrowed.append(list)
            for var row in quickstart[list]?.arrayValue?.compactMap(\.objectValue) ?? [] {
                if let account { row["accountId"] = .int(account) }
                try create(row, in: list)
            }
        }
    }

    private func provideProject(for job: inout JSONObject) throws {
        guard job["projectId"] == nil || !lists.contains("projects"), let account = job["accountId"]?.intValue,
            account > 0
        else {
            return
        }
        try job.fill(
            "projectId",
            .int(
                number(
                    "SELECT id FROM projects WHERE account_id = ? AND date_deleted IS NULL ORDER BY id LIMIT 1",
                    [account])
                    ?? db.count("SELECT COALESCE(MAX(id), 0) + 1 FROM projects")))
        guard let id = job["projectId"]?.intValue, id > 0,
            try number("SELECT id FROM projects WHERE id = ?", [id]) == nil
        else { return }
        try create(["id": .int(id), "accountId": .int(account), "name": .string("Project \(id)")], in: "projects")
    }

    // MARK: - Fields that only the API's rows have

    private func addFeatures(of account: JSONObject) throws {
        guard let features = (account["features"] ?? []).arrayValue else {
            throw reader.fail("\(pointer)/features", "is not a list")
        }
        for feature in features {
            try create(
                ["accountId": account["id"] ?? .null, "featureId": feature["featureId"] ?? feature],
                in: "accountFeatures")
        }
    }

    private func noteLastRun(of job: JSONObject) throws {
        guard let given = job["lastExecutionDate"], let id = job["id"]?.intValue,
            try reader.value(given, StateTable.column("lastExecutionDate", .instant, .null), pointer: pointer) != nil
        else { return }
        resumedJobs.append(id)
        try insert(["jobId": .int(id), "lastRun": given], into: .schedules)
    }

    private func create(_ row: JSONObject, in list: String) throws {
        for table in StateTable.scheduler0 where table.name == list { try insert(row, into: table) }
    }

    private func insert(_ row: JSONObject, into table: StateTable) throws {
        try rules.check(row, of: table, pointer: pointer)
        var row = row
        if table.name == "accounts" { row.fill("executionCount", .int(Quota(api: api, db: db).ordinary)) }
        try input.insert(row, into: table, pointer: pointer) {
            try rules.checkReferences(row, pointer: pointer, in: input.source)
        }
    }

    private func number(_ sql: String, _ arguments: SQLArguments = []) throws -> Int64? {
        try db.first(sql, arguments) { $0[0] as Int64 }
    }
}

extension JSONObject {
    fileprivate mutating func fill(_ key: String, _ value: @autoclosure () throws -> JSON) rethrows {
        if self[key] == nil { append(key, try value()) }
    }
}
