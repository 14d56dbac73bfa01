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

        fileprivate func comparison(_ test: TestContext) -> Comparison {
            switch self {
            case .list(let collection): Comparison("/\(collection)", test)[collection].element
            case .log: Comparison("/executions", test)["executions"].element
            case .counters(let path), .whole(let path): Comparison(path, test)
            }
        }
    }

    struct Change: Sendable {
        /// The name of the item, such as `job 7`.
        let item: String
        /// A field's name, `new` or `gone`.
        let aspect: String
        let description: String
        /// For a custom field, its ``Comparison/name`` and its values.
        var custom: (name: String, old: JSON, new: JSON)?
    }

    /// For each part that could be read, its items by name, such as `job 7`.
    private var items: [Part: [String: JSON]] = [:]
    private let account: Int64
    private let test: TestContext

    static func aiCounters(of account: Int64) -> [Part] {
        [.counters("/accounts/\(account)/ai/usage"), .counters("/accounts/\(account)/tokens")]
    }

    static func letAICountersSettle(of account: Int64, _ test: TestContext) async throws {
        try await Counter.settle { await AccountView(aiCounters(of: account), of: account, test) }
    }

    init(_ parts: [Part], of account: Int64, _ test: TestContext) async {
        let reader = RowReader(recorder: test.recorder, account: String(account), timeout: test.options.timeout)
        self.account = account
        self.test = test
        for part in parts { items[part] = await Self.read(part, reader) }
    }

    var isEmpty: Bool { items.isEmpty }

    private static func read(_ part: Part, _ reader: RowReader) async -> [String: JSON]? {
        func named(_ rows: [JSON], _ name: (Int64) -> String) -> [String: JSON] {
            Dictionary(rows.map { (name(CreatedRows.id(of: $0) ?? 0), $0) }) { first, _ in first }
        }
        switch part {
        case .list(let collection):
            guard let rows = await reader.list(collection) else { return nil }
            return named(rows) { RowID(collection: collection, id: $0).description }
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
            return [name(of: path): numbers(in: response.data)]
        case .whole(let path):
            guard let response = await reader.get(path), [200, 404].contains(response.status) else { return nil }
            return response.status == 200 ? [name(of: path): response.data] : [:]
        }
    }

    /// The name has no ID, so that a baseline knows it in the next run.
    private static func name(of path: String) -> String {
        path.hasPrefix("/async-tasks/")
            ? "the task" : String(path.replacing(/\/accounts\/[0-9]+/, with: "/account").dropFirst())
    }

    /// `scheduled` counts the planned runs, which a cluster can log minutes late.
    private static func numbers(in value: JSON) -> JSON {
        func numbers(_ object: JSONObject) -> JSON {
            .object(JSONObject(object.filter { $0.value.doubleValue != nil }))
        }
        let fields = (value.objectValue ?? [:]).map { ($0.key, $0.value.objectValue.map(numbers) ?? $0.value) }
        return .object(
            JSONObject(fields.filter { ($1.doubleValue != nil || $1.objectValue != nil) && $0 != "scheduled" }))
    }

    /// Returns the changes that are not allowed, without those of custom values that change by themselves.
    ///
    /// - Parameter read: Sends a read of the kind that may have left a trace, such as a key's last use.
    func changes(
        since earlier: AccountView, except isAllowed: (Change) -> Bool = { _ in false }, read: () async -> Void = {}
    ) async throws -> [Change] {
        let changed = differences(from: earlier).filter { !isAllowed($0) }
        if changed.isEmpty { return [] }
        try await test.watchCustomValues(from: earlier.customValues(changed), to: customValues(changed)) {
            await read()
            var view = await AccountView(Array(items.keys), of: account, test)
            view.items.merge(items) { new, _ in new }
            return view.customValues(changed)
        }
        return differences(from: earlier).filter { !isAllowed($0) }
    }

    private func customValues(_ changes: [Change]) -> CustomValues {
        let names = Set(changes.filter { !["new", "gone"].contains($0.aspect) }.map(\.item))
        return CustomValues(
            items.flatMap { part, items in
                items.filter { names.contains($0.key) }.values.map(part.comparison(test).customValues)
            })
    }

    private func differences(from earlier: AccountView) -> [Change] {
        var changes: [Change] = []
        for (part, after) in items {
            guard let before = earlier.items[part], before != after else { continue }
            let comparison = part.comparison(test)
            for name in before.keys where after[name] == .none {
                changes.append(Change(item: name, aspect: "gone", description: "\(name) is gone"))
            }
            for (name, item) in after {
                if let old = before[name] {
                    changes += Self.changedFields(of: name, in: part, from: old, to: item, by: comparison)
                } else if !Self.isFirstPlan(item, among: before.values) {
                    changes.append(Change(item: name, aspect: "new", description: "\(name) is new"))
                }
            }
        }
        return changes.sorted { $0.description < $1.description }
    }

    /// Such a row is a late effect of the job's creation.
    private static func isFirstPlan(_ row: JSON, among earlier: some Sequence<JSON>) -> Bool {
        func isPlan(_ row: JSON) -> Bool { row["jobId"] != .none && row.field("state").isUnset }
        return isPlan(row) && !earlier.contains { isPlan($0) && $0["jobId"] == row["jobId"] }
    }

    private static func changedFields(
        of item: String, in part: Part, from old: JSON, to new: JSON, by comparison: Comparison
    ) -> [Change] {
        comparison.changedFields(from: old, to: new).flatMap { name in
            let (before, after, field) = (old[name]?.objectValue, new[name]?.objectValue, comparison[name])
            guard case .counters = part, before ?? after != nil else {
                return [Change(item, name, from: old[name], to: new[name], by: field)]
            }
            return field.changedFields(from: .object(before ?? [:]), to: .object(after ?? [:])).map {
                Change(item, "\(name).\($0)", from: before?[$0], to: after?[$0], by: field[$0])
            }
        }
    }
}

extension AccountView.Change {
    /// Only numbers are quoted, because a string may be a secret.
    fileprivate init(_ item: String, _ field: String, from old: JSON?, to new: JSON?, by comparison: Comparison) {
        let (old, new) = (old ?? .null, new ?? .null)
        let numbers = [old, new].map { $0.isUnset ? 0 : $0 }.filter { $0.doubleValue != nil }.map(\.text)
        let change = numbers.count == 2 ? "went from \(numbers[0]) to \(numbers[1])" : "changed"
        self.init(
            item: item, aspect: field, description: "\(field) of \(item) \(change)",
            custom: comparison.isCustom ? (comparison.name, old, new) : nil)
    }
}
