import Scheduler0API
import Scheduler0Client
import Synchronization
import WireJSON

/// The accounts that the suite creates for itself. Each is named after its purpose.
///
/// The API can neither list nor delete accounts. The suite therefore searches the newest IDs for the accounts of
/// earlier runs, by name, and creates only those that are missing.
final class SuiteAccounts: Sendable {
    enum Purpose: String, CaseIterable, Sendable {
        case home, other, balances, schedules
        /// This account never has jobs, so feature 3 activates none, and nothing in it changes by itself.
        case features
        /// Jobs run in this account, so that their late log rows do not disturb other checks.
        case runs
        /// This account is never given tokens.
        case poor
        /// A run exhausts this account's monthly quotas, so it is never reused.
        case quotas

        var name: String { "contract suite: \(rawValue)" }
    }

    private struct State {
        var known: [Purpose: Int64] = [:]
        var made: [Int64] = []
    }

    private let admin: Scheduler0
    private let recorder: Recorder
    private let state = Mutex(State())

    /// This many of the newest accounts are searched for those of an earlier run.
    private static let depth: Int64 = 50

    /// The quota of a new account.
    private static let executions: Int64 = 1_000

    private init(admin: Scheduler0, _ recorder: Recorder) { (self.admin, self.recorder) = (admin, recorder) }

    /// Finds the accounts of earlier runs.
    ///
    /// - Parameter usesUpQuotas: Whether the run needs a new `quotas` account. Its ID is then known to be the highest.
    static func found(by admin: Scheduler0, usesUpQuotas: Bool, _ recorder: Recorder) async throws -> SuiteAccounts {
        let accounts = SuiteAccounts(admin: admin, recorder)
        let latest = try await usesUpQuotas ? accounts.make(.quotas).id : accounts.latest()
        for id in stride(from: latest, to: max(latest - depth, 1), by: -1) {
            guard let account = try await accounts.account(id),
                let purpose = Purpose.allCases.first(where: { $0.name == account.name }), purpose != .quotas
            else { continue }
            accounts.state.withLock { $0.known[purpose] = $0.known[purpose] ?? id }
        }
        return accounts
    }

    /// Whether any account of an earlier run was found.
    var areFromBefore: Bool { state.withLock { $0.known.count > $0.made.count } }

    /// The IDs of the accounts that this run has created.
    var made: [Int64] { state.withLock { $0.made } }

    /// Finds or creates the account for a purpose, and tops its balance up to `tokens`.
    func account(for purpose: Purpose, tokens: Int64 = 0) async throws -> Int64 {
        let id: Int64
        if let known = state.withLock({ $0.known[purpose] }) { id = known } else { id = try await make(purpose).id }
        guard tokens > 0 else { return id }
        // A server without tokens can still have accounts.
        try await recorder.ifRouted {
            let balance = try await admin.getAccountTokens(id).tokens
            if balance < tokens { _ = try await admin.addAccountTokens(id, amount: tokens - max(balance, 0)) }
        }
        return id
    }

    /// Tops an account's execution quota up, because the real server never renews it.
    ///
    /// A failure is not reported here, since the scenario `accounts` checks these operations.
    func provideExecutions(in id: Int64, _ recorder: Recorder, timeout: Duration) async {
        var request = TransportRequest(
            method: "GET", url: "\(admin.baseURL)/api/v1/accounts/\(id)/execution-count",
            headers: RawCaller.client(admin).headers + [HeaderField("Content-Type", "application/json")])
        guard let response = try? await recorder.unrecorded(request, timeout: timeout),
            let left = RawResponse(response).data["executionCount"]?.intValue, left < Self.executions
        else { return }
        request.method = "PUT"
        request.body = JSON.object(["count": .int(Self.executions - max(left, 0))]).serialized()
        _ = try? await recorder.unrecorded(request, timeout: timeout)
    }

    func make(_ purpose: Purpose) async throws(Scheduler0Error) -> Account {
        let account = try await admin.createAccount(name: purpose.name)
        state.withLock { state in
            state.known[purpose] = account.id
            state.made.append(account.id)
        }
        return account
    }

    // MARK: - Looking for accounts

    /// Finds the highest account ID by binary search. IDs count up from 1 without gaps, unless a seed has set its own.
    private func latest() async throws -> Int64 {
        var (existing, missing): (Int64, Int64) = (1, 2)
        while try await account(missing) != nil { (existing, missing) = (missing, missing * 2) }
        while missing - existing > 1 {
            let middle = (existing + missing) / 2
            if try await account(middle) == nil { missing = middle } else { existing = middle }
        }
        return existing
    }

    private func account(_ id: Int64) async throws -> Account? {
        do throws(Scheduler0Error) {
            return try await admin.getAccount(id)
        } catch {
            guard error.status == 404 else { throw error }
            return nil
        }
    }
}
