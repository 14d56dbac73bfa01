import CivilTime
import Scheduler0API

/// The server's periodic maintenance. Each case is a timer on the world's clock.
enum Housekeeping: String, CaseIterable {
    /// Renews an account's execution quota. The timer's subject is the account's ID.
    case monthlyReset = "monthly-reset"
    /// Deletes old executions and archives expired credentials, every midnight UTC.
    case daily

    func ring(_ subject: Int64, api: Scheduler0, db: Database) throws {
        let now = api.engine.clock.now
        switch self {
        case .monthlyReset: try Self.resetCount(account: subject, at: now, api: api, db: db)
        case .daily:
            try Self.sweep(at: now, api: api, db: db)
            try Self.setDaily(after: max(now, api.engine.clock.latest), api: api, db: db)
        }
    }

    static func setReset(ofAccount account: Int64, at due: Instant, api: Scheduler0, db: Database) throws {
        try Timers(engine: api.engine, db: db).set(monthlyReset.rawValue, subject: account, at: due)
    }

    private static func setDaily(after now: Instant, api: Scheduler0, db: Database) throws {
        let midnight = CivilDate(daysSinceEpoch: Zone.utc.civil(at: now).date.daysSinceEpoch + 1)
        let due = Instant(seconds: Int64(midnight.daysSinceEpoch) * 86_400)
        try Timers(engine: api.engine, db: db).set(daily.rawValue, subject: 0, at: due)
    }

    /// Sets the timers that a seed or state document lacks: each account's monthly reset and the nightly clean-up.
    static func setMissing(api: Scheduler0, db: Database) throws {
        let set = try Timers(engine: api.engine, db: db).subjects(of: monthlyReset.rawValue)
        let accounts = try db.all("SELECT id, next_reset_date FROM accounts ORDER BY id") {
            ($0[0] as Int64, $0[1] as Instant)
        }
        for (account, reset) in accounts where !set.contains(account) {
            try setReset(ofAccount: account, at: reset, api: api, db: db)
        }
        if try !Timers(engine: api.engine, db: db).isSet(daily.rawValue) {
            try setDaily(after: api.engine.clock.latest, api: api, db: db)
        }
    }

    /// Moves the clean-up to the next midnight of the new time, and brings each reset to at most a month away.
    static func clockWasSet(api: Scheduler0, db: Database) throws {
        let now = api.engine.clock.latest
        try setDaily(after: now, api: api, db: db)
        let next = now.addingMonth()
        try db.run("UPDATE accounts SET next_reset_date = ? WHERE next_reset_date > ?", [next, next])
        try Timers(engine: api.engine, db: db).bringForward(monthlyReset.rawValue, to: next)
    }

    /// Read in source: server-behaviour 6.6 (nextResetDate, limits of 7.4).
    private static func resetCount(account: Int64, at now: Instant, api: Scheduler0, db: Database) throws {
        if api.meets(.executionsNeverRenewed) {
            return try Timers(engine: api.engine, db: db).clear(monthlyReset.rawValue, subject: account)
        }
        let quota = Quota(api: api, db: db)
        let left = try quota.remaining(account: account)
        let created = try db.first("SELECT date_created FROM accounts WHERE id = ?", [account]) { $0[0] as Instant }
        // Months count from the account's creation, or from this reset if it was moved. Skipped months get no reset.
        let first = created.flatMap { $0.month(around: now).start == now ? $0 : nil } ?? now
        let next = first.month(around: api.engine.clock.latest).end
        let new = max(left, try quota.monthly(account: account))
        api.quirkState.fewerExecutions.add(new - left, account: account, because: .executionsNeverRenewed)
        try db.run(
            "UPDATE accounts SET execution_count = ?, count_modified = ?, next_reset_date = ? WHERE id = ?",
            [new, now, next, account])
        try setReset(ofAccount: account, at: next, api: api, db: db)
    }

    /// Logs are kept 30 days, 90 with feature 4; expired credentials are archived.
    /// Read in source: server-behaviour 7.4 (automatic retention), 2.4 (sweeper).
    private static func sweep(at now: Instant, api: Scheduler0, db: Database) throws {
        for account in try db.all("SELECT id FROM accounts", [], { $0[0] as Int64 }) {
            let days: Int64 = try Features.held(by: account, db).contains(.executionLogs90Days) ? 90 : 30
            try db.run(
                "DELETE FROM executions WHERE account_id = ? AND date_created < ?", [account, now - .days(days)])
        }
        try db.run(
            """
            UPDATE credentials SET archived = 1, archived_by = 'system:expiry-sweeper'
            WHERE archived = 0 AND date_deleted IS NULL AND expires_at <= ?
            """, [now])
        api.credentials.forget()
    }
}
