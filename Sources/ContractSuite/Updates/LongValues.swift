import ContractReport
import OpenAPIContract
import Scheduler0API
import Scheduler0Client
import WireJSON

/// Expects each free-text field of a write to come back whole if it is long. A server may refuse such a value.
struct LongValues {
    let test: TestContext
    let operationID: String
    /// The kind of row that the operation writes, such as `executors`.
    let collection: String

    private static let usualLength = 1_000
    /// A higher `maxLength` is tried at this length, since gateways limit the size of a body.
    private static let maximumLength = 100_000

    /// The strings whose form no schema states, and a job's `data`, which ``JobRule`` tries at its limit.
    private static let excluded: Set = ["spec", "timezone", "webhookMethod", "cloudProvider", "data"]

    private var operation: SuiteOperation? { test.operations[operationID] }
    private var anyRow: RowID { RowID(collection: collection, id: RowID.unknown) }
    private var reading: SuiteOperation? { test.operations["get\(anyRow.kind)"] }

    /// Checks the fields of the built-in request.
    ///
    /// - Parameter body: Returns a new valid body, for a kind of row that has the field.
    func checkCreation(_ body: (_ field: String) -> JSONObject) async throws(Stop) {
        guard let operation else { return }
        let ignored = operation.builtIn?.extensions["x-ignored-fields"]?.arrayValue ?? []
        for field in Self.fields(of: operation.builtIn).keys.sorted() where !ignored.contains(.string("/\(field)")) {
            try await check(field) {
                body(field)
            } store: { body in
                guard let (id, response) = try await create(body, by: operation) else { return nil }
                // A secret is returned only here.
                if reading?.builtIn?.dataOutline?.fields[field] == nil { return response.data }
                return try test.expect(await test.raw("GET", "/\(collection)/\(id)"), status: 200).data
            }
        }
    }

    /// - Parameter body: An update of the row at `path` that has been accepted.
    func checkUpdate(of field: String, at path: String, like body: JSONObject) async throws(Stop) {
        try await check(field) {
            body
        } store: {
            try await test.rowUnlessRefused(at: path, after: $0)
        }
    }

    /// - Parameters:
    ///   - body: Is called for each request, because a project's name can be used only once.
    ///   - store: Sends a body and returns the stored row, or nil if the server refuses it.
    private func check(_ field: String, body: () -> JSONObject, store: (JSONObject) async throws -> JSON?)
        async throws(Stop)
    {
        let isList = Self.fields(of: operation?.builtIn)[field]?.element != nil
        guard !Self.excluded.contains(field), let short = isList ? "tag" : (body()[field] ?? "text").stringValue else {
            return
        }
        func setting(_ text: String) -> JSONObject {
            var body = body()
            body[field] = isList ? [.string(text)] : .string(text)
            return body
        }
        func stored(_ text: String) async throws -> String? {
            try await store(setting(text)).map { (isList ? $0.field(field)[0] : $0[field])?.stringValue ?? "" }
        }
        let texts = lengths(of: field).compactMap { Self.padded(short, to: $0) }.filter { allows(field, setting($0)) }
        guard !texts.isEmpty else { return }
        try await test.check("\(operationID) stores a long \(field) whole", operationID) {
            do {
                for text in texts {
                    if let found = try await stored(text) { return try expect(found, toBe: text, field) }
                }
            } catch var mismatch as Mismatch {
                mismatch.source = mismatch.source ?? test.recorder.last
                if (try? await stored(short)) == short { throw mismatch }
                throw test.skipped(because: "the server does not store a short \(field) either")
            }
            throw test.skipped(because: "the server refuses a long \(field), which it may")
        }
    }

    private func expect(_ found: String, toBe sent: String, _ field: String) throws(Mismatch) {
        try test.expect(
            found == sent, "the \(sent.count) characters of \(field) that were sent",
            found: "\(found.count)\(sent.hasPrefix(found) ? "" : " other") characters", about: .value(field))
    }

    /// Returns nil if the server refuses the row, at once or in its task.
    private func create(_ body: JSONObject, by operation: SuiteOperation) async throws -> (Int64, RawResponse)? {
        let isBatch = collection == "jobs"
        if isBatch { try test.requireTasks() }
        let response = try await test.raw("POST", operation.pathTemplate, isBatch ? [.object(body)] : .object(body))
        guard try test.isAccepted(response, status: isBatch ? 202 : 201) else { return nil }
        guard isBatch else { return (try test.require(CreatedRows.id(of: response.data), "an id"), response) }
        do {
            let jobs = try await test.jobs(ofTask: test.require(response.taskID, "a request id"), by: test.client)
            return (try test.require(jobs.first?.id, "a job"), response)
        } catch Scheduler0Error.taskFailed { return nil }
    }

    // MARK: - Values

    /// The lengths to try until the server accepts one. A `maxLength` counts in any of the row's schemas.
    private func lengths(of field: String) -> [Int] {
        let own = [Self.fields(of: operation?.contract)[field], reading?.contract.dataOutline?.fields[field]]
        let outlines = own.compactMap(\.self) + test.requestSchemas(of: field, at: anyRow.path)
        let limit = outlines.compactMap { ($0.element ?? $0).maximumLength }.min() ?? Self.usualLength
        return limit > Self.usualLength ? [min(limit, Self.maximumLength), Self.usualLength] : [limit]
    }

    /// The text stays at the start, so that a row keeps the run's mark if the server cuts it.
    private static func padded(_ text: String, to length: Int) -> String? {
        let start = text + (text.contains("://") ? "/" : "-")
        return length > start.count ? start + String(repeating: "x", count: length - start.count) : nil
    }

    /// Whether both documents allow the field's value. They do not if it is a number, a date or one of a list.
    private func allows(_ field: String, _ body: JSONObject) -> Bool {
        [operation?.builtIn, operation?.contract].compactMap { $0?.bodySchema }.allSatisfy { schema in
            let isBatch = SchemaOutline(schema, depth: 2).element != nil
            return !schema.validate(isBatch ? [.object(body)] : .object(body)).contains {
                $0.pointer.split(separator: "/").contains(field[...])
            }
        }
    }

    private static func fields(of operation: Operation?) -> [String: SchemaOutline] {
        guard let outline = operation?.bodySchema.map({ SchemaOutline($0, depth: 4) }) else { return [:] }
        return (outline.element ?? outline).fields
    }
}
