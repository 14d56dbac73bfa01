import ContractReport
import OpenAPIContract
import Synchronization
import WireJSON

/// An update with its row before and after, which decides about the custom fields that have changed with it.
struct SuccessfulUpdate: Sendable {
    let test: TestContext
    let path: String
    let body: JSONObject
    let before: JSON
    let after: JSON

    private var comparison: Comparison { Comparison(path, test) }

    /// Returns the custom fields that the update was allowed to change, and lists them as not checked.
    func excusedFields(mayBeDerived: Bool) async throws -> [String] {
        var excused: [String] = []
        for field in comparison.changedFields(from: before, to: after) where body[field] == .none {
            if try await excuses(field, mayBeDerived: mayBeDerived) { excused.append(field) }
        }
        return excused
    }

    func excuses(_ field: String, mayBeDerived: Bool) async throws -> Bool {
        guard comparison[field].isCustom else { return false }
        let schemas = test.requestSchemas(of: field, at: path)
        let changes = CustomChange.all(
            at: [field], from: before.field(field), to: after.field(field), by: comparison[field], schemas: schemas,
            access: .init(schemas))
        for change in changes {
            switch change.verdict(mayBeDerived: mayBeDerived) {
            case .allowed: continue
            case .mustGrowAgain: if try await !growsAgain(change) { return false }
            case .mustReturn: if try await !returns(change) { return false }
            case .lost: return false
            }
        }
        changes.forEach(list)
        return !changes.isEmpty
    }

    private func growsAgain(_ change: CustomChange) async throws -> Bool {
        let name = comparison(of: change).name
        if test.recorder.state.withLock({ $0.growsAtUpdates.contains(name) }) { return true }
        // A date may have whole seconds.
        try await Task.sleep(for: .seconds(1))
        // An ORM writes nothing unless a value changes, and some servers do not store the author.
        for var update in [body, undoing] {
            if update["modifiedBy"] != .none { update["modifiedBy"] = .string(test.unique()) }
            guard let row = try await row(after: update), change.value(in: row).exceeds(change.new) else { continue }
            test.recorder.state.withLock { _ = $0.growsAtUpdates.insert(name) }
            return true
        }
        return false
    }

    private func returns(_ change: CustomChange) async throws -> Bool {
        // A flag that every update flips would come back only the first time.
        for _ in 1...2 {
            guard let row = try await row(after: undoing),
                comparison(of: change).agree(change.value(in: row), change.old)
            else { return false }
        }
        return true
    }

    /// Restores the fields that the update has named, and the built-in ones that it has cleared.
    var undoing: JSONObject {
        var undo = body
        for (field, value) in body {
            // An update cannot unset a value, other than a flag.
            undo[field] = !before.field(field).isUnset ? before[field] : value == true ? false : value
        }
        for field in comparison.changedFields(from: before, to: after)
        where after.field(field).isUnset && !comparison[field].isCustom && test.isSettable(field, at: path) {
            undo[field] = before[field]
        }
        return undo
    }

    /// Returns nil if the server refuses the update.
    private func row(after update: JSONObject) async throws -> JSON? {
        let response = try await test.raw("PUT", path, .object(update))
        test.recorder.ignoreReturnedRow()
        return response.status == 200 ? try test.expect(await test.raw("GET", path), status: 200).data : .none
    }

    private func comparison(of change: CustomChange) -> Comparison { change.fields.reduce(comparison) { $0[$1] } }

    /// A field has one line in the report, with the values of its first change.
    private func list(_ change: CustomChange) {
        let name = comparison(of: change).name
        let mask = ExchangeMask(
            url: "", headers: [], bodies: [JSON.object(body), before, after].map { $0.serialized() })
        let values = [change.old, change.new].map { value in
            let text = change.fields.reduce(mask.masked(value.text)) { SecretMask.masked($0, of: $1) }
            return PlainText.short(text, 100)
        }
        let first = test.recorder.state.withLock { state in
            let first = state.firstChanges[name] ?? values.joined(separator: " to ")
            state.firstChanges[name] = first
            return first
        }
        test.noteUnchecked(name, which: "the server sets at an update, first from \(first)")
    }
}
