import CivilTime
import Scheduler0API
import WireJSON

/// The executions an account has left. Read in source: server-behaviour 6.6, 8 (Quota); account 1 is exempt.
struct Quota {
    let api: Scheduler0
    let db: Database

    func remaining(account: Int64) throws -> Int64 {
        if account == Accounts.systemID { return Accounts.systemExecutionCount }
        return try db.count("SELECT execution_count FROM accounts WHERE id = ?", [account])
    }

    /// The account's remaining quota and its renewal, for a forecast.
    func budget(account: Int64) throws -> RemainingQuota {
        let reset =
            try db.first("SELECT next_reset_date FROM accounts WHERE id = ?", [account]) { $0[0] as Instant? } ?? nil
        let isRenewed = !api.quirks.contains(.executionsNeverRenewed)
        return RemainingQuota(
            id: account, left: try remaining(account: account),
            renewal: isRenewed ? try reset.map { ($0, try monthly(account: account)) } : nil,
            stopsAtZero: !api.quirks.contains(.quotaCheckedAfterAttempt))
    }

    /// Reports why the real server would return another count.
    func reportCount(account: Int64) throws {
        // Without `retries-of-retries`, the real server's retries are at other times, which has been reported.
        let schedules = Schedules(engine: api.engine, db: db, source: JobRuns.number)
        let retrying = api.quirks.contains(.retriesOfRetries) ? try schedules.retrying() : []
        if try retrying.contains(where: { try StoredJob.find($0, account: account, in: db, evenDeleted: true) != nil })
        {
            api.meets(.quotaCheckedAfterAttempt, "the real server counts an attempt only after its last retry")
        }
        api.quirkState.fewerExecutions.reportCount(api, account: account, left: try remaining(account: account))
    }

    /// Read in source: server-behaviour 6.6 (limits of 7.4).
    func monthly(account: Int64) throws -> Int64 {
        let isFeatured = try Features.held(by: account, db).contains(.executions100KPerMonth)
        return isFeatured ? max(Accounts.featuredExecutions, ordinary) : ordinary
    }

    /// The monthly quota of an account without feature 3. An unlimited quota is the System account's.
    var ordinary: Int64 {
        switch api.options.executionQuota {
        case nil: Accounts.ordinaryExecutions
        case .runs(let runs): runs
        case .unlimited: Accounts.systemExecutionCount
        }
    }

    // MARK: The setting

    /// The name under which the store keeps the `executionQuota` setting that the accounts' counts come from.
    private static let appliedName = "execution_quota"

    /// Gives every account a full quota, and restarts the jobs that were stopped when the previous quota ran out.
    func applySetting() throws {
        for account in try db.all("SELECT id FROM accounts WHERE id <> ?", [Accounts.systemID], { $0[0] as Int64 }) {
            let count = try monthly(account: account)
            try db.run(
                "UPDATE accounts SET execution_count = ?, count_modified = ? WHERE id = ?",
                [count, api.engine.clock.now, account])
            if count > 0 { try QuotaStops(api: api, db: db).restart(account: account) }
        }
        try noteApplied(api.options.executionQuota?.json ?? .null)
    }

    /// Applies the setting if the seed, saved state or database was written with a different value of it.
    func applySettingIfChanged() throws {
        let setting = api.options.executionQuota?.json ?? .null
        if try api.engine.value(Self.appliedName, db) ?? "null" != setting.text { try applySetting() }
    }

    func noteApplied(_ setting: JSON) throws { try api.engine.keep(Self.appliedName, setting.text, db) }

    // MARK: Spending

    /// Subtracts `runs` from the quota, stopping at 0. It deactivates no job.
    func take(_ runs: Int64, account: Int64) throws {
        guard runs > 0, account != Accounts.systemID else { return }
        try db.run(
            "UPDATE accounts SET execution_count = MAX(0, execution_count - ?) WHERE id = ?", [runs, account])
    }

}

/// Tracks quotas in memory during a batch of runs, so that they are not read and written for each run.
struct QuotaLedger {
    private let quota: Quota
    private var remaining: [Int64: Int64] = [:]
    private var spent: [Int64: Int64] = [:]
    private(set) var exhausted: Set<Int64> = []

    /// Whether the jobs stop with the last execution, and not only when another is needed.
    private let stopsAtZero: Bool

    init(_ quota: Quota, stopsAtZero: Bool) {
        self.quota = quota
        self.stopsAtZero = stopsAtZero
    }

    /// Counts one run against the quota. Returns false if the quota was already used up.
    mutating func take(account: Int64) throws -> Bool {
        let left = try remaining[account] ?? quota.remaining(account: account)
        quota.api.quirkState.fewerExecutions.report(quota.api, account: account, left: left)
        guard left > 0 else {
            exhausted.insert(account)
            return false
        }
        remaining[account] = left - 1
        spent[account, default: 0] += 1
        if left == 1, stopsAtZero { exhausted.insert(account) }
        return true
    }

    /// Stores the counts, and deactivates the jobs of accounts whose quota is used up.
    func settle() throws {
        for (account, runs) in spent.sorted(by: { $0.key < $1.key }) { try quota.take(runs, account: account) }
        for account in exhausted.sorted() {
            try QuotaStops(api: quota.api, db: quota.db).stop(account: account)
        }
    }
}

/// Tracks how much lower each quota would be on the real server, which counts every attempt and never renews a quota. A
/// difference is reported when the count is read or would have reached 0 there.
/// Read in source: server-behaviour 6.6.
struct RealQuotaDeficit {
    private var counts: [Int64: (count: Int64, because: Quirk)] = [:]
    /// The accounts that have paid for a retry in the mock too. Strict mode fails on those at the same moments.
    private var retryPayers: Set<Int64> = []

    mutating func add(_ count: Int64, account: Int64, because quirk: Quirk) {
        guard account != Accounts.systemID else { return }
        let sum = Int128(counts[account]?.count ?? 0) + Int128(count)
        counts[account] = (Int64(clamping: sum), quirk)
    }

    mutating func addPaidRetry(account: Int64) {
        if account != Accounts.systemID { retryPayers.insert(account) }
    }

    func count(account: Int64) -> Int64 { counts[account]?.count ?? 0 }

    /// Reports a difference if the real server would return another execution count for this account.
    func reportCount(_ api: Scheduler0, account: Int64, left: Int64) {
        let message = "the real server has a different execution count for account \(account)"
        if retryPayers.contains(account) { api.meets(.attemptsArePaid, message) }
        guard let fewer = counts[account], fewer.count < 0 || fewer.count > 0 && left > 0 else { return }
        api.meets(fewer.because, message)
    }

    func report(_ api: Scheduler0, account: Int64, left: Int64) {
        var message: String {
            "account \(account) would have no executions left on the real server, and its jobs would stop"
        }
        if retryPayers.contains(account), left <= (api.quirks.contains(.quotaCheckedAfterAttempt) ? 0 : 1) {
            api.meets(.attemptsArePaid, message)
        }
        guard !counts.isEmpty, let fewer = counts[account], left <= fewer.count else { return }
        api.meets(fewer.because, message)
    }
}

/// A copy of an account's quota, which a forecast can use up without changing the store.
struct RemainingQuota: RunBudget {
    let id: Int64
    var left: Int64
    /// The next monthly renewal and the quota that it brings, or nil if the quota is never renewed.
    var renewal: (at: Instant, left: Int64)?
    /// Whether the jobs stop with the last execution. Otherwise they stop after the instant that finds none left.
    let stopsAtZero: Bool
    var stoppedAt: Instant?

    /// Counts one run, or returns false if the jobs have stopped. A renewal does not restart them.
    mutating func pay(at instant: Instant) -> Bool {
        if stopsAtZero, left == 0 { return false }
        if let stoppedAt { return instant == stoppedAt }
        while let next = renewal, next.at <= instant {
            (left, renewal) = (max(left, next.left), (next.at.addingMonth(), next.left))
        }
        guard left > 0 else {
            stoppedAt = instant
            return true
        }
        left -= 1
        return true
    }
}
