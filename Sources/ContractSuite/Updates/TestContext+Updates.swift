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

    /// For a write that the server may refuse with any 4xx, in any form. Otherwise it must get `status`.
    func isAccepted(_ response: RawResponse, status: Int) throws(Mismatch) -> Bool {
        let isRefused = (400..<500).contains(response.status)
        if isRefused { recorder.ignoreLastResponse() } else { try expect(response, status: status) }
        return !isRefused
    }

    /// Sends such an update, and reads its row. It returns nil if the server refuses the update.
    func rowUnlessRefused(at path: String, after update: JSONObject) async throws -> JSON? {
        let response = try await raw("PUT", path, .object(update))
        recorder.ignoreReturnedRow()
        guard try isAccepted(response, status: 200) else { return nil }
        return try expect(await raw("GET", path), status: 200).data
    }

    /// A new row as its list shows it, or nil if it is not among the newest.
    func listed(_ row: JSON, in collection: String) async throws -> JSON? {
        let page = try await raw("GET", "/\(collection)?limit=10&offset=0&orderBy=id&orderByDirection=DESC")
        return page.data[collection]?.arrayValue?.first { $0["id"] == row["id"] }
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
