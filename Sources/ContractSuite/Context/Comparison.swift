import CivilTime
import OpenAPIContract
import WireJSON

/// Decides whether two values of a response mean the same. Whether each is valid is the subject of its schema.
///
/// These make no difference: fields that the built-in document does not declare, the order of members, how an unset
/// field or an instant is written, and the order of a list for which the document promises none.
struct Comparison: Sendable {
    /// Nil for a free-form value, all of whose fields count.
    private var outline: SchemaOutline?
    private var name = ""

    /// The lists whose order the document promises.
    private static let ordered: Set = [
        "credentials", "projects", "executors", "jobs", "executions", "requests", "points", "active_models", "tags",
    ]
    /// The strings that hold JSON which the server has written.
    private static let embedded: Set = ["input", "output"]
    private static let unset: [JSON] = [.null, "", 0, false, [], [:]]

    init() {}

    /// Compares the `data` of successful responses to a request. `path` is what follows `/api/v1`.
    init(_ path: String, method: String = "GET", _ test: TestContext) {
        let match = test.recorder.builtInDocument.match(method: method, path: "/api/v1" + path.prefix { $0 != "?" })
        guard case .operation(let operation, _) = match else { return }
        outline = operation.response(for: 200)?.content.first?.schema.flatMap { SchemaOutline($0).fields["data"] }
    }

    private init(outline: SchemaOutline?, name: String) { (self.outline, self.name) = (outline, name) }

    /// Whether the built-in document describes the value.
    var isDeclared: Bool { outline != nil }

    subscript(field: String) -> Comparison { Comparison(outline: outline?.fields[field], name: field) }

    var element: Comparison { Comparison(outline: outline?.element, name: "") }

    func agree(_ first: JSON?, _ second: JSON?) -> Bool { first == second || meaning(of: first) == meaning(of: second) }

    /// The fields in which two objects differ, or `data` for other values.
    func changedFields(from old: JSON, to new: JSON) -> [String] {
        guard let old = old.objectValue, let new = new.objectValue else { return agree(old, new) ? [] : ["data"] }
        let names = old.keys + new.keys.filter { old[$0] == .none }
        return names.filter { declares($0) && !self[$0].agree(old[$0], new[$0]) }
    }

    /// Like `changedFields`, but for a page that has kept its rows, it names their fields.
    func changes(from old: JSON, to new: JSON) -> [String] {
        changedFields(from: old, to: new).flatMap { name in
            let (before, after) = (old[name]?.arrayValue ?? [], new[name]?.arrayValue ?? [])
            guard before.first?["id"] != .none, before.map({ $0["id"] }) == after.map({ $0["id"] }) else {
                return [name]
            }
            return Set(zip(before, after).flatMap(self[name].element.changedFields)).sorted()
        }
    }

    /// One form for all values that mean the same.
    func meaning(of value: JSON?) -> JSON {
        if CallStack.isLow { return CallStack.extended { meaning(of: value) } }
        guard let value, !Self.unset.contains(value), !value.isYearOne else { return .null }
        switch value {
        case .object(let object):
            let fields = object.keys.filter(declares).sorted().map { ($0, self[$0].meaning(of: object[$0])) }
            return .object(JSONObject(fields.filter { !$1.isNull }))
        case .array(let elements):
            let rows = elements.map(element.meaning)
            // The rows of a page that have the same date can come in any order.
            let order = Self.ordered.contains(name) ? rows.map { $0["dateCreated"] ?? $0["date_created"] ?? $0 } : []
            return .array(order + rows.map { ($0.text, $0) }.sorted { $0.0 < $1.0 }.map(\.1))
        case .string(let text):
            if Self.embedded.contains(name), let json = try? JSON.parse(text) { return Comparison().meaning(of: json) }
            return .string(value.instant?.rfc3339() ?? text)
        default: return value
        }
    }

    private func declares(_ field: String) -> Bool { outline?.fields.isEmpty != false || outline?.fields[field] != nil }
}
