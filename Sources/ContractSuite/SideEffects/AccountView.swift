import ContractReport
import Scheduler0Client
import WireJSON

/// What can be read of one of the suite's own accounts at one moment. Other checks validate these responses.
struct AccountView: Sendable {
    enum Part: Hashable, Sendable {
        case list(String)
        /// The execution log's rows of these jobs.
        case log(jobs: [Int64])
        /// The numbers in a response. Its dates can follow the clock.
        case counters(String)
        case whole(String)
    }

    /// For each part that could be read, its items by name, such as `job 7`.
    private var items: [Part: [String: JSON]] = [:]

    static func aiCounters(of account: Int64) -> [Part] {
        [.counters("/accounts/\(account)/ai/usage"), .counters("/accounts/\(account)/tokens")]
    }

    init(_ parts: [Part], of account: Int64, _ test: TestContext) async {
        let reader = RowReader(recorder: test.recorder, account: String(account), timeout: test.options.timeout)
        for part in parts { items[part] = await Self.read(part, reader) }
    }

    var isEmpty: Bool { items.isEmpty }

    private static func read(_ part: Part, _ reader: RowReader) async -> [String: JSON]? {
        func named(_ rows: [JSON], _ name: (Int64) -> String) -> [String: JSON] {
            Dictionary(rows.map { (name(CreatedRows.id(of: $0) ?? 0), $0) }) { first, _ in first }
        }
        switch part {
        case .list(let collection):
            return await reader.list(collection).map { named($0) { RowID(collection: collection, id: $0).description } }
        case .log(let jobs):
            guard let response = await reader.get("/executions?limit=30&offset=0"), response.status == 200 else {
                return nil
            }
            let rows = (response.data["executions"]?.arrayValue ?? []).filter {
                jobs.contains($0["jobId"]?.intValue ?? 0)
            }
            return named(rows) { "log row \($0)" }
        case .counters(let path):
            guard let response = await reader.get(path), response.status == 200 else { return nil }
            return ["GET \(path)": numbers(in: response.data)]
        case .whole(let path):
            guard let response = await reader.get(path), [200, 404].contains(response.status) else { return nil }
            return response.status == 200 ? ["GET \(path)": response.data] : [:]
        }
    }

    /// `scheduled` counts the planned runs, which a cluster can log minutes late.
    private static func numbers(in value: JSON) -> JSON {
        let fields = (value.objectValue ?? [:]).flatMap { name, field in
            field.objectValue?.map { ("\(name).\($0.key)", $0.value) } ?? [(name, field)]
        }
        return .object(JSONObject(fields.filter { $1.doubleValue != nil && $0 != "scheduled" }))
    }

    /// Describes each item that differs from an earlier view. The keys are the items' names.
    func changes(since earlier: AccountView) -> [String: String] {
        var changes: [String: String] = [:]
        for (part, after) in items {
            guard let before = earlier.items[part] else { continue }
            for name in before.keys where after[name] == .none { changes[name] = "\(name) is gone" }
            for (name, item) in after {
                if let old = before[name] {
                    changes[name] = Self.changedFields(from: old, to: item).map { "\(name) has \($0)" }
                } else if !Self.isFirstPlan(item, among: before.values) {
                    changes[name] = "\(name) is new"
                }
            }
        }
        return changes
    }

    /// Such a row is a late effect of the job's creation.
    private static func isFirstPlan(_ row: JSON, among earlier: some Sequence<JSON>) -> Bool {
        row["state"] == 0 && !earlier.contains { $0["state"] == 0 && $0["jobId"] == row["jobId"] }
    }

    /// Only numbers are quoted, because a string may be a secret.
    private static func changedFields(from old: JSON, to new: JSON) -> String? {
        let names = Set((old.objectValue?.keys ?? []) + (new.objectValue?.keys ?? []))
        let changed = names.sorted().filter { !TestContext.agree(old[$0], new[$0]) }.map { name in
            guard let before = old[name], let after = new[name], before.doubleValue != nil, after.doubleValue != nil
            else { return "another \(name)" }
            return "\(name) \(after.text) instead of \(before.text)"
        }
        return changed.isEmpty ? nil : changed.joined(separator: ", ")
    }
}

extension TestContext {
    /// - Parameter request: The exchange that is to blame.
    func expectNoChanges(_ changes: [String: String], by request: Recorder.Recorded?) throws(Mismatch) {
        guard !changes.isEmpty else { return }
        throw Mismatch(
            expected: "no change that the request does not name",
            found: "that " + changes.values.sorted().joined(separator: "; "), source: request)
    }

    /// Runs the check of a prompt that must be refused, and then checks that it has cost nothing. The second check sends
    /// no prompt of its own, since that could reach a model. Observed: observed 11 (E7).
    func checkRefusedPrompt(
        _ title: String, _ operationID: String, in account: Int64, _ body: () async throws -> Void
    ) async throws(Stop) {
        let counters = AccountView.aiCounters(of: account)
        let before = await AccountView(counters, of: account, self)
        try await check(title, operationID, body)
        let request = recorder.last
        try await check("no quota or token is used when \(title)", operationID) {
            guard request?.exchange.status ?? 0 >= 400 else { throw skipped(because: SkipReason.notRefused) }
            let after = await AccountView(counters, of: account, self)
            if before.isEmpty || after.isEmpty { throw skipped(because: SkipReason.unreadableAccount) }
            try expectNoChanges(after.changes(since: before), by: request)
        }
    }
}
