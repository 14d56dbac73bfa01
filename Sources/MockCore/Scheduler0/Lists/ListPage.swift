import WireJSON

/// Paging and order of the lists of credentials, projects, jobs and executors. Read in source: server-behaviour 4.1.
struct ListPage {
    let limit: Int64
    let offset: Int64
    /// The SQL after ORDER BY. It is made of the resource's allowed names, so it is safe to interpolate.
    private let order: String

    /// Reads `limit` (1 to 100, default 10), `offset` (default 0), `orderBy`, `orderByDirection` in this order.
    init(
        _ request: Request, plural: String, columns: [String], index: (String) -> ListIndex
    ) throws {
        limit = try Self.limit(request.call, plural: plural)
        offset = try Self.offset(request)
        let wanted = request.call.query("orderBy") ?? "date_created"
        guard columns.contains(wanted) else { throw Problem.unknownOrderColumn }
        if wanted == "modified_by" {
            try request.api.refuse(.orderByModifiedByFails, .orderColumnMissing(wanted, plural: plural))
        }
        let direction = (request.call.query("orderByDirection") ?? "DESC").uppercased()
        guard ["ASC", "DESC"].contains(direction) else { throw Problem.unknownOrderDirection }
        order = Self.order(by: wanted, direction, ofJobs: plural == "jobs", request)
        let isPlain = wanted == "id" || order == "\(wanted) \(direction), id \(direction)"
        try (isPlain ? index(wanted) : index(wanted).ordered(by: order)).make(request)
    }

    private init(limit: Int64, offset: Int64) {
        (self.limit, self.offset, order) = (limit, offset, "id DESC")
    }

    /// Like `init`, for the lists whose limit and order the real server does not validate while they are empty.
    /// Read in source: server-behaviour 4.1, Special.
    static func ofRows(
        _ total: Int64, _ request: Request, plural: String, columns: [String], index: (String) -> ListIndex
    ) throws -> ListPage {
        do {
            return try ListPage(request, plural: plural, columns: columns, index: index)
        } catch let problem as Problem {
            guard total == 0, let limit = Int64(request.call.query("limit") ?? "10"),
                request.api.meets(
                    .emptyListUnchecked, "the real server does not check the query of an empty list"
                )
            else { throw problem }
            return ListPage(limit: limit, offset: try Self.offset(request))
        }
    }

    private static func limit(_ call: HTTPRequest, plural: String) throws -> Int64 {
        guard let text = call.query("limit") else { return 10 }
        guard let limit = Int64(text) else { throw Problem.notAnInteger(text, function: "Atoi") }
        if limit == 0 { throw Problem.limitTooSmall }
        // A negative limit becomes a huge unsigned number at the real server.
        guard (1...100).contains(limit) else { throw Problem.limitTooLarge(plural: plural) }
        return limit
    }

    private static func offset(_ request: Request) throws -> Int64 {
        guard let text = request.call.query("offset") else { return 0 }
        guard let offset = Int64(text) else { throw Problem.notAnInteger(text, function: "Atoi") }
        if offset < 0 { try request.api.refuse(.negativeOffsetsUnchecked, .offsetTooLargeForSQL) }
        guard offset >= 0 else { throw Problem.offsetNegative }
        return offset
    }

    /// Ties are ordered by ID, so that pages are stable. Observed: observed 6 (R3, R4).
    private static func order(by column: String, _ direction: String, ofJobs: Bool, _ request: Request) -> String {
        if column == "id" { return "id \(direction)" }
        let key = sortKey(column, request.api)
        let documented = "\(key) \(direction), id \(direction)"
        guard direction == "DESC" else { return documented }
        // The real server's clock moves between two requests, unlike a frozen one, so only the jobs of a batch tie.
        let isFromClock = column == "date_created" || column == "expires_at"
        guard ofJobs || !isFromClock, request.api.meets(.tiesByAscendingId) else { return documented }
        return isFromClock ? "\(key) DESC, COALESCE(batch_id, id) DESC, id" : "\(key) DESC, id"
    }

    /// Jobs are sorted by the dates that they show.
    private static func sortKey(_ column: String, _ api: Scheduler0) -> String {
        guard let text = ["start_date": "start_text", "end_date": "end_text"][column] else { return column }
        let hasDefault = column == "start_date" && api.quirks.contains(.firstRunAtOnce)
        let instant = hasDefault ? "COALESCE(start_date, date_created)" : column
        return api.quirks.contains(.datesKeepOffset) ? WrittenDate.sortKey(text: text, instant: instant) : instant
    }

    /// The ORDER BY and LIMIT clauses.
    var clause: String { "ORDER BY \(order) LIMIT ? OFFSET ?" }

    /// The arguments of a query that ends in `clause`.
    func arguments(_ first: any StoredValue...) -> SQLArguments { SQLArguments(first + [limit, offset]) }

    func response(total: Int64, plural: String, _ items: [JSON]) -> HTTPResponse {
        .success(
            .object(["total": .int(total), "offset": .int(offset), "limit": .int(limit), plural: .array(items)]))
    }
}

extension HTTPResponse {
    /// Notes whether a list has a row of the quickstart world, which a test may not expect.
    func listing(rowsBy authors: [String]) -> HTTPResponse {
        var response = self
        response.notes.listsSampleRow = authors.contains("quickstart")
        return response
    }
}

extension Request {
    /// The total of one of the account's lists. Triggers maintain it, so no rows are counted here.
    func liveCount(_ table: String, parent: Int64? = nil) throws -> Int64 {
        if let parent {
            return try db.count(
                "SELECT total FROM live_counts WHERE account_id = ? AND kind = ? AND parent_id = ?",
                [accountID, table, parent])
        }
        return try db.count(
            "SELECT SUM(total) FROM live_counts WHERE account_id = ? AND kind = ?", [accountID, table])
    }
}
