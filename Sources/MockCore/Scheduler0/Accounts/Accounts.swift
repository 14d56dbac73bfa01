import CivilTime
import HTTPSyntax
import OpenAPIContract
import Scheduler0API
import WireJSON

/// `/accounts`. Documented: README, Managing Accounts. Read in source: server-behaviour 9.1 to 9.3.
enum Accounts {
    static let handlers: [String: Handler] = [
        "createAccount": create, "getAccount": get, "updateAccount": update, "getExecutionCount": executionCount,
        "increaseExecutionCount": increaseExecutionCount, "getAccountTokens": tokens, "addAccountTokens": addTokens,
        "getAIUsage": usage,
    ]

    /// The account every cluster has. Read in source: server-behaviour 9.1.
    static let systemID: Int64 = 1
    static let systemExecutionCount: Int64 = 9_999_999_999
    private static let systemFeatures = Feature.allCases.filter { $0 != .teamMembers }

    /// The seed of an empty world. It has only the System account.
    static var systemSeed: JSON {
        [
            "accounts": [["id": .int(systemID), "name": "System", "executionCount": .int(systemExecutionCount)]],
            "accountFeatures": .array(
                systemFeatures.map {
                    ["accountId": .int(systemID), "featureId": .int($0.rawValue)]
                }),
        ]
    }

    /// The monthly execution quotas without and with feature 3. Read in source: server-behaviour 9.1 and 13.2, row 31.
    static let ordinaryExecutions: Int64 = 1000
    static let featuredExecutions: Int64 = 100_000

    /// Returns the API level that an account is pinned to. The result is `.some(nil)` if the account uses the server's
    /// level, and nil if the account does not exist.
    static func level(of id: Int64, _ db: Database) throws -> APILevel?? {
        try db.first("SELECT api_level FROM accounts WHERE id = ?", [id]) { row in
            (row[0] as String?).flatMap(APILevel.init(rawValue:))
        }
    }

    // MARK: Account

    private static func create(_ request: Request) throws -> HTTPResponse {
        try StrictDecoding(api: request.api).check(newAccount: accountFields(request))
        let name = try name(request)
        let (api, db) = (request.api, request.db)
        // The first account would otherwise get the System account's ID, and with it that account's rules.
        if try db.count("SELECT EXISTS (SELECT 1 FROM accounts)") == 0 { try provideSystemAccount(api: api, db: db) }
        let id = try insert(name: name, executions: Quota(api: api, db: db).ordinary, at: request.now, api: api, db: db)
        return .success(try json(id, request), status: 201)
    }

    /// Creates the System account if the seed had none. This happens only when it is needed, so that a world otherwise
    /// has exactly the accounts of its seed.
    static func provideSystemAccount(api: Scheduler0, db: Database) throws {
        guard case .none = try level(of: systemID, db) else { return }
        try api.engine.transaction(db) {
            let now = api.engine.clock.now
            _ = try insert(id: systemID, name: "System", executions: systemExecutionCount, at: now, api: api, db: db)
            for feature in systemFeatures {
                try db.run(
                    "INSERT INTO account_features (account_id, feature_id) VALUES (?, ?)", [systemID, feature.rawValue])
            }
        }
    }

    private static func insert(
        id: Int64? = nil, name: String, executions: Int64, at now: Instant, api: Scheduler0, db: Database
    ) throws -> Int64 {
        let reset = now.addingMonth()
        let id = try db.insert(
            """
            INSERT INTO accounts (id, name, date_created, execution_count, tokens, count_modified, next_reset_date,
                ai_period_start) VALUES (?, ?, ?, ?, 0, ?, ?, ?)
            """, [id ?? api.engine.newID(in: "accounts", db), name, now, executions, now, reset, now])
        try Housekeeping.setReset(ofAccount: id, at: reset, api: api, db: db)
        return id
    }

    private static func get(_ request: Request) throws -> HTTPResponse {
        .success(try json(try pathAccount(request), request))
    }

    private static func update(_ request: Request) throws -> HTTPResponse {
        let id = try pathID(request)
        let name = try name(request)
        try mustExist(id, request)
        try request.db.run("UPDATE accounts SET name = ?, date_modified = ? WHERE id = ?", [name, request.now, id])
        return .success(try json(id, request))
    }

    private static func name(_ request: Request) throws -> String {
        guard let name = try accountFields(request).string("name")?.trimmed, !name.isEmpty else {
            throw Problem.accountNameRequired
        }
        return name
    }

    private static func json(_ id: Int64, _ request: Request) throws -> JSON {
        let features = try Features.json(ofAccount: id, request)
        let json = try request.db.first(
            "SELECT name, date_created, date_modified FROM accounts WHERE id = ?", [id]
        ) { row -> JSON in
            var members = ObjectBuilder(request.api.quirks)
            members.add("id", id)
            members.add("name", row[0] as String)
            members.add("features", features)
            members.add("dateCreated", row[1] as Instant)
            members.add("dateModified", (row[2] as Instant?).map { .string($0.rfc3339()) } ?? .null)
            return members.json
        }
        return json ?? .null
    }

    // MARK: Execution count and tokens

    private enum CountColumn: Int, SelectedColumn {
        case executionCount, tokens, dateCreated, countModified, nextResetDate
    }

    private static let countColumns = CountColumn.list

    /// `executionCount` is the remaining quota, not the number of runs so far. Read in source: server-behaviour 9.3.
    private static func executionCount(_ request: Request) throws -> HTTPResponse {
        let id = try pathID(request)
        try mustHaveCounts(id, request)
        try Quota(api: request.api, db: request.db).reportCount(account: id)
        reportSpentTokens(id, request)
        let json = try request.db.first(
            "SELECT \(countColumns) FROM accounts WHERE id = ?",
            [id]
        ) { row -> JSON in
            let row = row.named(CountColumn.self)
            return [
                "id": .int(id), "accountId": .int(id), "executionCount": .int(row[.executionCount]),
                "tokens": .int(row[.tokens]),
                "dateCreated": .string((row[.dateCreated] as Instant).rfc3339()),
                "dateModified": .string((row[.countModified] as Instant).rfc3339()),
                "nextResetDate": .string((row[.nextResetDate] as Instant).rfc3339()),
            ]
        }
        return .success(json ?? .null)
    }

    private static func increaseExecutionCount(_ request: Request) throws -> HTTPResponse {
        let id = try pathID(request)
        let count = try accountFields(request).uint("count") ?? 0
        try mustHaveCounts(id, request)
        try Quota(api: request.api, db: request.db).reportCount(account: id)
        return .success(["newExecutionCount": .int(try add(count, to: "execution_count", of: id, request))])
    }

    private static func tokens(_ request: Request) throws -> HTTPResponse {
        let id = try pathID(request)
        try mustHaveCounts(id, request)
        reportSpentTokens(id, request)
        return .success(["tokens": .int(try request.db.count("SELECT tokens FROM accounts WHERE id = ?", [id]))])
    }

    private static func addTokens(_ request: Request) throws -> HTTPResponse {
        let id = try pathID(request)
        guard let amount = try accountFields(request).uint("amount"), amount > 0 else {
            throw Problem.amountNotPositive
        }
        try mustHaveCounts(id, request)
        reportSpentTokens(id, request)
        return .success(["newBalance": .int(try add(amount, to: "tokens", of: id, request))])
    }

    private static func reportSpentTokens(_ account: Int64, _ request: Request) {
        guard request.api.quirkState.tokenSpenders.contains(account) else { return }
        request.api.meets(
            .promptsCostNoToken, "the real server shows more tokens, because prompts cost none")
    }

    /// Adds to a column of the account and returns the sum. It throws if the sum would overflow.
    @discardableResult
    static func add(_ amount: Int64, to column: String, of id: Int64, _ request: Request) throws -> Int64 {
        let old = try request.db.count("SELECT \(column) FROM accounts WHERE id = ?", [id])
        let (sum, overflows) = old.addingReportingOverflow(amount)
        guard !overflows else { throw Problem.sumTooLarge }
        try request.db.run(
            "UPDATE accounts SET \(column) = ?, count_modified = ? WHERE id = ?", [sum, request.now, id])
        return sum
    }

    private static func usage(_ request: Request) throws -> HTTPResponse {
        let id = try pathID(request)
        try mustExist(id, request, onRealServer: .ownerMissing.withType)
        let prompt = try AIQuota(.prompt, account: id, request).reported(to: request)
        let classify = try AIQuota(.classify, account: id, request).reported(to: request)
        return .success([
            "accountId": .int(id), "periodStart": .string(prompt.periodStart.rfc3339()),
            "nextResetDate": .string(prompt.reset.rfc3339()), "prompt": prompt.json, "classify": classify.json,
            "estimatedCostUsd": try PromptLog.totalCost(account: id, since: prompt.periodStart, request.db),
        ])
    }

    // MARK: The account in the path

    /// The account ID in the path. It throws if the account does not exist.
    static func pathAccount(_ request: Request) throws -> Int64 {
        let id = try pathID(request)
        try mustExist(id, request)
        return id
    }

    static func exists(_ id: Int64, _ request: Request) throws -> Bool {
        if id == systemID { try provideSystemAccount(api: request.api, db: request.db) }
        return try level(of: id, request.db) != nil
    }

    /// - Parameter onRealServer: The later error of a handler that does not look for the account.
    static func mustExist(_ id: Int64, _ request: Request, onRealServer: Problem? = nil) throws {
        if try exists(id, request) { return }
        if let onRealServer { try request.api.refuse(.unknownAccountsUnchecked, onRealServer) }
        throw Problem.accountUnknown
    }

    private static func mustHaveCounts(_ id: Int64, _ request: Request) throws {
        try mustExist(id, request, onRealServer: .accountCountUnknown(id))
    }

    /// The account ID in the path. This does not check that the account exists, because the body is validated first.
    /// Read in source: server-behaviour 9.1, order of checks.
    static func pathID(_ request: Request) throws -> Int64 {
        let text = request.parameters["id"] ?? ""
        guard let id = Int64(goUnsigned: text) else { throw Problem.accountIDNotAnInteger(text) }
        if let own = request.account?.id, own != id {
            let call = "\(request.call.method) \(request.operation.pathTemplate)"
            try request.api.advising("For \(call), use the operator login with that ID in X-Account-ID.") {
                try request.api.refuse(.accountHeaderEverywhere, .accountMismatch)
            }
        }
        return id
    }

    /// Invalid bodies of `/accounts` are refused with 400, not 422. Read in source: server-behaviour 9.1.
    static func accountFields(_ request: Request) throws -> Fields {
        do {
            guard let sent = request.streamedBody else { throw Problem.accountBodyRequired }
            return try Fields(try sent.get(), structName: "Account", refusesAsAccount: true)
        } catch let error as JSONError {
            throw Problem.accountSyntax(error)
        }
    }
}

extension Instant {
    /// Returns the same time of day one month later in UTC. If that month is too short, its last day is used.
    func addingMonth() -> Instant { adding(months: 1) }

    func adding(months count: Int) -> Instant {
        let civil = Zone.utc.civil(at: self)
        let date = civil.date.adding(months: count)
        return self + .days(Int64(date.daysSinceEpoch - civil.date.daysSinceEpoch))
    }

    /// The month that contains `now`, with months counted from this instant. The day of the month does not drift:
    /// periods that began on 31 January end on 28 February and then on 31 March.
    func month(around now: Instant) -> (start: Instant, end: Instant) {
        let (first, last) = (Zone.utc.civil(at: self).date, Zone.utc.civil(at: now).date)
        var count = max(0, (last.year - first.year) * 12 + last.month - first.month)
        if count > 0, adding(months: count) > now { count -= 1 }
        return (adding(months: count), adding(months: count + 1))
    }
}
