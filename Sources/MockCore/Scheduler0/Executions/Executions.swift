import CivilTime
import Scheduler0API
import WireJSON

/// `/executions`. Documented: README, Managing Executions. Read in source: server-behaviour 7.
enum Executions {
    static let handlers: [String: Handler] = [
        "listExecutions": list, "getExecutionAnalytics": analytics, "getExecutionTotals": totals,
        "cleanupOldExecutionLogs": cleanup,
    ]

    private static func list(_ request: Request) throws -> HTTPResponse {
        let query = try ExecutionQuery(request)
        let condition = query.condition
        let total = try request.db.count(
            "SELECT COUNT(*) FROM executions WHERE \(condition)", SQLArguments(query.arguments))
        query.reportDifferences(total: total, request.api)
        try reportLocalJobs(where: condition, query.arguments, request)
        let others = OtherJobs(request: request)
        let found = try others.page(of: .executions, offset: query.offset, limit: query.limit, total: total) { offset in
            try request.db.all(
                """
                SELECT \(StoredExecution.columns) FROM executions
                WHERE \(condition) ORDER BY \(query.orderClause) LIMIT ? OFFSET ?
                """, SQLArguments(query.arguments + [query.limit, offset])
            ) { StoredExecution($0).json(request.api) }
        }
        let items: JSON = found.total == 0 && request.api.meets(.emptyPageIsNull) ? .null : .array(found.rows)
        var response = HTTPResponse.success([
            "total": .int(found.total), "offset": query.echoedOffset, "limit": .int(query.limit), "executions": items,
        ])
        response.notes.isBeyondTheDocument = query.echoedOffset != .int(query.offset)
        return response
    }

    static let localJobDifference = "the real server logs a scheduled execution for each new job of a local executor"

    /// Reports the difference if the first execution of a local executor's job would match `condition`.
    private static func reportLocalJobs(
        where condition: String, _ arguments: [any StoredValue], _ request: Request
    ) throws {
        guard try localJobs(where: condition, arguments, atMost: 1, request) > 0 else { return }
        request.api.meets(.localJobsLogFirstRun, localJobDifference)
    }

    /// Counts the first executions of local executors' jobs, which the documentation does not have.
    private static func localJobs(
        where condition: String, _ arguments: [any StoredValue], atMost: Int64 = .max, _ request: Request
    ) throws -> Int64 {
        let local = "SELECT id FROM executors WHERE type = 'local'"
        guard try request.db.count("SELECT EXISTS (\(local))") > 0 else { return 0 }
        let wasNeverActive = "status = 'inactive' AND date_modified IS NULL AND last_run IS NULL"
        return try request.db.count(
            """
            SELECT COUNT(*) FROM (SELECT 1 FROM (
                SELECT account_id, project_id, id AS job_id, 0 AS state, date_created FROM \(StoredJob.tables)
                WHERE executor_id IN (\(local)) AND NOT (\(wasNeverActive))
            ) WHERE \(condition) LIMIT ?)
            """, SQLArguments(arguments + [atMost]))
    }

    private static func totals(_ request: Request) throws -> HTTPResponse {
        let account = try request.accountID
        try reportLocalJobs(where: "account_id = ?", [account], request)
        try ListIndex.executionsOfState.make(request)
        func count(_ state: ExecutionState) throws -> JSON {
            .int(
                try request.db.count(
                    "SELECT COUNT(*) FROM executions WHERE account_id = ? AND state = ?", [account, state.rawValue]))
        }
        return .success([
            "accountId": .int(account), "scheduled": try count(.scheduled), "success": try count(.success),
            "failed": try count(.failed),
        ])
    }

    private static func analytics(_ request: Request) throws -> HTTPResponse {
        let bucket: Int64 = request.has(.hourlyAnalytics) ? 3_600_000 : 60_000
        let window = try AnalyticsWindow(request, bucket: bucket)
        let rows = try request.db.all(
            """
            SELECT (date_created - ?) / ?, state, COUNT(*) FROM executions
            WHERE account_id = ? AND date_created >= ? AND date_created < ? GROUP BY 1, 2
            """, [window.start, bucket, request.accountID, window.start, window.end]
        ) { (Int($0[0] as Int64), $0[1] as Int64, $0[2] as Int64) }
        // Differences are checked over the real server's window, which is wider because it consists of whole hours.
        let hours = try AnalyticsWindow(request, bucket: 3_600_000)
        let hasRows = try request.db.count(
            "SELECT EXISTS (SELECT 1 FROM executions WHERE account_id = ? AND date_created >= ? AND date_created < ?)",
            [request.accountID, hours.start, hours.end])
        if hasRows > 0 {
            request.api.meets(.hourlyAnalytics, "the real server counts by the hour: 13 points")
        }
        try reportLocalJobs(
            where: "account_id = ? AND date_created >= ? AND date_created < ?",
            [request.accountID, window.start, window.end], request)
        return .success(window.json(account: try request.accountID, counts: rows))
    }

    /// Read in source: server-behaviour 7.4.
    private static func cleanup(_ request: Request) throws -> HTTPResponse {
        guard let sent = request.body else { throw Problem.bodyRequired(second: "request body is required") }
        guard let json = try? sent.get(), let fields = try? Fields(json, structName: "Cleanup"),
            let named = try? fields.string("accountId") ?? "", let months = try? fields.int("retentionMonths") ?? 0
        else { throw Problem.invalidRequestBody }
        if named.isEmpty { throw Problem.fieldRequired("accountId") }
        guard let account = Int64(named), account > 0 else { throw Problem.cleanupAccountInvalid }
        guard try account == request.accountID else { throw Problem.cleanupAccountMismatch }
        guard months > 0 else { throw Problem.retentionTooSmall }
        let limit = try keptSince(months: min(months, 12_000), account, request)
        try request.db.run("DELETE FROM executions WHERE account_id = ? AND date_created < ?", [account, limit])
        try retireJobs(account, request)
        return .success(
            ["message": .string("Old execution logs cleaned up successfully for account \(account)")])
    }

    /// The cut-off for old logs. Documented: calendar months. Read in source: 30 days each.
    private static func keptSince(months: Int64, _ account: Int64, _ request: Request) throws -> Instant {
        let (inMock, onRealServer) = (request.now.adding(months: -Int(months)), request.now - .days(months * 30))
        let between = try request.db.count(
            "SELECT COUNT(*) FROM executions WHERE account_id = ? AND date_created >= ? AND date_created < ?",
            [account, min(inMock, onRealServer), max(inMock, onRealServer)])
        let message = "the real server counts a month as 30 days, which affects \(between) rows"
        return between > 0 && request.api.meets(.monthsOfThirtyDays, message) ? onRealServer : inMock
    }

    /// The real server takes every row of the log for a used execution. Observed: observed 6 (R1).
    private static func retireJobs(_ account: Int64, _ request: Request) throws {
        let month = try Quota(api: request.api, db: request.db).monthly(account: account)
        let active = try request.db.count(
            "SELECT COUNT(*) FROM jobs WHERE account_id = ? AND date_deleted IS NULL AND status = 'active'", [account])
        let left = try Quota(api: request.api, db: request.db).remaining(account: account)
        var rows = try request.db.count("SELECT COUNT(*) FROM executions WHERE account_id = ?", [account])
        if !request.has(.localJobsLogFirstRun) { rows += try localJobs(where: "account_id = ?", [account], request) }
        let message = "the real server sets the \(active) active jobs of the account inactive"
        // A warning is about the real server's count, which is never renewed.
        let deficit =
            request.has(.cleanupRetiresJobs) ? 0 : request.api.quirkState.fewerExecutions.count(account: account)
        guard account != Accounts.systemID, Int128(left) - Int128(deficit) > month - rows,
            active > 0 || request.has(.cleanupRetiresJobs),
            request.api.meets(.cleanupRetiresJobs, message)
        else { return }
        let jobs = AccountJobs(api: request.api, db: request.db, account: account)
        try jobs.deactivate(jobs.notDeactivated(), markingAll: true)
    }
}
