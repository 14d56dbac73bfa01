import ContractReport
import OpenAPIContract
import Scheduler0API
import Scheduler0Client
import Synchronization
import WireJSON

/// Creates the accounts and credentials for a run, as far as the user's permissions allow.
struct AccountSetup: Sendable {
    let target: SuiteTarget
    let recorder: Recorder
    let options: SuiteOptions
    var isCalibration = false

    /// The executions that the scenarios report in the user's account, with those of the probes.
    private static let reportedExecutions: Int64 = 11
    /// Enough tokens for the prompts of a run.
    private static let tokens: Int64 = 5_000
    private static let workingScopes: [Scope] = [.read, .write, .execute]

    func callers(_ client: Scheduler0, isAdmin: Bool) async throws -> Callers {
        guard isAdmin else { return try await guest(client) }
        if await isDeniedByGateway(client) {
            var callers = try await guest(client)
            // The checks expect a key without the scope admin.
            callers.home = try await caller(client, callers.home.account, Self.workingScopes)
            recorder.change { $0.notes.append("a gateway denies /cluster, so the key's scope admin was not used") }
            return callers
        }
        let usesUpQuotas =
            try recorder.permissions.allow(.cluster)
            && Scenarios.chosen(by: options).contains { $0.name == QuotaScenario.scenario.name }
        let (accounts, homeID) = try await homeAccount(client, usesUpQuotas: usesUpQuotas, tokens: Self.tokens)
        let home: Caller
        do { home = try await caller(client, homeID, Self.workingScopes) } catch {
            guard accounts == nil, await isUnknown(account: homeID) else { throw error }
            throw CouldNotRun("the server has no account \(homeID): check --account-id")
        }
        var other: Caller?
        if let id = try await accounts?.account(for: .other, tokens: Self.tokens) {
            other = try await caller(client, id, Self.workingScopes)
        }
        var scoped: [Scope: Caller] = [:]
        for scope in Scope.allCases { scoped[scope] = try await caller(client, homeID, [scope]) }
        return Callers(
            home: home, other: other, admin: client.authenticated(by: client.authentication, account: homeID),
            login: target.operatorLogin, scoped: scoped, accounts: accounts)
    }

    /// The System account always exists, so reading it tells an unknown account from a route that is missing.
    private func isUnknown(account: Int64) async -> Bool {
        func read(_ id: Int64) async -> Int? {
            await RowReader(recorder: recorder, account: String(id), timeout: options.timeout).get("/accounts/\(id)")?
                .status
        }
        guard await read(account) == 404 else { return false }
        return await read(1) == 200
    }

    /// Whether a key gets a 403 for a documented `/cluster`, as does a request without a login. The access checks report
    /// that, and every check that needs admin rights would only repeat it.
    private func isDeniedByGateway(_ client: Scheduler0) async -> Bool {
        guard target.operatorLogin == nil, recorder.operations["listNodes"]?.isOmitted == false else { return false }
        for caller in [RawCaller.client(client), .nobody] {
            let request = TransportRequest(
                method: "GET", url: "\(client.baseURL)/api/v1/cluster/list-nodes", headers: caller.headers)
            guard await recorder.tryRoute(request, timeout: options.timeout)?.status == 403 else { return false }
        }
        return true
    }

    /// The account to work in: one of the suite's own if it may create accounts, otherwise the given one.
    func homeAccount(
        _ admin: Scheduler0, usesUpQuotas: Bool, tokens: Int64
    ) async throws -> (accounts: SuiteAccounts?, id: Int64) {
        let staysInAccount = target.staysInAccount || recorder.permissions.staysInAccount
        if !staysInAccount, await opensOtherAccounts(admin) {
            let own = try await recorder.ifRouted {
                let accounts = try await SuiteAccounts.found(by: admin, usesUpQuotas: usesUpQuotas, recorder)
                try await OtherRuns(recorder, timeout: options.timeout).requireNone(in: accounts.account(for: .home))
                return (accounts: accounts, id: try await accounts.account(for: .home, tokens: tokens))
            }
            if let own {
                recorder.state.withLock { $0.permissions.hasOwnAccount = true }
                await own.accounts.provideExecutions(in: own.id, recorder, timeout: options.timeout)
                return (own.accounts, own.id)
            }
        }
        if target.account == nil, staysInAccount {
            let alternative =
                target.operatorLogin == nil
                ? "" : ", or --test-cluster to let the suite create accounts of its own, which cannot be deleted"
            throw CouldNotRun("no account was given: give --account-id\(alternative)")
        }
        // Such a server probably has accounts, and most checks cannot run in its System account.
        let hidden = recorder.state.withLock { $0.routes.hidden }
        if target.account == nil, !hidden.isDisjoint(with: ["getAccount", "createAccount"]) {
            throw CouldNotRun(
                "a gateway hides /accounts, so the suite cannot create an account: "
                    + "give --account-id with another account than 1, the System account")
        }
        let account = target.account ?? 1
        try await prepareToStay(in: account, admin)
        return (nil, account)
    }

    /// Reads what the run must know before it writes in the user's account.
    private func prepareToStay(in account: Int64, _ client: Scheduler0) async throws {
        try await spareSystemAccount(client, account)
        try await OtherRuns(recorder, timeout: options.timeout).requireNone(in: account)
        guard recorder.permissions.runsJobs, !recorder.permissions.isForTesting else { return }
        // A quota that reaches 0 deactivates all of the user's jobs.
        let reader = RowReader(recorder: recorder, account: String(account), timeout: options.timeout)
        guard let left = await reader.get("/accounts/\(account)/execution-count")?.data["executionCount"]?.intValue
        else { return }
        let risk = "the run can use \(maximumExecutions) executions, and the account has only \(left)"
        recorder.state.withLock { $0.permissions.quotaRisk = left > maximumExecutions ? nil : risk }
    }

    private var maximumExecutions: Int64 {
        let runs = options.selects(RunScenario.scenario.name) ? RunJobs.maximumRuns : 0
        let webhooks = options.inbox == nil ? 0 : WebhookJobs.maximumRuns
        return (isCalibration ? 0 : (runs + webhooks) * Timeline.attempts) + Self.reportedExecutions
    }

    /// The real server lets even an admin key into no account but its own, and a gateway may hide `/accounts`.
    private func opensOtherAccounts(_ admin: Scheduler0) async -> Bool {
        guard target.operatorLogin == nil, let own = target.account else { return true }
        let elsewhere = RowReader(recorder: recorder, account: own == 1 ? "2" : "1", timeout: options.timeout)
        guard [401, 403].contains(await elsewhere.get("/projects?limit=1&offset=0")?.status) else {
            let reader = RowReader(recorder: recorder, account: String(own), timeout: options.timeout)
            guard let response = await reader.get("/accounts/\(own)"), [3, 4].contains(response.status / 100)
            else { return true }
            // The set-up reports a 404 of the router, and the API's own if the document has the route.
            let isFinding = response.isFromAPI && recorder.operations["getAccount"]?.isOmitted == false
            if response.status == 404, isFinding || response.text.hasPrefix("404 page not found") {
                return true
            }
            let note = "/accounts returns \(response.status), so the run stayed in account \(own)"
            recorder.change { $0.notes.append(note) }
            return false
        }
        recorder.change {
            $0.notes.append(
                "the key opens only account \(own), so the run stayed there; the operator's login checks more")
        }
        return false
    }

    /// Projects of the System account cannot be deleted, so none is created there.
    private func spareSystemAccount(_ client: Scheduler0, _ account: Int64) async throws {
        guard account == 1 else { return }
        // A server without accounts ignores the header. If it needs one, it has accounts and 1 is its System account.
        let request = TransportRequest(
            method: "GET", url: "\(client.baseURL)/api/v1/projects?limit=1&offset=0",
            headers: client.authentication.headers)
        if try await recorder.unrecorded(request, timeout: options.timeout).status != 200 {
            recorder.state.withLock { $0.withheld["createProject"] = SkipReason.systemProject }
        }
    }

    private func caller(_ client: Scheduler0, _ account: Int64, _ scopes: [Scope]) async throws -> Caller {
        try await .made(by: client, in: account, scopes, recorder)
    }

    /// Builds the callers for a user without admin rights, who can work only in the given account.
    private func guest(_ client: Scheduler0) async throws -> Callers {
        guard let account = target.account, let key = target.key else {
            throw CouldNotRun("an API key needs its account: give --account-id")
        }
        let home = Caller(account: account, client: client, key: key.key, secret: key.secret, credentialID: 0)
        let lacking = await lackingScopes(client)
        guard !lacking.isSuperset(of: Self.workingScopes) else {
            throw CouldNotRun("the key has none of the scopes read, write and execute in account \(account)")
        }
        try await prepareToStay(in: account, client)
        recorder.excuse(lacking, of: key.key)
        var scoped: [Scope: Caller] = [:]
        for scope in Self.workingScopes where !lacking.contains(.write) {
            scoped[scope] = try? await caller(client, account, [scope])
        }
        return Callers(
            home: home, other: nil, admin: nil, login: nil, scoped: scoped, accounts: nil,
            lacking: lacking)
    }

    /// Finds the scopes that the user's key lacks. The requests name IDs that do not exist, which works because the
    /// server checks the scope first. Read in source: server-behaviour 2.2 (order of checks).
    func lackingScopes(_ client: Scheduler0) async -> Set<Scope> {
        var lacking: Set<Scope> = []
        for scope in Self.workingScopes {
            let operation = recorder.operations.all.first {
                $0.scope == scope && $0.hasIntegerID && !$0.isCustom
            }
            guard let operation else { continue }
            let request = TransportRequest(
                method: operation.method, url: "\(client.baseURL)/api/v1\(operation.path())",
                headers: RawCaller.client(client).headers + [HeaderField("Content-Type", "application/json")],
                body: operation.takesBody ? Array("{}".utf8) : [])
            let answer = try? await recorder.unrecorded(request, timeout: options.timeout)
            // A gateway's own error response says nothing of the key.
            if answer?.status == 403, (try? JSON.parse(answer?.body ?? []))?["success"] != nil { lacking.insert(scope) }
        }
        return lacking
    }
}
