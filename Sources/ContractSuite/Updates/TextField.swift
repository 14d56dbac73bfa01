import ContractReport
import OpenAPIContract
import WireJSON

/// One free-text field of a write, and the way to store a text in it.
struct TextField {
    let write: FreeText
    let name: String
    let isList: Bool
    /// An ordinary value.
    let short: String
    /// Is called for each request, because a project's name can be used only once.
    let body: () -> JSONObject
    /// Sends a body and returns the stored row, or nil if the server refuses it.
    let store: (JSONObject) async throws -> JSON?

    var test: TestContext { write.test }

    /// Stores a text, and expects it in the row and in the row's list.
    ///
    /// - Parameter mismatch: Describes another value than the text.
    /// - Returns: The row, or nil if the server refuses the text.
    @discardableResult
    func expectStored(
        _ text: String, mismatch: (_ found: JSON) -> Mismatch = { Mismatch(expected: "the text", found: $0.text) }
    ) async throws -> JSON? {
        func expect(in row: JSON, place: String) throws(Mismatch) {
            let found = (isList ? row.field(name)[0] : row[name]) ?? .null
            if found == .string(text) { return }
            let words = mismatch(found)
            throw Mismatch(
                expected: words.expected + place, found: words.found, about: .value(name), source: test.recorder.last)
        }
        guard let row = try await store(setting(text)) else { return nil }
        try expect(in: row, place: "")
        // A secret is not listed. Whether a list has the row and its fields at all is the subject of other checks.
        guard write.reading?.builtIn?.dataOutline?.fields[name] != nil else { return row }
        if let listed = try await test.listed(row, in: write.collection), listed[name]?.isUnset == false {
            try expect(in: listed, place: ", also in the list")
        }
        return row
    }

    /// Whether both documents allow the text. They do not if the field is a number, a date or one of a list.
    func allows(_ text: String) -> Bool {
        let body = JSON.object(setting(text))
        return [write.operation?.builtIn, write.operation?.contract].compactMap { $0?.bodySchema }.allSatisfy {
            !$0.validate(SchemaOutline($0, depth: 2).element != nil ? [body] : body).contains {
                $0.pointer.split(separator: "/").contains(name[...])
            }
        }
    }

    private func setting(_ text: String) -> JSONObject {
        var body = body()
        body[name] = isList ? [.string(text)] : .string(text)
        return body
    }
}
