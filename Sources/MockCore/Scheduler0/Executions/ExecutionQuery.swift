import CivilTime
import Scheduler0API
import WireJSON

/// Filters, order and page of `GET /executions`, read in the order of the real server.
/// Read in source: server-behaviour 7.1. Documented: limit 10 when absent.
struct ExecutionQuery {
    private(set) var condition = "account_id = ?"
    private(set) var arguments: [any StoredValue]
    let limit: Int64
    let offset: Int64
    /// The offset in the response. The real server turns a negative one into a large unsigned number.
    let echoedOffset: JSON
    let orderClause: String
    /// The differences to report, each only if more than `rows` rows match the query.
    private let differences: [(quirk: Quirk, rows: Int64, message: String)]

    private static let columns = [
        "dateCreated": "date_created", "lastExecutionDateTime": "last_execution",
        "nextExecutionDateTime": "next_execution",
    ]

    init(_ request: Request) throws {
        let call = request.call
        arguments = [try request.accountID]
        let sentOffset = try Self.offset(request)
        offset = max(0, sentOffset)
        echoedOffset = sentOffset < 0 ? .bigNumber("\(UInt64(bitPattern: sentOffset))") : .int(sentOffset)
        if let text = call.query("limit"), let number = Int64(text), number < 0 {
            try request.api.refuse(.negativeLimitBreaksOff, .noAnswer)
        }
        let limit = try Self.number(call, "limit", invalid: "limit")
        if limit == 0 { try request.api.refuse(.zeroLimitRefused, .limitNotPositive) }
        self.limit = limit ?? (request.has(.fiftyExecutionsAPage) ? 50 : 10)
        let start = try Self.date(request, "startDate")
        let end = try Self.date(request, "endDate")
        let project = try Self.number(call, "projectId", invalid: "projectId")
        let job = try Self.number(call, "jobId", invalid: "jobId")
        let state = try Self.state(call)
        let column = try Self.column(call)
        let (inMock, onRealServer) = Self.directions(call)
        let direction = request.has(.orderDirectionIgnored) ? onRealServer : inMock
        // Each row has its own dateCreated on the real server, so those never tie.
        let ties = column != "date_created" && request.has(.tiesByAscendingId) ? "ASC" : direction
        orderClause = "\(Self.sortKey(column, request)) \(direction), id \(ties)"
        differences = [
            limit == nil ? (.fiftyExecutionsAPage, -1, "the real server's default limit is 50, not 10") : nil,
            inMock == onRealServer ? nil : (.orderDirectionIgnored, 1, "the real server returns the newest first"),
        ].compactMap(\.self)
        add("date_created >= ?", start)
        add("date_created <= ?", end)
        add("project_id = ?", project == 0 ? nil : project)
        add("job_id = ?", job == 0 ? nil : job)
        add("state = ?", state?.rawValue)
        try Self.index(job: job, state: state, column: column)?.make(request)
    }

    private static func offset(_ request: Request) throws -> Int64 {
        if let offset = request.call.query("offset").flatMap({ Int64($0) }), offset < 0,
            request.api.meets(
                .negativeOffsetsUnchecked, "the real server returns the first page")
        {
            return offset
        }
        return try number(request.call, "offset", invalid: "offset") ?? 0
    }

    /// Rows are sorted by the dates that they show.
    private static func sortKey(_ column: String, _ request: Request) -> String {
        guard column != "date_created", request.has(.outcomesHaveNoIdentity) else { return column }
        let start = "COALESCE(ROUND((julianday(job_start) - 2440587.5) * 86400000), next_execution)"
        let ofOutcome = column == "last_execution" ? "NULL" : start
        return "CASE WHEN state <> 0 AND unique_id IS NULL THEN \(ofOutcome) ELSE \(column) END"
    }

    /// The index that this query needs, or nil if the table always has it.
    private static func index(job: Int64?, state: ExecutionState?, column: String) -> ListIndex? {
        if let job, job != 0 { return .executionsOfJob }
        return state == nil ? .executions(by: column) : .executionsOfState
    }

    private mutating func add(_ test: String, _ value: (any StoredValue)?) {
        guard let value else { return }
        condition += " AND \(test)"
        arguments.append(value)
    }

    private static func date(_ request: Request, _ name: String) throws -> Instant? {
        guard let text = request.call.query(name) else { return nil }
        guard let instant = Instant(rfc3339: GoTime.normalized(text)) else {
            throw Problem.queryInvalid("\(name) (expected RFC3339)")
        }
        return instant
    }

    private static func number(_ call: HTTPRequest, _ name: String, invalid: String) throws -> Int64? {
        guard let text = call.query(name) else { return nil }
        guard let value = Int64(goUnsigned: text) else { throw Problem.queryInvalid(invalid) }
        return value
    }

    private static func state(_ call: HTTPRequest) throws -> ExecutionState? {
        guard let word = call.query("state") else { return nil }
        guard let state = ExecutionState(word: word) else {
            throw Problem.queryInvalid("state parameter, expected 'scheduled', 'success', or 'failed'")
        }
        return state
    }

    private static func column(_ call: HTTPRequest) throws -> String {
        guard let name = call.query("orderBy") else { return "date_created" }
        guard let column = columns[name] else {
            throw Problem.queryInvalid(
                "orderBy parameter, expected 'dateCreated', 'lastExecutionDateTime', or 'nextExecutionDateTime'")
        }
        return column
    }

    /// The requested direction and the real server's, which is ascending only with both `orderBy` and upper-case `ASC`.
    private static func directions(_ call: HTTPRequest) -> (inMock: String, onRealServer: String) {
        let text = call.query("orderDirection") ?? ""
        let realServerAscends = text == "ASC" && call.query("orderBy") != nil
        return (text.uppercased() == "ASC" ? "ASC" : "DESC", realServerAscends ? "ASC" : "DESC")
    }

    /// Reports the differences that matter for a result of `total` rows.
    func reportDifferences(total: Int64, _ api: Scheduler0) {
        for difference in differences where total > difference.rows {
            api.meets(difference.quirk, difference.message)
        }
    }
}
