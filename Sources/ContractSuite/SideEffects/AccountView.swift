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

    struct Change: Sendable {
        /// The name of the item, such as `job 7`.
        let item: String
        /// A field's name, `new` or `gone`.
        let aspect: String
        let description: String
    }

    /// For each part that could be read, its items by name, such as `job 7`. Each is its ``Comparison/meaning(of:)``.
    private var items: [Part: [String: JSON]] = [:]

    static func aiCounters(of account: Int64) -> [Part] {
        [.counters("/accounts/\(account)/ai/usage"), .counters("/accounts/\(account)/tokens")]
    }

    init(_ parts: [Part], of account: Int64, _ test: TestContext) async {
        let reader = RowReader(recorder: test.recorder, account: String(account), timeout: test.options.timeout)
        for part in parts { items[part] = await Self.read(part, reader, test) }
    }

    var isEmpty: Bool { items.isEmpty }

    private static func read(_ part: Part, _ reader: RowReader, _ test: TestContext) async -> [String: JSON]? {
        func named(_ rows: [JSON], of collection: String, _ name: (Int64) -> String) -> [String: JSON] {
            let comparison = Comparison("/\(collection)", test)[collection].element
            return Dictionary(rows.map { (name(CreatedRows.id(of: $0) ?? 0), comparison.meaning(of: $0)) }) {
                first, _ in first
            }
        }
        switch part {
        case .list(let collection):
            guard let rows = await reader.list(collection) else { return nil }
            return named(rows, of: collection) { RowID(collection: collection, id: $0).description }
        case .log(let jobs):
            guard let response = await reader.get("/executions?limit=30&offset=0"), response.status == 200 else {
                return nil
            }
            let rows = (response.data["executions"]?.arrayValue ?? []).filter {
                jobs.contains($0["jobId"]?.intValue ?? 0)
            }
            return named(rows, of: "executions") { "log row \($0)" }
        case .counters(let path):
            guard let response = await reader.get(path), response.status == 200 else { return nil }
            return [name(of: path): numbers(in: Comparison(path, test).meaning(of: response.data))]
        case .whole(let path):
            guard let response = await reader.get(path), [200, 404].contains(response.status) else { return nil }
            return response.status == 200 ? [name(of: path): Comparison(path, test).meaning(of: response.data)] : [:]
        }
    }

    /// The name has no ID, so that a baseline knows it in the next run.
    private static func name(of path: String) -> String {
        path.hasPrefix("/async-tasks/")
            ? "the task" : String(path.replacing(/\/accounts\/[0-9]+/, with: "/account").dropFirst())
    }

    /// `scheduled` counts the planned runs, which a cluster can log minutes late.
    private static func numbers(in value: JSON) -> JSON {
        let fields = (value.objectValue ?? [:]).flatMap { name, field in
            field.objectValue?.map { ("\(name).\($0.key)", $0.value) } ?? [(name, field)]
        }
        return .object(JSONObject(fields.filter { $1.doubleValue != nil && $0 != "scheduled" }))
    }

    func changes(since earlier: AccountView) -> [Change] {
        var changes: [Change] = []
        for (part, after) in items {
            guard let before = earlier.items[part] else { continue }
            for name in before.keys where after[name] == .none {
                changes.append(Change(item: name, aspect: "gone", description: "\(name) is gone"))
            }
            for (name, item) in after {
                if let old = before[name] {
                    changes += Self.changedFields(of: name, from: old, to: item)
                } else if !Self.isFirstPlan(item, among: before.values) {
                    changes.append(Change(item: name, aspect: "new", description: "\(name) is new"))
                }
            }
        }
        return changes.sorted { $0.description < $1.description }
    }

    /// Such a row is a late effect of the job's creation.
    private static func isFirstPlan(_ row: JSON, among earlier: some Sequence<JSON>) -> Bool {
        func isPlan(_ row: JSON) -> Bool { row["jobId"] != .none && row["state"] ?? 0 == 0 }
        return isPlan(row) && !earlier.contains { isPlan($0) && $0["jobId"] == row["jobId"] }
    }

    /// Only numbers are quoted, because a string may be a secret.
    private static func changedFields(of item: String, from old: JSON, to new: JSON) -> [Change] {
        Comparison().changedFields(from: old, to: new).map { name in
            let numbers = [old[name] ?? 0, new[name] ?? 0].filter { $0.doubleValue != nil }.map(\.text)
            let change = numbers.count == 2 ? "went from \(numbers[0]) to \(numbers[1])" : "changed"
            return Change(item: item, aspect: name, description: "\(name) of \(item) \(change)")
        }
    }
}
