import ContractReport
import Scheduler0API
import Scheduler0Client
import Synchronization
import WireJSON

/// Checks that a request changes only what it names, by reading a whole account before and after it.
/// Observed: observed 11.
struct SideEffectScenario: Sendable {
    private typealias Request = SampleRows.Request

    static let scenario = Scenario("side-effects", "a request changes only what it names") { test async throws(Stop) in
        guard
            var checks = try await test.check(
                "an account can be filled and read", nil, { try await SideEffectScenario(test) })
        else { return }
        try await checks.checkReads()
        try await checks.checkRefusals()
        try await checks.checkChanges()
    }

    private let rows: SampleRows
    private let parts: [AccountView.Part]
    private var view: AccountView
    /// The items that reading the account has changed. No later request is blamed for them.
    private var unsteady: [String] = []
    private var test: TestContext { rows.test }

    private init(_ home: TestContext) async throws {
        guard let admin = home.callers.admin, let accounts = home.callers.accounts else {
            throw home.skipped(because: SkipReason.noOwnAccount)
        }
        if home.isCached { throw home.skipped(because: SkipReason.cached) }
        var test = home
        do {
            // No other scenario runs or reports jobs in this account, so none has late effects here.
            test.callers.home = try await test.caller(in: accounts.account(for: .schedules, tokens: 50), by: admin)
            await accounts.provideExecutions(in: test.home.account, test.recorder, timeout: test.options.timeout)
            rows = try await SampleRows(test)
            // The second set has the rows that no request names.
            let others = try await SampleRows(test)
            try await Self.reportRun(of: rows)
            let account = test.home.account
            parts =
                ["projects", "jobs", "executors", "credentials"].map(AccountView.Part.list)
                + [.log(jobs: [rows.job, rows.localJob, others.job, others.localJob].map(\.id))]
                + ["/executions/totals", "/accounts/\(account)/execution-count"].map(AccountView.Part.counters)
                + AccountView.aiCounters(of: account)
                + ["/accounts/\(account)", "/ai/settings", "/async-tasks/\(rows.task)"].map(AccountView.Part.whole)
        } catch { throw test.skippedForSetUp(error) }
        view = await AccountView(parts, of: test.home.account, test)
    }

    /// Gives the log and the counters something to lose, and waits until they show it.
    private static func reportRun(of rows: SampleRows) async throws {
        let test = rows.test
        let quota = await Quota.ifCountable(test)
        let before = try await test.client.getExecutionTotals().success
        try test.expect(await rows.send(rows.report(state: .success)), status: 200)
        // `pollLog` would keep the check that demands this row from reporting its absence.
        if test.recorder.state.withLock({ $0.hasStalledLog }) { throw test.skipped(because: SkipReason.stalledLog) }
        let isLogged = try await test.poll {
            try await test.client.listExecutions(.init(jobID: rows.localJob.id)).items.contains { $0.state == .success }
        } until: {
            $0
        }
        if !isLogged { throw test.skipped(because: "the execution log has not shown a reported run") }
        _ = try await quota?.spent(atLeast: 1)
        _ = try await test.poll(deadline: test.shortDeadline) {
            try await test.client.getExecutionTotals().success
        } until: {
            $0 > before
        }
    }

    private mutating func checkReads() async throws(Stop) {
        unsteady = try await check(
            "reading the lists, the log, the counters and a task changes nothing", Request("listJobs", "GET", "/jobs"))
        let pull = Request("pullLocalExecutorJobs", "GET", "/local-executors/\(rows.localExecutor.id)/jobs")
        for request in rows.deletable.map({ Request("get\($0.kind)", "GET", $0.path) }) + [pull, rows.invocation] {
            try await check("\(request.operationID) changes nothing", request)
        }
    }

    private mutating func checkRefusals() async throws(Stop) {
        let model: JSON = ["provider": "openai", "model": "gpt-2"]
        let refusals = [
            rows.creation(like: rows.project).with(["description": ""]),
            rows.creation(like: rows.executor).with(["webhookUrl": ""]),
            rows.creation(like: rows.credential).with(["scopes": ["delete"]]),
            rows.creation(like: rows.job).with(["spec": "often"]),
            rows.update(of: rows.project).with(["description": ""]),
            rows.update(of: rows.executor).with(["type": "pigeon"]),
            rows.update(of: rows.credential).with(["apiKey": "another", "archived": true]),
            rows.update(of: rows.job).with(["spec": "often"]),
            Request(
                "updateAISettings", "PUT", "/ai/settings", ["active_models": [model], "openai_api_key": "invented"]),
        ]
        for request in refusals + rows.deletable.map({ rows.deletion(of: $0).with(["deletedBy": ""]) }) {
            try await check("a refused \(request.operationID) changes nothing", request, isRefused: true)
        }
    }

    private mutating func checkChanges() async throws(Stop) {
        for row in [rows.project, rows.executor, rows.credential, rows.job] {
            try await check("update\(row.kind) changes only its row", rows.update(of: row), naming: [row])
        }
        try await check(
            "updateJob changes only its row after a run", rows.update(of: rows.localJob), naming: [rows.localJob])
        for row in rows.deletable where row != rows.project {
            try await check("delete\(row.kind) changes only its row", rows.deletion(of: row), naming: [row])
        }
        try await check(
            "deleteProject changes only its row and its jobs", rows.deletion(of: rows.project),
            naming: [rows.project, rows.job, rows.localJob])
    }

    /// - Returns: The names of the items that have changed although the request does not name them.
    @discardableResult
    private mutating func check(
        _ title: String, _ request: Request, isRefused: Bool = false, naming named: [RowID] = []
    ) async throws(Stop) -> [String] {
        var changes: [String: String] = [:]
        try await test.check(title, request.operationID) {
            // A request without a response is a finding already, and may still have had its effect.
            let response = try? await rows.send(request)
            let before = view
            view = await AccountView(parts, of: test.home.account, test)
            guard let response, isRefused ? response.status >= 400 : response.status < 300 else {
                throw test.skipped(because: isRefused ? SkipReason.notRefused : SkipReason.notAccepted)
            }
            if before.isEmpty || view.isEmpty { throw test.skipped(because: SkipReason.unreadableAccount) }
            let excused = named.map(\.description) + unsteady
            changes = view.changes(since: before).filter { !excused.contains($0.key) }
            try test.expectNoChanges(changes, by: response.source)
        }
        return Array(changes.keys)
    }
}
