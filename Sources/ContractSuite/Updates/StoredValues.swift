import ContractReport
import Scheduler0API
import WireJSON

/// Creates a row with values such as users send, and expects to read each of them back unchanged, also after an update
/// that sends them again.
struct StoredValues {
    private let test: TestContext
    private let operationID: String
    private let values: JSONObject
    /// Creates the row, and returns its path.
    private let create: (JSON) async throws -> String

    private static let text: JSON = "It's \"50 %\" <of> a\\b & ünï 漢字 🙂"

    static func project(_ test: TestContext) -> StoredValues {
        named(["description": text], "createProject", "/projects", test)
    }

    static func webhookExecutor(_ test: TestContext) -> StoredValues {
        let values: JSONObject = [
            "type": "webhook_url", "webhookMethod": "DELETE", "description": text, "tags": ["é", "Zone: EU", "a,b"],
            "webhookUrl": .string("\(TestContext.deadURL)/Hooks/a%20b/?Tenant=7&next=%2Fdone"),
        ]
        return named(values, "createExecutor", "/executors", test)
    }

    /// The real server ignores the `description` and the `tags` of a registration.
    static func localExecutor(_ test: TestContext) -> StoredValues {
        let values: JSONObject = ["command": "sh -c 'echo \"$HOME\" && true' >/dev/null", "workingDir": "/srv/My App"]
        return named(values, "registerLocalExecutor", "/local-executors", readFrom: "/executors", test)
    }

    static func job(_ fixture: JobFixture, _ test: TestContext) -> StoredValues {
        let values: JSONObject = [
            "spec": "0 */15 9-17 * JAN,JUL MON-FRI", "timezone": "America/Argentina/Buenos_Aires",
            "timezoneOffset": -10_800,
            "data": .string(
                "{\"z\": 9007199254740993, \"a\": 1.50, \"note\": \(text.text), \"pad\": \"\(String(repeating: "x", count: 2_500))\"}\n\t"
            ),
        ]
        return StoredValues(test: test, operationID: "createJobs", values: values) { body in
            var job = fixture.job(data: body["data"]?.stringValue)
            job.spec = body["spec"]?.stringValue
            job.timezone = body["timezone"]?.stringValue ?? ""
            job.timezoneOffset = body["timezoneOffset"]?.intValue
            return "/jobs/\(try test.require(await test.made(by: test.client, [job]).first, "a job").id)"
        }
    }

    private static func named(
        _ values: JSONObject, _ operationID: String, _ path: String, readFrom: String? = nil, _ test: TestContext
    )
        -> StoredValues
    {
        let marks: JSONObject = ["name": .string("Über \(test.unique())"), "createdBy": .string(test.author)]
        return StoredValues(test: test, operationID: operationID, values: JSONObject(marks.members + values.members)) {
            body in
            let response = try test.expect(await test.raw("POST", path, body), status: 201)
            return "\(readFrom ?? path)/\(try test.require(CreatedRows.id(of: response.data), "an id"))"
        }
    }

    func check() async throws(Stop) {
        let created = try await test.check("\(operationID) accepts everyday values", operationID) {
            let path = try await create(.object(values))
            return (path: path, row: try await test.expect(test.raw("GET", path), status: 200).data)
        }
        guard let (path, stored) = created else { return }
        for (field, value) in values where field != "createdBy" {
            try await test.check("\(operationID) stores \(field) as it was sent", operationID) {
                try test.expect(
                    stored[field] == value, "the \(field) that was sent", found: stored.field(field),
                    about: .value(field))
            }
        }
        if let data = stored["data"]?.stringValue { try await checkListed(data, ofJob: stored) }
        let update =
            "update\(path.dropFirst().prefix(1).uppercased())\(path.dropFirst(2).prefix { $0 != "/" }.dropLast())"
        try await test.check("\(update) stores the everyday values of \(operationID)", update) {
            var body = JSONObject(values.filter { $0.key != "createdBy" } + [("modifiedBy", "changer")])
            // The real server needs these in each update.
            for field in ["projectId", "type", "startDate"] { body[field] = stored[field] }
            let response = try await test.raw("PUT", path, .object(body))
            test.recorder.ignoreReturnedRow()
            try test.expect(response, status: 200)
            let updated = try await test.expect(test.raw("GET", path), status: 200).data
            for (field, value) in values where stored[field] == value {
                test.expectField(
                    updated.field(field) == value ? "as it was sent" : updated.field(field).text, "as it was sent",
                    field)
            }
        }
    }

    private func checkListed(_ data: String, ofJob job: JSON) async throws(Stop) {
        try await test.check("listJobs has a job's long data whole", "listJobs") {
            guard let listed = try await test.listed(job, in: "jobs")?["data"]?.stringValue, !listed.isEmpty else {
                throw test.skipped(because: "the list lacks the job or its data, which other checks report")
            }
            try test.expect(
                listed == data, "the \(data.count) characters of data that the job has", found: listed.count,
                about: .value("data"))
        }
    }
}
