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

    /// What the requests that update and create the row at `path` say of a field.
    func requestSchemas(of field: String, at path: String) -> [SchemaOutline] {
        let collection = "/" + path.dropFirst().prefix { $0 != "/" }
        return [operations.operation("PUT", path), operations.operation("POST", collection)].compactMap { operation in
            guard let schema = operation?.contract.bodySchema else { return nil }
            let outline = SchemaOutline(schema)
            return (outline.element ?? outline).fields[field]
        }
    }

    func isSettable(_ field: String, at path: String) -> Bool {
        CustomChange.Access(requestSchemas(of: field, at: path)) == .settable
    }
}
