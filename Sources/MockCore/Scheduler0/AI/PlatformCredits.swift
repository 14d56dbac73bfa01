import CivilTime
import WireJSON

/// An account's credit for the platform's own models: a balance in millionths of a dollar, and its ledger.
///
/// Read in source: server-behaviour 9.7 and 10.1. Derived: each account begins with the welcome credit, a token has the
/// price of the platform's default model, and the ledger shows the newest entry first. Only the platform uses these
/// paths and they are unverified, so the OpenAPI document omits them (see `OldPaths`).
struct PlatformCredits {
    /// The handlers by path suffix and HTTP method.
    static let paths: [String: [String: Handler]] = [
        "/credits": ["GET": { try PlatformCredits.open($0).response }],
        "/credit": ["POST": credit], "/auto-topup": ["PUT": setTopUp], "/ledger": ["GET": ledger],
    ]

    /// The price of one token without the markup, in millionths of a dollar.
    static let inputPrice: Int64 = 3
    static let outputPrice: Int64 = 15

    /// A new account's credit, in millionths of a dollar.
    private static let welcome: Int64 = 5_000_000
    /// The number of ledger entries to keep, for all accounts together.
    private static let maxLedgerEntries: Int64 = 100_000

    /// The settings for automatic top-ups, in millionths of a dollar.
    private struct TopUp {
        var isOn = false
        var threshold: Int64 = 1_000_000
        var amount: Int64 = 10_000_000
    }

    private struct Entry {
        var amount: Int64
        var kind: String
        var model: String?
        var promptRequest: Int64?
        var payment: String?
        var key: String?
    }

    private let request: Request
    private let account: Int64
    private(set) var balance: Int64
    private var topUp: TopUp

    private enum Column: Int, SelectedColumn {
        case balance, topsUp, threshold, amount
    }

    private static let columns = Column.list

    /// Reads an account's credits, and grants the welcome credit on first use.
    init(ofAccount account: Int64, _ request: Request) throws {
        (self.request, self.account) = (request, account)
        let row = try request.db.first(
            "SELECT \(Self.columns) FROM ai_credits WHERE account_id = ?", [account]
        ) { row in
            let row = row.named(Column.self)
            let topUp = TopUp(isOn: row[.topsUp], threshold: row[.threshold], amount: row[.amount])
            return (balance: row[.balance] as Int64, topUp: topUp)
        }
        (balance, topUp) = (row?.balance ?? 0, row?.topUp ?? TopUp())
        if row == nil { try add(Entry(amount: Self.welcome, kind: "welcome")) }
    }

    /// Charges for a response of a platform model, even if the response is unusable.
    mutating func pay(input: Int64, output: Int64, model: String, promptRequest: Int64) throws {
        guard balance > 0 else { return }
        // The charge is 1.2 times the price, rounded up.
        let cost = ((Self.inputPrice * input + Self.outputPrice * output) * 6 + 4) / 5
        try add(Entry(amount: -min(cost, balance), kind: "consume", model: model, promptRequest: promptRequest))
        if topUp.isOn, balance < topUp.threshold { try add(Entry(amount: topUp.amount, kind: "auto_topup")) }
    }

    private mutating func add(_ entry: Entry) throws {
        let (sum, overflows) = balance.addingReportingOverflow(entry.amount)
        guard !overflows else { throw Problem.sumTooLarge }
        balance = max(0, sum)
        try save()
        let id = try request.db.insert(
            """
            INSERT INTO credit_ledger (id, account_id, amount, kind, balance_after, model, prompt_request_id,
                payment_intent_id, idempotency_key, date_created) VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?)
            """,
            [
                request.api.engine.newID(in: "credit_ledger", request.db), account, entry.amount, entry.kind, balance,
                entry.model, entry.promptRequest, entry.payment, entry.key,
                request.now,
            ])
        try request.db.prune("credit_ledger", newest: id, keeping: Self.maxLedgerEntries)
    }

    private func save() throws {
        try request.db.run(
            """
            INSERT OR REPLACE INTO ai_credits (account_id, balance, tops_up, threshold, amount) VALUES (?, ?, ?, ?, ?)
            """, [account, balance, topUp.isOn, topUp.threshold, topUp.amount])
    }

    // MARK: Handlers

    private static func open(_ request: Request) throws -> PlatformCredits {
        guard Int64(goUnsigned: request.parameters["id"] ?? "") != nil else { throw Problem.creditAccountInvalid }
        return try PlatformCredits(ofAccount: Accounts.pathAccount(request), request)
    }

    private var response: HTTPResponse {
        .success([
            "account_id": .int(account), "balance_micros": .int(balance), "balance_usd": Self.dollars(balance),
            "auto_topup_enabled": .bool(topUp.isOn), "auto_topup_threshold_micros": .int(topUp.threshold),
            "auto_topup_threshold_usd": Self.dollars(topUp.threshold),
            "auto_topup_amount_micros": .int(topUp.amount), "auto_topup_amount_usd": Self.dollars(topUp.amount),
            "welcome_granted": true,
        ])
    }

    static func dollars(_ micros: Int64) -> JSON {
        micros.isMultiple(of: 1_000_000) ? .int(micros / 1_000_000) : .double(Double(micros) / 1_000_000)
    }

    /// A request with a known idempotency key adds no credit.
    private static func credit(_ request: Request) throws -> HTTPResponse {
        var credits = try open(request)
        let entry = try read(request) { fields in
            Entry(
                amount: try micros("amount_usd", fields) ?? 0, kind: try fields.text("kind") ?? "topup",
                payment: try fields.text("stripe_payment_intent_id"), key: try fields.text("idempotency_key"))
        }
        guard entry.amount > 0 else { throw Problem.amountNotPositive }
        if let key = entry.key,
            try request.db.count("SELECT COUNT(*) FROM credit_ledger WHERE idempotency_key = ?", [key]) > 0
        {
            return credits.response
        }
        try credits.add(entry)
        return credits.response
    }

    private static func setTopUp(_ request: Request) throws -> HTTPResponse {
        var credits = try open(request)
        credits.topUp = try read(request) { fields in
            var topUp = TopUp(isOn: try fields.bool("enabled") ?? false)
            if let threshold = try micros("threshold_usd", fields), threshold > 0 { topUp.threshold = threshold }
            if let amount = try micros("amount_usd", fields), amount > 0 { topUp.amount = amount }
            return topUp
        }
        try credits.save()
        return credits.response
    }

    private static func read<Value>(_ request: Request, _ body: (Fields) throws -> Value) throws -> Value {
        do { return try body(Fields(request.json(), structName: "Credit")) } catch {
            throw Problem.invalidRequestBody
        }
    }

    private static func micros(_ name: String, _ fields: Fields) throws -> Int64? {
        guard let dollars = try fields.number(name) else { return nil }
        guard abs(dollars) < 1_000_000_000_000 else { throw Problem.sumTooLarge }
        return Int64((dollars * 1_000_000).rounded())
    }

    private enum LedgerColumn: Int, SelectedColumn {
        case id, amount, kind, balanceAfter, model, promptRequestID, paymentIntentID, idempotencyKey, dateCreated
    }

    private static let ledgerColumns = LedgerColumn.list

    private static func ledger(_ request: Request) throws -> HTTPResponse {
        let credits = try open(request)
        let limit = request.call.query("limit").flatMap(Int64.init(goUnsigned:)) ?? 50
        let offset = request.call.query("offset").flatMap(Int64.init(goUnsigned:)) ?? 0
        let rows = try request.db.all(
            "SELECT \(ledgerColumns) FROM credit_ledger WHERE account_id = ? ORDER BY id DESC LIMIT ? OFFSET ?",
            [credits.account, limit, offset]
        ) { json($0, account: credits.account) }
        return .success(["ledger": .array(rows), "limit": .int(limit), "offset": .int(offset)])
    }

    private static func json(_ row: Row, account: Int64) -> JSON {
        let row = row.named(LedgerColumn.self)
        var object: JSONObject = [
            "id": .int(row[.id]), "accountId": .int(account), "amountMicros": .int(row[.amount]),
            "kind": .string(row[.kind]),
            "balanceAfterMicros": .int(row[.balanceAfter]),
        ]
        if let model = row[.model] as String? {
            object.append("provider", "platform")
            object.append("model", .string(model))
        }
        if let prompt = row[.promptRequestID] as Int64? { object.append("promptRequestId", .int(prompt)) }
        if let payment = row[.paymentIntentID] as String? { object.append("stripePaymentIntentId", .string(payment)) }
        object.append("idempotencyKey", .string(row[.idempotencyKey] as String? ?? ""))
        object.append("dateCreated", .string((row[.dateCreated] as Instant).rfc3339()))
        return .object(object)
    }
}
