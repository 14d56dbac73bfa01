import Foundation
import Sockets

/// Sends requests to the control API of one world.
struct ControlClient: Sendable {
    private static let http = HTTPClient()
    private static let rowLimit = 100_000
    /// An advance waits for its handlers, which may be stopped in a debugger. Time limits are the test runner's job.
    private static let timeout = Duration.seconds(1_000_000)

    let baseURL: String
    var firstFailure = FirstFailure { nil }

    /// Tells a sweep if the test has failed. This precedes each request of the test.
    func reportFailure(thrown error: (any Error)? = nil) async throws {
        guard TestServer.isSweeping, let report = firstFailure.takeReport(thrown: error) else { return }
        _ = try await call("POST", "sweep/failure", report)
    }

    func call(_ method: String, _ path: String, _ body: JSON? = nil) async throws -> JSON {
        let response = try await send(method, path, body?.serialized() ?? [])
        return response.isEmpty ? .null : try JSON.parse(response)
    }

    func read<Value: Decodable>(_ method: String, _ path: String, _ body: JSON) async throws -> Value {
        try await read(method, path, bytes: body.serialized())
    }

    func read<Value: Decodable>(_ method: String, _ path: String, bytes: [UInt8] = []) async throws -> Value {
        try JSONDecoder().decode(Value.self, from: Data(await send(method, path, bytes)))
    }

    /// All rows of a list. It throws rather than return only some of them.
    func list<Row: Decodable>(_ field: String, at path: String? = nil) async throws -> [Row] {
        let path = path ?? field
        let page = try await call("GET", "\(path)?limit=\(Self.rowLimit)")
        let rows: [Row] = try (page[field] ?? []).decoded()
        let total = (page["total"]?.intValue ?? 0) + (page["evicted"]?.intValue ?? 0)
        guard total <= rows.count else {
            throw TestWorld.Failure(
                "the server has only \(rows.count) of the \(total) rows of \(path); call reads those")
        }
        return rows
    }

    func send(_ method: String, _ path: String, _ body: [UInt8] = []) async throws -> [UInt8] {
        try await reportFailure()
        var request = HTTPClient.Request(
            method, "\(baseURL)/__admin/\(path.trimmingPrefix("/"))", headers: [("Content-Type", "application/json")],
            body: body, reading: .whole(limitBytes: .max))
        if let token = TestServer.variables["SCHEDULER0_MOCK_TOKEN"] {
            request.headers.append(("Authorization", "Bearer \(token)"))
        }
        let response: HTTPClient.Answer
        do { response = try await Self.http.send(request, within: Self.timeout) } catch {
            try Task.checkCancellation()
            throw TestWorld.Failure("\(method) \(request.url): \(error)")
        }
        guard response.status >= 300 else { return response.body }
        let problem = try? JSON.parse(response.body)
        let message = problem?["error"]?.stringValue ?? String(decoding: response.body.prefix(300), as: UTF8.self)
        let hint = problem?["hint"]?.stringValue.map { "\nhint: \($0)" } ?? ""
        throw TestWorld.Failure("\(method) \(path): \(response.status): \(message)\(hint)", status: response.status)
    }
}

extension JSON {
    /// An object without the fields that are nil.
    static func fields(_ fields: KeyValuePairs<String, JSON?>) -> JSON {
        .object(JSONObject(fields.compactMap { name, value in value.map { (name, $0) } }))
    }

    static func strings(_ strings: [String]) -> JSON { .array(strings.map(JSON.string)) }

    static func number(_ number: Int) -> JSON { .int(Int64(number)) }

    static func duration(_ span: Span) -> JSON { .string(span.iso8601) }

    func decoded<Value: Decodable>() throws -> Value { try JSONDecoder().decode(Value.self, from: Data(serialized())) }
}
