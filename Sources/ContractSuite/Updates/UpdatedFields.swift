import CivilTime
import ContractReport
import OpenAPIContract
import Synchronization
import WireJSON

/// Sets each field that the OpenAPI document gives an update, and reads it back.
struct UpdatedFields {
    /// How one field is updated.
    struct Change {
        let value: JSON
        /// Other fields that must change with it.
        var companions: JSONObject = [:]
        /// A secret is never read back, or only as a mask.
        var isSecret = false
        /// Whether the document also lets a server keep the old value.
        var isOptional = false
    }

    let test: TestContext
    let operationID: String
    /// The fields that every update sends with their stored values, because some servers need them.
    var repeated: [String] = []
    /// Returns the path of a row in which the field can be set.
    let row: (_ field: String) async throws -> String
    /// Returns a valid new value for a field of the stored row, or nil to leave the choice to the field's schema.
    let change: (_ field: String, _ stored: JSON) async throws -> Change?

    /// The fields in which a server records any update.
    private static let traces = ["modifiedBy", "dateModified", "archivedBy", "date_modified", "date_created"]

    /// A guess at one of these would name someone else's row, or delete this one. Observed: observed 11 (E1, E3).
    private static let unguessable = ["id", "accountId", "account_id", "deletedBy"] + RowID.references.map(\.0)

    func check() async throws(Stop) {
        guard let operation = test.operations[operationID], let schema = operation.contract.bodySchema else { return }
        let needsAuthor = [schema, operation.builtIn?.bodySchema].compactMap(\.self).contains {
            SchemaOutline($0, depth: 2).fields["modifiedBy"] != nil
        }
        let fields = SchemaOutline(schema, depth: 2).fields
        let builtInFields = operation.builtIn?.bodySchema.map { SchemaOutline($0, depth: 2).fields } ?? [:]
        // AI settings take each field in camelCase too, which has a check of its own.
        let aliases = fields.keys.filter { $0.contains("_") }.map { $0.replacing("_", with: "") }
        for field in fields.filter({ !$0.value.isReadOnly }).keys.sorted() where !aliases.contains(field.lowercased()) {
            let result = try await test.check("\(operationID) stores \(field)", operationID) {
                try await update(field, schema, needsAuthor: needsAuthor)
            }
            guard let (update, changed, source) = result else { continue }
            try await test.check("\(operationID) of \(field) keeps the other fields", operationID) {
                let excused = try await update.excusedFields(mayBeDerived: field != "modifiedBy")
                try await test.compare(
                    update.after, update.before, at: update.path, "the other fields to stay", source,
                    except: changed + Self.traces + excused)
            }
            // The AI settings are no row, and their first update here is their second.
            guard operation.hasIntegerID, builtInFields[field] != nil else { continue }
            try await LaterUpdates(first: update, operationID: operationID, field: field).check()
        }
    }

    private func update(_ field: String, _ schema: Schema, needsAuthor: Bool) async throws -> (
        update: SuccessfulUpdate, changed: [String], source: Recorder.Recorded?
    ) {
        let path = try await row(field)
        let before = try test.expect(try await test.raw("GET", path), status: 200).data
        var body = JSONObject(repeated.compactMap { name in before[name].map { (name, $0) } })
        if needsAuthor { body["modifiedBy"] = "changer" }
        let known = field == "modifiedBy" ? Change(value: .string(test.unique())) : try await change(field, before)
        let change = try known ?? guess(field, in: body, schema, stored: before)
        body[field] = change.value
        for (name, value) in change.companions { body[name] = value }
        let response = try await test.raw("PUT", path, .object(body))
        test.recorder.ignoreReturnedRow()
        if known == nil, (400..<500).contains(response.status) { throw noValue(for: field) }
        try test.expect(response, status: 200)
        if change.isSecret { test.recorder.keepSecret(change.value.stringValue ?? "", "an updated secret") }
        let after = try test.expect(try await test.raw("GET", path), status: 200).data
        if known == nil, after[field] == nil { throw test.skipped(because: "the server does not return \(field)") }
        if known == nil {
            let name = Comparison(path, test)[field].name
            test.recorder.state.withLock { _ = $0.fieldsReadBack.insert(name) }
        }
        let stored = after.field(field)
        if known == nil, stored != change.value {
            // The update sends an expected version, and the server stores the next one.
            let others = JSONObject(body.filter { $0.key != field })
            let update = SuccessfulUpdate(test: test, path: path, body: others, before: before, after: after)
            if try await update.excuses(field, mayBeDerived: false) {
                throw test.skipped(because: "the server raises \(field) at every update")
            }
        }
        if change.isSecret {
            // Executors leave their secrets out, and AI settings mask theirs.
            if path.hasSuffix("settings") { try test.expectEqual(stored, "•", field) }
        } else if let date = change.value.instant {
            try test.expectEqual(stored.instant, date, field)
        } else if !change.isOptional || stored != before.field(field),
            !Comparison(path, test)[field].agree(stored, change.value)
        {
            try test.expectEqual(stored, change.value, field)
        }
        let update = SuccessfulUpdate(test: test, path: path, body: body, before: before, after: after)
        return (update, [field] + change.companions.keys, response.source)
    }

    /// Finds a value for a field that only the user's document has.
    private func guess(_ field: String, in body: JSONObject, _ schema: Schema, stored: JSON) throws -> Change {
        // A field such as `isDefault` changes other rows too.
        guard test.callers.ownsHome else { throw test.skipped(because: SkipReason.noOwnAccount) }
        if Self.unguessable.contains(field) { throw noValue(for: field) }
        let values: [JSON] = ["changed", 2, 1, true, false, ["changed"]]
        let value = values.first {
            $0 != stored[field] && schema.isValid(.object(JSONObject(body.members + [(field, $0)])))
        }
        guard let value else { throw noValue(for: field) }
        return Change(value: value)
    }

    private func noValue(for field: String) -> any Error {
        test.skipped(because: "the suite knows no valid value for \(field)")
    }
}
