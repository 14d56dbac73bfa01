import ContractReport
import HTTPSyntax
import Scheduler0API
import Scheduler0Client
import Synchronization
import WireJSON

/// Creates several projects at once, and updates several at once. Observed: observed 12 (T1).
///
/// It overlaps no other rows, because creating jobs can end a restarted node.
struct OverlappingWrites {
    let test: TestContext

    private static let count = 8

    /// A request, and the fields that its row must then have.
    private struct Write {
        /// Nil for a creation.
        var id: Int64?
        let body: JSONObject
        let fields: JSONObject

        var status: Int { id == nil ? 201 : 200 }
    }

    /// A new one at each call.
    private var author: JSON { .string("\(test.author) \(test.number(below: 1 << 32))") }

    func check() async throws(Stop) {
        var rows: [(id: Int64, name: JSON)] = []
        try await check("projects that are created at once each get their own row", "createProject") {
            let fields: JSONObject = ["name": .string(test.unique()), "description": .string(test.unique())]
            return Write(body: JSONObject(fields.members + [("createdBy", author)]), fields: fields)
        } stored: {
            rows.append(($0, $1.field("name")))
        }
        try await check("projects that are updated at once each get their own values", "updateProject") {
            if rows.isEmpty {
                let project = try await test.project("first")
                rows.append((project.id, .string(project.name)))
            }
            let (row, description) = (rows.removeLast(), JSON.string(test.unique()))
            return Write(
                id: row.id, body: ["description": description, "modifiedBy": author],
                fields: ["name": row.name, "description": description])
        }
    }

    /// - Parameters:
    ///   - next: Returns a write of another row at each call.
    ///   - stored: Gets each row that is right.
    private func check(
        _ title: String, _ operationID: String, next: () async throws -> Write,
        stored: (Int64, JSON) -> Void = { _, _ in }
    ) async throws(Stop) {
        try await test.check(title, operationID) {
            guard test.options.rate == nil else { throw test.skipped(because: "--rate keeps requests apart") }
            defer { adviseOnLostResponses() }
            var writes: [Write] = []
            do {
                for _ in 1...Self.count { writes.append(try await next()) }
            } catch { throw test.skippedForSetUp(error) }
            do {
                try await expectOwnRows(of: writes, stored: stored)
            } catch var mismatch as Mismatch {
                mismatch.source = mismatch.source ?? test.recorder.last
                do {
                    try await expectOwnRows(of: [next()], stored: stored)
                } catch { throw test.skippedForSetUp(error) }
                throw mismatch
            }
        }
    }

    /// A server that crashes and a gateway that drops connections look alike.
    private func adviseOnLostResponses() {
        let note = "a write that overlapped others was lost: if a gateway limits connections, pass --rate"
        guard test.recorder.state.withLock({ $0.seen.findings.contains { $0.fault != nil } }) else { return }
        test.recorder.change { if !$0.notes.contains(note) { $0.notes.insert(note, at: 0) } }
    }

    private func expectOwnRows(of writes: [Write], stored: (Int64, JSON) -> Void) async throws {
        let requests = writes.map { write in
            test.rawRequest(
                write.id == nil ? "POST" : "PUT", "/projects" + (write.id.map { "/\($0)" } ?? ""),
                JSON.object(write.body).serialized(), nil)
        }
        let responses = try await test.recorder.exchangeAtOnce(
            requests, timeout: test.options.timeout, isThrottled: isThrottled)
        test.recorder.ignoreReturnedRow()
        let answered = zip(writes, responses).compactMap { write, response in response.map { (write, $0) } }
        if answered.isEmpty { throw test.skipped(because: "the server throttles every overlapping write") }
        for (write, response) in answered where response.status != write.status {
            throw Mismatch(
                expected:
                    "status \(write.status) for each of \(Self.count) overlapping writes, or 429, or 503 with Retry-After",
                found: response.summary,
                about: .success, source: response.source)
        }
        let ids = answered.compactMap { $0.id ?? CreatedRows.id(of: $1.data) }
        guard Set(ids).count == answered.count else {
            throw Mismatch(
                expected: "an ID of its own for each project", found: "\(Set(ids).count) for \(answered.count)",
                about: .value("id"), source: answered.last?.1.source)
        }
        for (id, (write, _)) in zip(ids, answered) {
            let row = try test.expect(await test.raw("GET", "/projects/\(id)"), status: 200).data
            for (field, value) in write.body.members + write.fields.members where row[field] != value {
                let isMixed = row[field] != nil && writes.contains { $0.body[field] == row[field] }
                // The real server stores no author of a project.
                guard isMixed || write.fields[field] != nil else { continue }
                throw Mismatch(
                    expected: "the \(field) of the project's own write",
                    found: isMixed ? "that of an overlapping one" : "another", about: .value(field))
            }
            stored(id, row)
        }
    }

    private func isThrottled(_ exchange: RecordedExchange) -> Bool {
        switch GatewayFault(exchange) {
        // The gateway has not passed the request on. That is how nginx and HAProxy limit connections by default.
        case .lostServer(status: 503), .ownPage(status: 403): true
        default: exchange.status == 429 || exchange.status == 503 && exchange.responseHeaders["Retry-After"] != nil
        }
    }
}
