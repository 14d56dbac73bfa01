import ContractReport
import Scheduler0API
import Scheduler0Client
import WireJSON

/// For each kind of row: lists show every write at once, and an update changes only the named field of the named row.
///
/// The requests avoid the real server's known deviations where they can, so that none of those hides a new fault.
enum ConsistencyScenario {
    private struct Kind: Sendable {
        let name: String
        /// The body of a partial update. Its first field is the one that changes.
        let update: JSONObject
        let create: @Sendable () async throws -> Int64

        var collection: String { name.lowercased() + "s" }
    }

    static let scenario = Scenario("consistency", "lists follow writes at once; an update changes one field of one row")
    {
        test async throws(Stop) in
        for kind in [projects(test), credentials(test), executors(test)] { try await check(kind, test) }
        guard
            let fixture = try await test.check(
                "a project and a local executor can be created", nil, { try await JobFixture(test) })
        else { return }
        try await check(jobs(fixture, test), test)
    }

    private static func projects(_ test: TestContext) -> Kind {
        Kind(name: "Project", update: ["description": "changed", "modifiedBy": "changer"]) {
            let project = ProjectCreate(name: test.unique(), description: test.unique(), createdBy: test.author)
            return try await test.client.createProject(project).id
        }
    }

    private static func credentials(_ test: TestContext) -> Kind {
        Kind(name: "Credential", update: ["modifiedBy": "changer"]) {
            try await test.client.createCredential(CredentialCreate(createdBy: test.author, scopes: [.write, .read])).id
        }
    }

    private static func executors(_ test: TestContext) -> Kind {
        Kind(name: "Executor", update: ["webhookMethod": "PUT", "type": "webhook_url", "modifiedBy": "changer"]) {
            let executor = ExecutorCreate(
                name: test.unique(), type: .webhookURL, createdBy: test.author,
                webhookURL: "\(TestContext.deadURL)/\(test.unique())", webhookMethod: "POST")
            return try await test.client.createExecutor(executor).id
        }
    }

    private static func jobs(_ fixture: JobFixture, _ test: TestContext) -> Kind {
        var job = fixture.job(data: test.unique())
        job.endDate = "2099-06-01T00:00:00Z"
        job.retryMax = 2
        return Kind(name: "Job", update: job.update(["retryMax": 1, "modifiedBy": "changer"])) { [job] in
            try test.require(try await test.made(by: test.client, [job]).first?.id, "a job")
        }
    }

    private static func check(_ kind: Kind, _ test: TestContext) async throws(Stop) {
        let ids = try await test.check("new \(kind.collection) are listed at once", "list\(kind.name)s") {
            _ = try await listed(0, kind, test)
            var ids: [Int64] = []
            for _ in 1...2 {
                let id = try await kind.create()
                _ = try test.require(try await listed(id, kind, test), "the new row \(id) in the list")
                ids.append(id)
            }
            return ids
        }
        guard let ids else { return }
        try await update(ids[1], beside: ids[0], kind, test)
        try await test.check("deleted \(kind.collection) leave the list at once", "list\(kind.name)s") {
            let response = try await test.raw("DELETE", "/\(kind.collection)/\(ids[1])", ["deletedBy": "changer"])
            try test.expect(response, status: 204)
            let row = try await listed(ids[1], kind, test)
            try test.expect(row == nil, "a list without the deleted row \(ids[1])", found: "it is still listed")
        }
    }

    private static func update(_ id: Int64, beside other: Int64, _ kind: Kind, _ test: TestContext) async throws(Stop) {
        func read(_ id: Int64) async throws -> JSON {
            try test.expect(try await test.raw("GET", "/\(kind.collection)/\(id)"), status: 200).data
        }
        let (operation, change) = ("update\(kind.name)", kind.update.members[0])
        let path = "/\(kind.collection)/\(id)"
        func absent(from row: JSON, butIn other: JSON) -> [String] {
            (other.objectValue?.keys ?? []).filter { row[$0] == .none }
        }
        let result = try await test.check("\(operation) changes only the named row", operation) {
            let (before, otherBefore) = try await (read(id), read(other))
            let response = try await test.raw("PUT", path, .object(kind.update))
            try test.expect(response, status: 200)
            test.recorder.ignoreReturnedRow()
            let row = try await listed(id, kind, test)
            let list = test.recorder.last
            let after = try await read(id)
            try test.expectEqual(after[change.key]?.text, change.value.text, "the updated \(change.key)")
            try await test.compare(
                read(other), otherBefore, at: "/\(kind.collection)/\(other)", "another row to stay unchanged",
                response.source)
            return (before: before, response: response, after: after, row: row, list: list)
        }
        guard let result else { return }
        try await test.check("\(operation) keeps the fields it does not name", operation) {
            let update = SuccessfulUpdate(
                test: test, path: path, body: kind.update, before: result.before, after: result.after)
            let excused = try await update.excusedFields(mayBeDerived: false)
            try await test.compare(
                result.after, result.before, at: path, "a partial update to keep the other fields",
                result.response.source,
                except: [change.key, "modifiedBy", "dateModified"] + excused)
        }
        try await test.check("updated \(kind.collection) are listed at once", "list\(kind.name)s") {
            let found = result.row?[change.key]?.text ?? "none"
            guard found != change.value.text else { return }
            throw Mismatch(expected: "the list to show an update", found: "\(change.key) \(found)", source: result.list)
        }
        try await test.check("listed \(kind.collection) have the values of their rows", "list\(kind.name)s") {
            guard let row = result.row, row[change.key] == change.value else {
                throw test.skipped(because: "the list does not show the update")
            }
            // A list may write a date with another precision. A field that it leaves out is the subject of the schema,
            // and of the row's own scenario.
            let dates = (row.objectValue?.keys ?? []).filter {
                test.areClose(row[$0]?.instant, result.after[$0]?.instant)
            }
            try await test.compare(
                result.after, row, at: path, "the same value in the list and the row", result.list,
                except: dates + absent(from: row, butIn: result.after))
        }
        try await test.check("\(operation) returns the updated row", operation) {
            let response = try await test.raw("PUT", path, .object(kind.update))
            // ``Ownership`` reports a response with the wrong ID.
            guard try test.expect(response, status: 200).data["id"]?.intValue == id else { return }
            // A field that was sent and not stored is a known deviation, or a finding of the row's own scenario.
            let isQuirk = kind.name == "Project" && test.options.expects(quirk: "projects-lose-authors")
            let isKnown = isQuirk || test.options.selects(kind.collection)
            let lost = kind.update.keys.filter {
                isKnown && result.after.field($0).isUnset && result.response.data[$0] == kind.update[$0]
            }
            let comparison = Comparison(path, test)
            let copies = (result.response.data.objectValue?.keys ?? []).filter { field in
                comparison[field].isCustom && lost.contains { kind.update[$0] == result.response.data[field] }
            }
            // The first update's response is compared, because it must not be the row as it was before.
            try await test.compare(
                result.response.data, result.after, at: path, "the response to be the updated row",
                result.response.source,
                except: ["dateModified"] + lost + copies + absent(from: result.after, butIn: result.response.data))
        }
    }

    private static func listed(_ id: Int64, _ kind: Kind, _ test: TestContext) async throws -> JSON? {
        let response = try await test.raw("GET", "/\(kind.collection)?limit=100&orderBy=id&orderByDirection=DESC")
        return try test.expect(response, status: 200).data[kind.collection]?.arrayValue?.first { $0["id"] == .int(id) }
    }
}
