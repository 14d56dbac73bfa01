import Scheduler0Client
import Synchronization
import WireJSON

/// Servers with the usual faults of code on a SQL database, and what they may do instead.
enum StorageMutations {
    static let all: [Mutation] = overlappingWrites + numbers + lists + missingRows

    private static func response(_ status: Int, _ message: String, retryAfter: String? = nil) -> TransportResponse {
        let body: JSON = ["data": .string(message), "success": false]
        let headers = [HeaderField("Content-Type", "application/json")]
        return TransportResponse(
            status: status, headers: headers + (retryAfter.map { [HeaderField("Retry-After", $0)] } ?? []),
            body: body.serialized())
    }

    // MARK: - Overlapping writes

    private static let creations = "projects that are created at once each get their own row"
    private static let updates = "projects that are updated at once each get their own values"

    private static let overlappingWrites: [Mutation] =
        [("createProject", creations), ("updateProject", updates)].flatMap { operation, title in
            [
                overlapping(operation, "finds the database locked") { _, _, _ in response(500, "database is locked") }
                    .that(.fails(title)),
                overlapping(operation, "gets a 503 without Retry-After") { _, _, _ in response(503, "busy") }
                    .that(.fails(title)),
                mixing("description", in: operation).that(.fails(title)),
                overlapping(operation, "gets a 429") { _, _, _ in response(429, "slow down") }.that(.passes),
                overlapping(operation, "gets a 503 with Retry-After") { _, _, _ in
                    response(503, "busy", retryAfter: "1")
                }
                .that(.passes),
                overlapping(operation, "gets a gateway's 503") { _, _, _ in
                    TransportResponse(status: 503, headers: [], body: Array("<html>".utf8))
                }.that(.passes),
            ]
        } + [sharingIDs(), mixing("modifiedBy", in: "updateProject").that(.isQuirk("projects-lose-authors"))]

    private static func mixing(_ field: String, in operation: String) -> Mutation {
        overlapping(operation, "gets the other's \(field)") { request, other, send in
            var (request, body) = (request, try JSON.parse(request.body))
            body.set("/\(field)", try JSON.parse(other.body)[field])
            request.body = body.serialized()
            return try await send(request)
        }
    }

    /// - Parameter respond: Gets a write that arrives during another, and that other one.
    private static func overlapping(
        _ operation: String, _ what: String,
        _ respond:
            @escaping @Sendable (TransportRequest, TransportRequest, Mutation.Send) async throws -> TransportResponse
    ) -> Mutation {
        let current = Slot<TransportRequest>()
        return Mutation(
            "an overlapping \(operation) \(what)", sees: "projects", of: [operation],
            .relay { request, send in
                if let other = current.fill(with: request) { return try await respond(request, other, send) }
                defer { current.clear() }
                try await Task.sleep(for: .milliseconds(30))
                return try await send(request)
            })
    }

    /// The server reads the ID of the last insert from a connection that the requests share.
    private static func sharingIDs() -> Mutation {
        let current = Slot<JSON>()
        return Mutation(
            "overlapping creations return one ID", sees: "projects", of: ["createProject"],
            .relay { request, send in
                var response = try await send(request)
                guard var json = try? JSON.parse(response.body), let id = json["data"]?["id"] else { return response }
                guard let other = current.fill(with: id) else {
                    try await Task.sleep(for: .milliseconds(100))
                    current.clear()
                    return response
                }
                json.set("/data/id", other)
                response.body = json.serialized()
                return response
            }
        ).that(.fails(creations))
    }

    private final class Slot<Value: Sendable>: Sendable {
        private let value = Mutex<Value?>(nil)

        /// Returns the value that is there already, or else stores this one.
        func fill(with new: Value) -> Value? {
            value.withLock { value in
                defer { value = value ?? new }
                return value
            }
        }

        func clear() { value.withLock { $0 = nil } }
    }

    // MARK: - Numbers

    private static let numbers: [Mutation] =
        [
            ("createJobs", "jobs", "data"), ("updateJob", "jobs", "data"), ("updateJob", "jobs", "modifiedBy"),
            ("createProject", "projects", "name"), ("updateProject", "projects", "description"),
            ("createExecutor", "executors", "tags"), ("registerLocalExecutor", "local-executors", "name"),
        ].map { operation, scenario, field in
            Mutation(
                "\(operation) stores \(field) in a numeric column", sees: scenario, of: [operation],
                .sent { $0[field] = $0[field].map(converted) }
            ).that(.fails("\(operation) stores a number in \(field) as text"))
        } + [
            Mutation(
                "a job's data is parsed if it is JSON", sees: "jobs", of: ["updateJob"],
                .sent { if $0["data"] == "1.50" { $0["data"] = "1.5" } }
            ).that(.fails("updateJob stores a number in data as text")),
            Mutation(
                "a number is refused as a name", sees: "executors",
                .swallow { request in
                    let name = (try? JSON.parse(request.body))?["name"]?.stringValue
                    return name.flatMap(Double.init) == nil ? nil : response(400, "a name needs a letter")
                }
            ).that(.passes),
            Mutation(
                "a relative workingDir is completed", sees: "local-executors", of: ["registerLocalExecutor"],
                .sent { body in
                    guard let path = body["workingDir"]?.stringValue, path.count < 10, !path.hasPrefix("/") else {
                        return
                    }
                    body["workingDir"] = .string("/srv/\(path)")
                }
            ).that(.passes),
        ]

    private static func converted(_ value: JSON) -> JSON {
        if let list = value.arrayValue { return .array(list.map(converted)) }
        guard let text = value.stringValue, let number = Double(text) else { return value }
        return .string(Int64(text).map { String($0) } ?? String(number))
    }

    // MARK: - Lists

    private static let lists: [Mutation] = [
        ("listProjects", "projects", "description", "createProject"),
        ("listExecutors", "executors", "webhookUrl", "updateExecutor"), ("listJobs", "jobs", "createdBy", "createJobs"),
        ("listJobs", "jobs", "data", nil),
    ].map { (operation: String, collection: String, field: String, write: String?) in
        Mutation(
            "\(operation) cuts \(field)", sees: collection, of: [operation],
            .json(200) { json in
                json.edit("/data/\(collection)/*/\(field)") {
                    $0.stringValue.map { .string(String($0.prefix(255))) } ?? $0
                }
            }
        ).that(.fails(write.map { "\($0) stores a long \(field) whole" } ?? "listJobs has a job's long data whole"))
    }

    // MARK: - Missing rows

    private static let missingRows: [Mutation] =
        ["bodies", "path-ids", "scopes", "local-executors", "test-invoke", "credentials"].map { scenario in
            Mutation("the writes of \(scenario) look for their row first", sees: scenario, .relay(lookingFirst))
                .that(.passes)
        } + [
            Mutation(
                "an update looks for its row first, and needs no body", sees: "bodies", of: ["updateProject"],
                .relay { request, send in
                    var request = request
                    if request.body.isEmpty { request.body = Array(#"{"description":"d","modifiedBy":"m"}"#.utf8) }
                    return try await lookingFirst(request, send)
                }
            ).that(.fails("updateProject of an existing row needs a body"))
        ]

    @Sendable private static func lookingFirst(_ request: TransportRequest, _ send: Mutation.Send) async throws
        -> TransportResponse
    {
        let usual = try await send(request)
        let isUnknown = request.url.contains(/\/999999999(\/|$)/) && request.method != "GET"
        let isOfBody =
            [400, 422].contains(usual.status) && !String(decoding: usual.body, as: UTF8.self).contains("find")
        return isUnknown && isOfBody ? response(404, "not found") : usual
    }
}
