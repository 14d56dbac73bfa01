import CivilTime
import WireJSON

/// The leases of local executors: each pull renews one. Documented: product decisions, Leases.
enum Leases {
    static func renew(executor: Int64, jobs: Int, _ request: Request) throws {
        let options = request.api.options
        let expiry = min(request.now + (options.leaseTTLSetting ?? options.leaseTTL), WorldClock.end)
        try request.db.run(
            """
            INSERT INTO leases (executor_id, expires_at, last_pull_at, pulls) VALUES (?, ?, ?, 1)
            ON CONFLICT DO UPDATE SET expires_at = excluded.expires_at, last_pull_at = excluded.last_pull_at,
                pulls = pulls + 1
            """, [executor, expiry, request.now])
        let id = try request.db.insert(
            "INSERT INTO pulls (executor_id, date_created, jobs) VALUES (?, ?, ?)", [executor, request.now, jobs])
        try request.db.prune("pulls", newest: id, keeping: 10_000)
    }

    static func isHeld(executor: Int64, at now: Instant, _ db: Database) throws -> Bool {
        try db.count("SELECT COUNT(*) FROM leases WHERE executor_id = ? AND expires_at > ?", [executor, now]) > 0
    }

    static func failureReason(executor: Int64) -> String {
        "local executor \(executor) has no lease, or its lease expired"
    }

    static func pulls(of executor: Int64, _ db: Database) throws -> Int64 {
        try db.count("SELECT pulls FROM leases WHERE executor_id = ?", [executor])
    }

    private enum Column: Int, SelectedColumn {
        case id, accountID, name, expiresAt, lastPullAt, pulls
    }

    private static let columns = Column.list

    /// Returns the body of `GET /__admin/local-executors`.
    static func overview(_ db: Database, now: Instant) throws -> JSON {
        .array(
            try db.all(
                """
                SELECT \(columns) FROM executors LEFT JOIN leases ON executor_id = id
                WHERE type = 'local' AND date_deleted IS NULL ORDER BY id
                """
            ) { row in
                let row = row.named(Column.self)
                let expiry = row[.expiresAt] as Instant?
                let lastPull = row[.lastPullAt] as Instant?
                return [
                    "id": .int(row[.id]), "accountId": .int(row[.accountID]), "name": .string(row[.name]),
                    "leaseHeld": .bool(expiry.map { $0 > now } ?? false),
                    "leaseExpiresAt": expiry.map { .string($0.rfc3339()) } ?? .null,
                    "lastPullAt": lastPull.map { .string($0.rfc3339()) } ?? .null,
                    "pulls": .int(row[.pulls] as Int64? ?? 0),
                ]
            })
    }
}
