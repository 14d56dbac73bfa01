import CivilTime
import WireJSON

/// The jobs that the execution quota has stopped. They are remembered until they are active again, so that the cause
/// outlasts the monthly renewal, and so that lifting the quota does not restart jobs that a user paused.
struct QuotaStops {
    private typealias Stop = (account: Int64, jobs: Int64, at: Instant)

    /// CROSS JOIN keeps SQLite from going through all jobs when none is stopped.
    private static let stopped =
        "quota_stops CROSS JOIN jobs ON id = job_id AND status = 'inactive' AND date_deleted IS NULL"

    let api: Scheduler0
    let db: Database

    /// Deactivates the jobs of an account whose quota is used up, and records them as stopped.
    func stop(account: Int64) throws {
        let now = api.engine.clock.now
        let owned = AccountJobs(api: api, db: db, account: account)
        let remaining = try owned.notDeactivated().filter { try !isAboutToFindOut($0) }
        // A job whose last run has begun misses no run, so it does not count as stopped.
        let jobs = try remaining.filter { job in
            try job.isActive && (job.isWaiting || job.recurs && !JobEnds(api: api, db: db).isAwaited(of: job.id))
        }
        for job in jobs { try db.run("INSERT OR REPLACE INTO quota_stops VALUES (?, ?)", [job.id, now]) }
        try owned.deactivate(remaining, markingAll: api.quirks.contains(.quotaCheckedAfterAttempt))
        guard !jobs.isEmpty else { return }
        if jobs.contains(where: { $0.end.map { $0 > now } ?? true }) {
            api.meets(
                .quotaCheckedAfterAttempt,
                "the real server makes one more attempt before it can stop the jobs of account \(account)")
        }
        api.shared.hints.append(
            "the execution quota stopped \(Self.describe((account, Int64(jobs.count), now))); start the server with "
                + "--execution-quota unlimited, or run 'scheduler0-mock quota unlimited' to restart them now")
    }

    /// Whether the job is due for an attempt that will find the quota used up, and will then stop it. Such a job goes
    /// on, so that the result does not depend on how the runs of one instant are divided into batches.
    private func isAboutToFindOut(_ job: AccountJobs.Job) throws -> Bool {
        guard api.quirks.contains(.quotaCheckedAfterAttempt), job.isActive, job.isWaiting, let due = job.dueAt else {
            return false
        }
        return try due <= api.engine.clock.now && !Planner(api: api, db: db).isLocal(executor: job.executorID)
    }

    /// Makes the stopped jobs of an account active again.
    func restart(account: Int64) throws {
        let jobs = try db.all("SELECT id FROM \(Self.stopped) WHERE account_id = ? ORDER BY id", [account]) {
            $0[0] as Int64
        }
        for job in jobs {
            try db.run("UPDATE jobs SET status = 'active' WHERE id = ?", [job])
            try forget(job: job)
            try Planner(api: api, db: db).plan(job: job)
        }
    }

    func forget(job: Int64) throws { try db.run("DELETE FROM quota_stops WHERE job_id = ?", [job]) }

    func contains(job: Int64) throws -> Bool {
        try db.count("SELECT COUNT(*) FROM \(Self.stopped) WHERE job_id = ?", [job]) > 0
    }

    /// One sentence about the stopped jobs, or nil if there are none.
    func message() throws -> String? {
        let stops = try stops()
        guard !stops.isEmpty else { return nil }
        let more = stops.count > 3 ? ", and jobs of \(stops.count - 3) more accounts" : ""
        return "The execution quota stopped \(stops.prefix(3).map(Self.describe).joined(separator: ", "))\(more)."
    }

    /// Returns the body of `GET /__admin/quota`.
    func overview() throws -> JSON {
        let stops = Dictionary(try stops().map { ($0.account, $0) }) { first, _ in first }
        let quota = api.options.executionQuota ?? .runs(Accounts.ordinaryExecutions)
        let renews = !api.quirks.contains(.executionsNeverRenewed)
        let accounts = try db.all(
            "SELECT id, execution_count, next_reset_date FROM accounts WHERE id <> ? ORDER BY id", [Accounts.systemID]
        ) { row -> JSON in
            let id = row[0] as Int64
            let stop = stops[id]
            return [
                "accountId": .int(id), "remaining": quota == .unlimited ? .null : .int(row[1]),
                "renewsAt": renews ? .string((row[2] as Instant).rfc3339()) : .null,
                "stoppedJobs": .int(stop?.jobs ?? 0), "stoppedAt": stop.map { .string($0.at.rfc3339()) } ?? .null,
            ]
        }
        return [
            "executionQuota": quota.json, "stoppedJobs": .int(stops.values.reduce(0) { $0 + $1.jobs }),
            "message": try message().map(JSON.string) ?? .null, "accounts": .array(accounts),
        ]
    }

    private func stops() throws -> [Stop] {
        try db.all(
            """
            SELECT account_id, COUNT(*), MIN(stopped_at) FROM \(Self.stopped) GROUP BY account_id ORDER BY account_id
            """
        ) { (account: $0[0] as Int64, jobs: $0[1] as Int64, at: $0[2] as Instant) }
    }

    private static func describe(_ stop: Stop) -> String {
        "\(stop.jobs) \(stop.jobs == 1 ? "job" : "jobs") of account \(stop.account) at \(stop.at.rfc3339())"
    }
}
