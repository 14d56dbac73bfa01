import CivilTime
import OpenAPIContract
import Synchronization
import WireJSON

/// Decides whether two values of a response mean the same. Whether each is valid is the subject of its schema.
///
/// These make no difference: fields that no document declares, the order of members, how an unset field or an instant
/// is written, the order of a list for which the document promises none, and custom values that change by themselves.
struct Comparison: Sendable {
    /// Nil for a free-form value, all of whose fields count.
    private var outline: SchemaOutline?
    private var usersOutline: SchemaOutline?
    /// The resource and the fields that lead to the value. A row has the same ones in its list.
    private var names: [String] = []
    private var recorder: Recorder?
    /// Whether only the user's document describes the value.
    private(set) var isCustom = false
    /// The names of further custom values that make no difference.
    var ignoredNames: Set<String> = []

    /// The lists whose order the document promises.
    private static let ordered: Set = [
        "credentials", "projects", "executors", "jobs", "executions", "requests", "points", "active_models", "tags",
    ]
    /// The strings that hold JSON which the server has written.
    private static let embedded: Set = ["input", "output"]

    init() {}

    /// Compares the `data` of successful responses to a request. `path` is what follows `/api/v1`.
    init(_ path: String, method: String = "GET", _ test: TestContext) {
        recorder = test.recorder
        guard let operation = test.operations.operation(method, path) else { return }
        outline = operation.builtIn?.dataOutline
        usersOutline = operation.contract.dataOutline
        isCustom = operation.isCustom
        names = isCustom ? [operation.name] : operation.literalSegments
    }

    /// Names the value in the report, as in `credentials.lastUse`.
    var name: String { names.joined(separator: ".") }

    /// Whether the value's keys are data, because the user's document names none.
    var isMap: Bool { isCustom && usersOutline?.fields.isEmpty != false }

    subscript(field: String) -> Comparison {
        var child = self
        child.outline = outline?.fields[field]
        child.usersOutline = usersOutline?.fields[field]
        if names != [field] { child.names.append(field) }
        child.isCustom = isCustom || outline?.fields.isEmpty == false && child.outline == nil
        return child
    }

    var element: Comparison {
        var child = self
        child.outline = outline?.element
        child.usersOutline = usersOutline?.element
        return child
    }

    func agree(_ first: JSON?, _ second: JSON?) -> Bool { first == second || meaning(of: first) == meaning(of: second) }

    /// The fields in which two objects differ, or `data` for other values.
    func changedFields(from old: JSON, to new: JSON) -> [String] {
        if old == new || changesByItself { return [] }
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
        guard let value, !value.isUnset, !changesByItself else { return .null }
        switch value {
        case .object(let object):
            let fields = object.keys.filter(declares).sorted().map { ($0, self[$0].meaning(of: object[$0])) }
            return .object(JSONObject(fields.filter { !$1.isNull }))
        case .array(let elements):
            let rows = elements.map(element.meaning)
            return .array(order(of: rows) + rows.map { ($0.text, $0) }.sorted { $0.0 < $1.0 }.map(\.1))
        case .string(let text):
            if Self.embedded.contains(names.last ?? ""), let json = try? JSON.parse(text) { return meaning(of: json) }
            return .string(value.instant?.rfc3339() ?? text)
        default: return value
        }
    }

    /// The part of a list's order that the document promises.
    private func order(of rows: [JSON]) -> [JSON] {
        guard !isCustom, let field = names.last else { return [] }
        if name == "ai.suggestions.time.suggestions" { return rows }
        if field == "output" { return rows.compactMap { $0["id"] } }
        // The rows of a page that have the same date can come in any order.
        return Self.ordered.contains(field) ? rows.map { $0["dateCreated"] ?? $0["date_created"] ?? $0 } : []
    }

    func customValues(in value: JSON) -> CustomValues {
        if CallStack.isLow { return CallStack.extended { customValues(in: value) } }
        if let elements = value.arrayValue { return CustomValues(list: name, elements.map(element.customValues)) }
        guard let object = value.objectValue else {
            return isCustom && !value.isUnset ? CustomValues(name, [meaning(of: value).text]) : CustomValues([])
        }
        let fields = object.filter { declares($0.key) }.map { self[$0.key].customValues(in: $0.value) }
        return CustomValues(fields + (isMap ? [CustomValues(name, object.keys)] : []))
    }

    private var changesByItself: Bool {
        isCustom && (ignoredNames.contains(name) || recorder?.state.withLock { $0.changesByItself[name] } == true)
    }

    private func declares(_ field: String) -> Bool {
        isCustom || outline?.fields.isEmpty != false || (outline?.fields[field] ?? usersOutline?.fields[field]) != nil
    }
}

extension JSON {
    /// An unset field can be null, its type's empty value, or a date in year 1.
    var isUnset: Bool { Self.emptyValues.contains(self) || isYearOne }

    private static let emptyValues: [JSON] = [.null, "", 0, false, [], [:]]
}

extension Operation {
    var dataOutline: SchemaOutline? {
        response(for: 200)?.content.first?.schema.flatMap { SchemaOutline($0).fields["data"] }
    }
}
