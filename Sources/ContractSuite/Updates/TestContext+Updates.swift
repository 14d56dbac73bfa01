import WireJSON

extension TestContext {
    /// Expects an update to get `status`, and to leave every field of the row as it was.
    func expectRefusedUpdate(of path: String, _ body: JSONObject, status: Int, _ word: String = "") async throws {
        let before = try expect(await raw("GET", path), status: 200).data
        let response = try expect(await raw("PUT", path, .object(body)), status: status, word)
        let after = try expect(await raw("GET", path), status: 200).data
        // Baselines know these two fields of a job by their own words.
        let named = ["data", "spec"]
        for field in named {
            expectField(after[field]?.stringValue, before[field]?.stringValue, "the \(field) as it was:")
        }
        // A field that the server leaves out while it is empty must not appear either.
        let row = JSONObject((after.objectValue?.keys ?? []).map { ($0, before.field($0)) })
        let lost = (before.objectValue ?? [:]).filter { after[$0.key] == nil }
        compare(
            after, .object(JSONObject(row.members + lost)), "a refused update to change nothing", response.source,
            except: named)
    }
}
