import WireJSON

extension TestContext {
    /// Expects an update to get `status`, and to leave every field of the row as it was.
    func expectRefusedUpdate(of path: String, _ body: JSONObject, status: Int, _ word: String = "") async throws {
        let before = try expect(await raw("GET", path), status: 200).data
        let response = try expect(await raw("PUT", path, .object(body)), status: status, word)
        let after = try expect(await raw("GET", path), status: 200).data
        // Baselines know these two fields of a job by their own words.
        let named = ["data", "spec"]
        let comparison = Comparison(path, self)
        for field in comparison.changedFields(from: before, to: after) where named.contains(field) {
            expectField(after[field]?.stringValue, before[field]?.stringValue, "the \(field) as it was:")
        }
        compare(after, before, by: comparison, "a refused update to change nothing", response.source, except: named)
    }
}
