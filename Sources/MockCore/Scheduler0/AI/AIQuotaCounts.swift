import CivilTime

/// Counts the successes in the prompt log incrementally, so that a prompt does not get slower as the log grows. Code
/// that replaces the log must replace this value too.
struct AIQuotaCounts {
    private struct Key: Hashable {
        let account: Int64
        let kind: AIQuota.Kind
    }

    private struct Count {
        var since: Instant
        var used: Int64 = 0
        /// The ID of the last row that was counted.
        var lastRow: Int64 = 0
    }

    private var counts: [Key: Count] = [:]

    mutating func used(
        _ kind: AIQuota.Kind, account: Int64, since start: Instant, _ db: Database
    ) throws -> Int64 {
        let key = Key(account: account, kind: kind)
        var count = counts[key] ?? Count(since: start)
        if count.since != start { count = Count(since: start) }
        // NOT INDEXED makes SQLite scan only the new rows. The index on account and date would scan the whole period.
        let new = try db.first(
            """
            SELECT COALESCE(SUM(account_id = ? AND kind = ? AND date_created >= ? AND status = 'success'), 0), MAX(id)
            FROM prompt_requests NOT INDEXED WHERE id > ?
            """, [account, kind.rawValue, start, count.lastRow]
        ) { ($0[0] as Int64, $0[1] as Int64?) }
        if let (used, last) = new, let last {
            count.used += used
            count.lastRow = last
        }
        counts[key] = count
        return count.used
    }
}
