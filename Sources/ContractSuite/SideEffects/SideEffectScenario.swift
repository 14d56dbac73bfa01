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
    /// A second set, which the requests must leave alone.
    private let others: SampleRows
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
            others = try await SampleRows(test)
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
        let quota = await Counter.quotaIfCountable(test)
        let successes = try await test.client.getExecutionTotals().success
        try test.expect(await rows.send(rows.report(state: .success)), status: 200)
        // `pollLog` would keep the check that demands this row from reporting its absence.
        if test.recorder.state.withLock({ $0.hasStalledLog }) { throw test.skipped(because: SkipReason.stalledLog) }
        let isLogged = try await test.poll {
            try await test.client.listExecutions(.init(jobID: rows.localJob.id)).items.contains { $0.state == .success }
        } until: {
            $0
        }
        if !isLogged { throw test.skipped(because: "the execution log has not shown a reported run") }
        _ = try await test.counter {
            try await test.client.getExecutionTotals()
        } until: {
            $0.success > successes
        }
        _ = try await quota?.change { $0 > 0 }
        // The AI counters may still lack what an earlier scenario did in this account.
        if !test.permissions.isMock || test.hasLaggingCounter {
            try await AccountView.letAICountersSettle(of: test.home.account, test)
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
        let kinds = [rows.job, rows.executor, rows.credential, rows.project]
        for var request in kinds.map(rows.creation) + kinds.map(rows.update) + kinds.map(rows.deletion) {
            request.isOfReader = true
            try await check("\(request.operationID) without its scope changes nothing", request, isRefused: true)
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
        try await check("archiveCredential changes only its row", others.archiving, naming: [others.credential])
        guard test.hasLaggingCounter else { return }
        try? await Task.sleep(for: Counter.lag)
        try await check("no side effect shows late", Request("listJobs", "GET", "/jobs"))
    }

    /// - Returns: The names of the items that have changed although the request does not name them.
    @discardableResult
    private mutating func check(
        _ title: String, _ request: Request, isRefused: Bool = false, naming named: [RowID] = []
    ) async throws(Stop) -> [String] {
        var changes: [AccountView.Change] = []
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
            changes = try await view.changes(since: before) {
                excused.contains($0.item) || mayFollow($0, from: request, naming: named)
            } read: {
                var read = request.method == "GET" ? request : Request("listJobs", "GET", "/jobs")
                read.isOfReader = request.isOfReader
                _ = try? await rows.send(read)
            }
            // The narrower check of a refused update or deletion reads only the row that it names.
            let isWider = isRefused && request.method != "POST" && Set(changes.map(\.item)).count > 1
            if !changes.isEmpty, !isWider, isAcceptedElsewhere(title) {
                throw test.skipped(because: "the baseline accepts a side effect of this request in another check")
            }
            test.report(changes, by: response.source)
        }
        return changes.map(\.item)
    }

    /// Whether a custom field can be computed from the rows that a request has changed, like an account's count of
    /// jobs or the name of a job's executor.
    private func mayFollow(_ change: AccountView.Change, from request: Request, naming named: [RowID]) -> Bool {
        guard let (name, old, new) = change.custom else { return false }
        let isCount = request.method != "PUT" && new.differsOnlyInCounts(from: old, byAtMost: named.count)
        let related = [rows.project, rows.executor, rows.localExecutor, rows.job, rows.localJob]
        let row = named.contains(where: related.contains) ? related.first { $0.description == change.item } : nil
        let access = row.map { CustomChange.Access(test.requestSchemas(of: change.aspect, at: $0.path)) }
        let isJoined = access == .unlisted || access == .readOnly && !new.isUnset
        // A job and its executor can lose each other, but a project loses no text with either.
        let isWiped = new.isUnset && old.stringValue != nil && change.item == rows.project.description
        guard isCount || isJoined && !isWiped else { return false }
        test.noteUnchecked(name, which: "may follow from other rows")
        return true
    }

    /// A baseline from before this scenario lists such a fault under the narrower check that found it then.
    private func isAcceptedElsewhere(_ title: String) -> Bool {
        let names = [title, test.operations.names.applied(toTitle: title)].map { "\(test.scenario): \($0)" }
        guard let baseline = test.options.baseline, !names.contains(where: baseline.lists) else { return false }
        var narrower = [
            "a refused createJobs": ["batches: as many jobs as before"],
            "a refused updateAISettings": ["ai-settings: the choice as it was"],
            "testInvokeExecutor": ["test-invoke: a test invocation stores no job"],
        ]
        for row in rows.deletable {
            let refusals = ["a refused", "the data as it was"].map { "\(row.collection): \($0)" }
            narrower["a refused update\(row.kind)"] = refusals
            narrower["a refused delete\(row.kind)"] = ["\(row.collection): a refused request"]
            narrower["update\(row.kind) changes"] = ["consistency: another row to stay unchanged"]
            narrower["delete\(row.kind) changes"] = ["\(row.collection): deleting one"]
        }
        return narrower.contains { title.hasPrefix($0.key) && $0.value.contains(where: baseline.lists) }
    }
}

extension JSON {
    fileprivate func differsOnlyInCounts(from old: JSON, byAtMost limit: Int) -> Bool {
        if CallStack.isLow { return CallStack.extended { differsOnlyInCounts(from: old, byAtMost: limit) } }
        if let fields = objectValue, let former = old.objectValue {
            return (fields.keys + former.keys.filter { fields[$0] == .none }).allSatisfy {
                field($0) == old.field($0) || field($0).differsOnlyInCounts(from: old.field($0), byAtMost: limit)
            }
        }
        let difference = abs((doubleValue ?? 0) - (old.doubleValue ?? 0))
        return difference > 0 && difference <= Double(limit)
    }
}
