import Scheduler0Client
import Synchronization
import WireJSON

/// Servers that lose something of what an everyday client sends or reads, and what they may do instead.
enum SilentLossMutations {
    static let all: [Mutation] = longValues + secondUpdates + compression + chunks + movedJobs

    // MARK: - Long values

    private static let longValues: [Mutation] =
        [
            ("createProject", "projects", "name"), ("createProject", "projects", "description"),
            ("updateProject", "projects", "description"),
            ("createExecutor", "executors", "webhookUrl"), ("updateExecutor", "executors", "webhookUrl"),
            ("createExecutor", "executors", "webhookSecret"), ("createExecutor", "executors", "cloudResourceUrl"),
            ("updateExecutor", "executors", "tags"), ("registerLocalExecutor", "local-executors", "command"),
            ("createJobs", "jobs", "createdBy"), ("updateJob", "jobs", "modifiedBy"),
        ].map { operation, scenario, field in
            Mutation(
                "\(operation) cuts \(field)", sees: scenario, of: [operation], .sent { $0[field] = $0[field].map(cut) }
            )
            .that(.fails("\(operation) stores a long \(field) whole"))
        } + [
            Mutation("a long text crashes an update", sees: "executors", of: ["updateExecutor"], refusingLongTexts(500))
                .that(.fails("updateExecutor stores a long command whole")),
            Mutation("a long text gets a 400", sees: "projects", refusingLongTexts(400)).that(.passes),
            Mutation("a long text gets an undocumented 413", sees: "executors", refusingLongTexts(413)).that(.passes),
        ]

    private static func cut(_ value: JSON) -> JSON {
        value.arrayValue.map { .array($0.map(cut)) } ?? value.stringValue.map { .string(String($0.prefix(255))) }
            ?? value
    }

    private static func refusingLongTexts(_ status: Int) -> Mutation.Kind {
        .swallow { request in
            let fields = (try? JSON.parse(request.body))?.objectValue ?? [:]
            return fields.contains { cut($0.value) != $0.value } ? refusal(status) : nil
        }
    }

    private static func refusal(_ status: Int) -> TransportResponse {
        let body: JSON = ["data": "unsupported request", "success": false]
        return TransportResponse(
            status: status, headers: [HeaderField("Content-Type", "application/json")], body: body.serialized())
    }

    // MARK: - Second updates

    private static let secondUpdates: [Mutation] =
        [
            ("updateJob", "jobs", "modifiedBy"), ("updateJob", "jobs", "endDate"),
            ("updateExecutor", "executors", "webhookMethod"), ("updateCredential", "credentials", "modifiedBy"),
        ].map { operation, scenario, field in
            let firstValues = Memory()
            return Mutation(
                "\(operation) keeps its first \(field)", sees: scenario, of: [operation],
                .request { request in
                    guard var body = try? JSON.parse(request.body), let value = body[field] else { return false }
                    body.set("/\(field)", firstValues.first(value, for: request.url))
                    request.body = body.serialized()
                    return body[field] != value
                }
            ).that(.fails("a second \(operation) changes \(field) again"))
        } + [
            keepingFirstDate(),
            Mutation(
                "the dates of a job's updates have whole seconds", sees: "jobs", of: ["getJob"],
                .json(200) { json in
                    json.edit("/data/dateModified") {
                        $0.stringValue.map { .string($0.replacing(/\.\d+/, with: "")) } ?? $0
                    }
                }
            ).that(.passes),
        ]

    private static func keepingFirstDate() -> Mutation {
        let firstDates = Memory()
        return Mutation(
            "a job keeps its first dateModified", sees: "jobs", of: ["getJob"],
            .response { call, response in
                guard response.status == 200, var json = try? JSON.parse(response.body) else { return }
                json.edit("/data/dateModified") { $0.isNull ? $0 : firstDates.first($0, for: call.request.url) }
                response.body = json.serialized()
            }
        ).that(.fails("a second updateJob changes dateModified again"))
    }

    /// The keys are URLs, which differ between the servers of two tests.
    private final class Memory: Sendable {
        private let values = Mutex<[String: JSON]>([:])

        @discardableResult
        func first(_ value: JSON, for key: String) -> JSON {
            values.withLock { values in
                values[key] = values[key] ?? value
                return values[key] ?? value
            }
        }

        subscript(key: String) -> JSON? { values.withLock { $0[key] } }
    }

    // MARK: - Compression

    private static let compression: [Mutation] = [
        compressing("twice", "jobs") { gzip(gzip($0)) },
        compressing("twice, and says so", "credentials", header: "gzip, gzip") { gzip(gzip($0)) },
        compressing("without its last bytes", "executors") { gzip($0).dropLast(4) },
        compressing("without saying so", "jobs", header: "identity", gzip),
        compressing("with another content", "jobs") { gzip(Array($0.replacing("@daily".utf8, with: "@weekly".utf8))) },
        compressing("once", "jobs", gzip).that(.passes),
    ]

    private static func compressing(
        _ how: String, _ collection: String, header: String = "gzip", _ encode: @escaping @Sendable ([UInt8]) -> [UInt8]
    ) -> Mutation {
        Mutation(
            "a response over 2 KB is compressed \(how)", sees: "paging",
            .response { call, response in
                guard call.request.headers.contains(HeaderField("Accept-Encoding", "gzip")), response.body.count > 2_048
                else { return }
                response.headers.append(HeaderField("Content-Encoding", header))
                response.body = encode(response.body)
            }
        ).that(.fails("/\(collection) has the same content with gzip"))
    }

    /// One stored block (RFC 1951, 3.2.4) in gzip's frame, for up to 65,535 bytes.
    @Sendable private static func gzip(_ bytes: [UInt8]) -> [UInt8] {
        func littleEndian(_ number: UInt32, _ count: Int) -> [UInt8] {
            (0..<count).map { UInt8(truncatingIfNeeded: number >> (8 * $0)) }
        }
        var checksum = UInt32.max
        for byte in bytes {
            checksum ^= UInt32(byte)
            for _ in 0..<8 { checksum = checksum >> 1 ^ (checksum & 1 == 1 ? 0xEDB8_8320 : 0) }
        }
        let length = UInt32(bytes.count)
        let parts: [[UInt8]] = [
            [0x1F, 0x8B, 8, 0, 0, 0, 0, 0, 0, 0xFF, 1], littleEndian(length, 2), littleEndian(~length, 2), bytes,
            littleEndian(~checksum, 4), littleEndian(length, 4),
        ]
        return Array(parts.joined())
    }

    // MARK: - Chunks

    private static let chunked = HeaderField("Transfer-Encoding", "chunked")

    private static let chunks: [Mutation] =
        [
            Mutation(
                "a chunked body is read as empty", sees: "bodies",
                .request { request in
                    guard request.headers.contains(chunked) else { return false }
                    request.body = []
                    return true
                }
            ).that(.fails("createProject reads a chunked body")),
            Mutation(
                "a chunked batch is accepted without its jobs' data", sees: "bodies", of: ["createJobs"],
                .request { request in
                    guard request.headers.contains(chunked), var body = try? JSON.parse(request.body) else {
                        return false
                    }
                    body.set("/0/data", nil)
                    request.body = body.serialized()
                    return true
                }
            ).that(.fails("createJobs reads a chunked body")),
            Mutation(
                "a chunked update succeeds without its effect", sees: "bodies", of: ["updateJob"],
                .request { request in
                    guard request.headers.contains(chunked), var body = try? JSON.parse(request.body) else {
                        return false
                    }
                    body.set("/data", nil)
                    request.body = body.serialized()
                    return true
                }
            ).that(.fails("updateJob reads a chunked body")),
        ]
        + [411, 501].map { status in
            Mutation(
                "a chunked body gets a \(status)", sees: "bodies",
                .swallow {
                    $0.headers.contains(chunked) ? TransportResponse(status: status, headers: [], body: []) : nil
                }
            ).that(.passes)
        }

    // MARK: - Moved jobs

    private static let movedJobs: [Mutation] = [
        deletingMovedJobs(),
        Mutation("a job cannot leave its project", sees: "projects", of: ["updateJob"], .swallow { _ in refusal(400) })
            .that(.passes),
    ]

    private static func deletingMovedJobs() -> Mutation {
        let formerJobs = Memory()
        return Mutation(
            "a moved job is deleted with its old project", sees: "projects",
            of: ["updateJob", "deleteProject", "listJobs"],
            .relay { request, send in
                var other = request
                if request.method == "PUT" {
                    (other.method, other.body) = ("GET", [])
                    let project = try await JSON.parse(send(other).body)["data"]?["projectId"]?.intValue ?? 0
                    formerJobs.first(
                        .string(request.url), for: request.url.replacing(/jobs\/\d+/, with: "projects/\(project)"))
                } else if let job = formerJobs[request.url]?.stringValue {
                    other.url = job
                    _ = try await send(other)
                }
                return try await send(request)
            }
        ).that(.isQuirk("update-needs-project"))
    }
}
