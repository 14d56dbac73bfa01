import ContractReport
import OpenAPIContract
import Scheduler0API
import Scheduler0Client
import WireJSON

/// Expects each free-text field of a write to come back unchanged if it is long, or looks like a number. A server may
/// refuse such a value.
struct FreeText {
    let test: TestContext
    let operationID: String
    /// The kind of row that the operation writes, such as `executors`.
    let collection: String

    /// The strings whose form no schema states.
    private static let excluded: Set = ["spec", "timezone", "webhookMethod", "cloudProvider"]

    var operation: SuiteOperation? { test.operations[operationID] }
    var anyRow: RowID { RowID(collection: collection, id: RowID.unknown) }
    var reading: SuiteOperation? { test.operations["get\(anyRow.kind)"] }

    /// Checks the fields of the built-in request.
    ///
    /// - Parameter body: Returns a new valid body, for a kind of row that has the field.
    func checkCreation(_ body: @escaping (_ field: String) -> JSONObject) async throws(Stop) {
        guard let operation else { return }
        let ignored = operation.builtIn?.extensions["x-ignored-fields"]?.arrayValue ?? []
        // Each `POST /jobs` can end a restarted node, so a job gets its number together with a long value.
        let extra: JSONObject = collection == "jobs" ? ["data": .string(TextField.numbers[0])] : [:]
        var newest: JSON?
        for name in Self.fields(of: operation.builtIn).keys.sorted() where !ignored.contains(.string("/\(name)")) {
            let field = field(name) {
                JSONObject(body(name).members + extra.members)
            } store: { body in
                guard let (id, response) = try await create(body, by: operation) else { return nil }
                // A secret is returned only here.
                if reading?.builtIn?.dataOutline?.fields[name] == nil { return response.data }
                newest = try test.expect(await test.raw("GET", "/\(collection)/\(id)"), status: 200).data
                return newest
            }
            try await field?.checkLongValue()
            // A later run knows the rows of a killed one by their author.
            if extra.isEmpty, name != "createdBy" { try await field?.checkNumbers(isOfNewRow: true) }
        }
        if let newest, !extra.isEmpty { try await checkData(ofJob: newest) }
    }

    /// - Parameter body: An update of the row at `path` that has been accepted.
    func checkUpdate(of name: String, at path: String, like body: JSONObject) async throws(Stop) {
        let field = field(name) {
            body
        } store: {
            try await test.rowUnlessRefused(at: path, after: $0)
        }
        try await field?.checkLongValue()
        try await field?.checkNumbers(isOfNewRow: false)
    }

    private func field(
        _ name: String, body: @escaping () -> JSONObject, store: @escaping (JSONObject) async throws -> JSON?
    ) -> TextField? {
        let isList = Self.fields(of: operation?.builtIn)[name]?.element != nil
        guard !Self.excluded.contains(name), let short = isList ? "tag" : (body()[name] ?? "text").stringValue else {
            return nil
        }
        return TextField(write: self, name: name, isList: isList, short: short, body: body, store: store)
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

    static func fields(of operation: Operation?) -> [String: SchemaOutline] {
        guard let outline = operation?.bodySchema.map({ SchemaOutline($0, depth: 4) }) else { return [:] }
        return (outline.element ?? outline).fields
    }
}
