import OpenAPIContract
import WireJSON

extension TestContext {
    /// Expects an update to get `status`, and to leave every field of the row as it was.
    func expectRefusedUpdate(of path: String, _ body: JSONObject, status: Int, _ word: String = "") async throws {
        let before = try expect(await raw("GET", path), status: 200).data
        let response = try expect(await raw("PUT", path, .object(body)), status: status, word)
        let after = try expect(await raw("GET", path), status: 200).data
        // Baselines know these two fields of a job by their own words.
        let named = ["data", "spec"]
        for field in Comparison(path, self).changedFields(from: before, to: after) where named.contains(field) {
            expectField(after[field]?.stringValue, before[field]?.stringValue, "the \(field) as it was:")
        }
        try await compare(after, before, at: path, "a refused update to change nothing", response.source, except: named)
    }

    /// The custom fields that an update of their row has changed, and may change because no request can set them.
    ///
    /// - Parameter mayBeDerived: Whether they could follow from the updated field, as a next run does from a spec.
    ///   Otherwise they must record the update, or be seen to follow it.
    func computedFields(at path: String, from old: JSON, to new: JSON, by update: JSONObject, mayBeDerived: Bool)
        async throws -> [String]
    {
        let comparison = Comparison(path, self)
        let changed = comparison.changedFields(from: old, to: new).filter {
            comparison[$0].isCustom && !isWritable($0, at: path)
        }
        var computed = changed.filter { mayBeDerived || new.field($0).isLaterVersion(than: old.field($0)) }
        let doubtful = changed.filter { !computed.contains($0) }
        computed += try await restoredFields(among: doubtful, at: path, to: old, undoing: update)
        for field in computed { noteUnchecked(comparison[field].name, which: "the server sets at an update") }
        return computed
    }

    /// Undoes an update, which brings back a derived value but not a lost one.
    private func restoredFields(among fields: [String], at path: String, to old: JSON, undoing update: JSONObject)
        async throws -> [String]
    {
        let undo = JSONObject(update.map { ($0.key, old.field($0.key).isUnset ? $0.value : old.field($0.key)) })
        var restored = fields
        // A flag that every update flips would come back only the first time.
        for _ in 1...2 where !restored.isEmpty {
            let response = try await raw("PUT", path, .object(undo))
            recorder.ignoreReturnedRow()
            guard response.status == 200 else { return [] }
            let row = try expect(await raw("GET", path), status: 200).data
            let comparison = Comparison(path, self)
            restored = restored.filter { comparison[$0].agree(row[$0], old[$0]) }
        }
        return restored
    }

    func isWritable(_ field: String, at path: String) -> Bool {
        let collection = "/" + path.dropFirst().prefix { $0 != "/" }
        return [document.operation("PUT", path), document.operation("POST", collection)].contains { operation in
            guard let schema = operation?.requestBody?.content.first?.schema else { return false }
            let outline = SchemaOutline(schema, depth: 2)
            return (outline.element ?? outline).fields[field] != nil
        }
    }
}

extension JSON {
    /// Whether nothing of `old` is lost: this is a first value, a higher number, a later date, a longer list or a new hash.
    fileprivate func isLaterVersion(than old: JSON) -> Bool {
        if CallStack.isLow { return CallStack.extended { isLaterVersion(than: old) } }
        if old.isUnset || self == old { return true }
        if let fields = old.objectValue { return fields.allSatisfy { field($0.key).isLaterVersion(than: $0.value) } }
        if let elements = old.arrayValue { return elements.allSatisfy { arrayValue?.contains($0) == true } }
        if let number = doubleValue, let former = old.doubleValue { return number > former }
        if let instant, let former = old.instant { return instant > former }
        guard let text = stringValue, let former = old.stringValue, !text.isEmpty else { return false }
        return text.count == former.count && text.count >= 16
            || text.filter { !$0.isHexDigit } == former.filter { !$0.isHexDigit }
    }
}
