import CivilTime
import HTTPSyntax
import WireJSON

/// The log of prompts: `/ai/prompt-requests`. Read in source: server-behaviour 10.6.
enum PromptLog {
    static let handlers: [String: Handler] = ["listPromptRequests": list]

    struct Entry {
        var kind: AIQuota.Kind
        var prompt: String
        var provider = ""
        var model = ""
        var output: String
        var inputTokens: Int64 = 0
        var outputTokens: Int64 = 0
        var status: String
        var error: String?
    }

    /// The number of log entries to keep, for all accounts together.
    private static let maxEntries: Int64 = 100_000

    /// Returns the ID of the new row.
    @discardableResult
    static func add(_ entry: Entry, _ request: Request) throws -> Int64 {
        let id = try request.db.insert(
            """
            INSERT INTO prompt_requests (id, account_id, kind, prompt, provider, model, output, input_tokens,
                output_tokens, status, error, date_created) VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)
            """,
            [
                request.api.engine.newID(in: "prompt_requests", request.db), request.accountID, entry.kind.rawValue,
                entry.prompt, entry.provider, entry.model, entry.output,
                entry.inputTokens, entry.outputTokens, entry.status, entry.error, request.now,
            ])
        try request.db.prune("prompt_requests", newest: id, keeping: maxEntries)
        return id
    }

    /// The SQL for a row's cost in millionths of a dollar. Read in source: server-behaviour 10.6.
    private static let cost =
        "\(PlatformCredits.inputPrice) * input_tokens + \(PlatformCredits.outputPrice) * output_tokens"

    /// The cost of an account's prompts in dollars.
    static func totalCost(account: Int64, since start: Instant, _ db: Database) throws -> JSON {
        let micros = try db.count(
            """
            SELECT CAST(TOTAL(\(cost)) AS INTEGER) FROM prompt_requests
            WHERE account_id = ? AND kind = 'prompt' AND date_created >= ?
            """, [account, start])
        return PlatformCredits.dollars(micros)
    }

    private enum Column: Int, SelectedColumn {
        case id, accountID, prompt, provider, model, output, inputTokens, outputTokens, status, error
        case dateCreated, cost

        var sql: String { self == .cost ? PromptLog.cost : sqlName }
    }

    private static let columns = Column.list

    private static func list(_ request: Request) throws -> HTTPResponse {
        let call = request.call
        var condition = "account_id = ? AND kind = 'prompt'"
        var arguments: [any StoredValue] = [try request.accountID]
        for name in ["provider", "model", "status"] {
            guard let value = call.query(name)?.trimmed, !value.isEmpty else { continue }
            condition += " AND \(name) = ?"
            arguments.append(value)
        }
        if let search = call.query("search")?.trimmed, !search.isEmpty {
            // Observed: observed 9 (F8). Like SQLite's LIKE, LOWER knows only the case of ASCII letters.
            let fold = request.api.meets(.promptSearchIgnoresCase) ? "LOWER" : ""
            condition += " AND (INSTR(\(fold)(prompt), \(fold)(?)) > 0 OR INSTR(\(fold)(output), \(fold)(?)) > 0)"
            arguments += [search, search]
        }
        for (name, comparison) in [("start", ">="), ("end", "<=")] {
            guard let instant = call.query(name).flatMap(Instant.init(rfc3339:)) else { continue }
            condition += " AND date_created \(comparison) ?"
            arguments.append(instant)
        }
        let order = call.query("order")?.trimmed.uppercased() == "ASC" ? "ASC" : "DESC"
        let limit = limit(call.query("limit"))
        let offset = max(0, call.query("offset").flatMap(Int64.init) ?? 0)
        let total = try request.db.count(
            "SELECT COUNT(*) FROM prompt_requests WHERE \(condition)", SQLArguments(arguments))
        let rows = try request.db.all(
            """
            SELECT \(columns) FROM prompt_requests
            WHERE \(condition) ORDER BY date_created \(order), id \(order) LIMIT ? OFFSET ?
            """, SQLArguments(arguments + [limit, offset]), json)
        return .success(
            ["requests": .array(rows), "total": .int(total), "limit": .int(limit), "offset": .int(offset)])
    }

    /// The limit is 25 if it is absent or invalid, and at most 100.
    private static func limit(_ text: String?) -> Int64 {
        guard let limit = text.flatMap(Int64.init), limit > 0 else { return 25 }
        return min(limit, 100)
    }

    private static func json(_ row: Row) -> JSON {
        let row = row.named(Column.self)
        let input = row[.inputTokens] as Int64
        let output = row[.outputTokens] as Int64
        var object: JSONObject = [
            "id": .int(row[.id]), "account_id": .int(row[.accountID]), "prompt": .string(row[.prompt]),
            "provider": .string(row[.provider]),
            "model": .string(row[.model]), "output": .string(row[.output]), "input_tokens": .int(input),
            "output_tokens": .int(output), "total_tokens": .int(input + output), "duration_ms": 0,
            "estimated_cost_usd": PlatformCredits.dollars(row[.cost]), "status": .string(row[.status]),
        ]
        if let error = row[.error] as String? { object.append("error", .string(error)) }
        object.append("date_created", .string((row[.dateCreated] as Instant).rfc3339()))
        return .object(object)
    }
}
