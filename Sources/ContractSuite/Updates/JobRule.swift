import CivilTime
import Scheduler0API
import WireJSON

/// A rule of a job's fields, which holds for its creation and for its update.
///
/// Read in source: server-behaviour 4.4; documented: product decisions, Jobs.
struct JobRule {
    let title: String
    /// What differs from a valid job. Nil leaves the field out.
    let fields: [String: JSON?]
    /// The status of the error response, or nil if the job is valid.
    var status: Int?
    /// A word of the error's message.
    var word = ""
    /// The document gives these updates a response of their own, so they are checked whatever a creation gets.
    var update: (title: String, status: Int, word: String)?
    /// The feature of an account that makes the job valid.
    var allowingFeature: Int64?

    /// An update keeps a field that it leaves out, so a rule about a missing field does not apply to it.
    var sentFields: JSONObject? {
        let sent = fields.compactMap { name, value in value.map { (key: name, value: $0) } }
        return sent.count == fields.count ? JSONObject(sent.sorted { $0.key < $1.key }) : nil
    }

    /// The end of the valid job from which each rule differs.
    static let end: Timestamp = "2099-06-01T00:00:00Z"

    static let invalid: [JobRule] = [
        refused("a spec that is not cron", "spec", "every now and then", "every now and then")
            .update("an unknown spec", 400, "every now and then"),
        refused("a spec of 4 fields", "spec", "* * * *", "* * * *"),
        refused("a minute of 60 in five fields", "spec", "60 * * * *", "60"),
        refused("weekday 7 in five fields", "spec", "0 0 * * 7", "7"),
        refused("a minute of 60 in six fields", "spec", "0 60 * * * *", "60"),
        refused("weekday 7 in six fields", "spec", "0 0 0 * * 7", "7"),
        refused("an unknown timezone", "timezone", "Mars/Olympus", "Mars/Olympus")
            .update("an unknown timezone", 400, "Mars/Olympus"),
        refused("no timezone", "timezone", .none, "timezone"),
        refused("timezone Local", "timezone", "Local", "timezone"),
        refused("3073 bytes of data", "data", .string(String(repeating: "x", count: 3073)), "3073")
            .allowed(byFeature: 2),
        refused(
            "3074 bytes of data in fewer characters", "data", .string(String(repeating: "é", count: 1537)), "3074"
        )
        .allowed(byFeature: 2),
        refused("16 retries", "retryMax", 16, "retry").update("16 retries", 400, "retry"),
        refused("-1 retries", "retryMax", -1, "retry"),
        refused("an unknown status", "status", "asleep", "status").update("an unknown status", 400, "status"),
        refused("an unknown project", "projectId", .int(RowID.unknown), "999999999")
            .update("an unknown project", 404, "project"),
        refused("no project", "projectId", .none, "project"),
        refused("an unknown executor", "executorId", .int(RowID.unknown), "999999999")
            .update("a foreign executor", 403, "executor"),
        refused("an end before its start", "endDate", "2097-01-01T00:00:00Z", "end date")
            .update("an end before the start", 400, "end date"),
        refused("a start after its end", "startDate", "2099-07-01T00:00:00Z", "end date"),
        JobRule(
            title: "neither spec nor start", fields: ["spec": .none, "startDate": .none], status: 400, word: "startDate"
        ),
        refused("a spec that is a number", "spec", 7, "spec", status: 422).update(
            "a spec that is a number", 422, "spec"),
        refused("a start that is no date", "startDate", "soon", "startDate", status: 422),
        refused("retries in words", "retryMax", "two", "retryMax", status: 422),
        refused("a half retry", "retryMax", 1.5, "retryMax", status: 422),
    ]

    static let valid: [JobRule] = [
        JobRule(title: "without executor", fields: ["executorId": .none]),
        JobRule(title: "without createdBy", fields: ["createdBy": .none]),
        JobRule(title: "with 3 retries", fields: ["retryMax": 3]),
        JobRule(title: "with 15 retries", fields: ["retryMax": 15]),
        JobRule(title: "of six fields", fields: ["spec": "0 30 9 * * 1"]),
        JobRule(title: "of five fields", fields: ["spec": "30 9 * * 1-5"]),
        JobRule(title: "every 90 minutes", fields: ["spec": "@every 1h30m"]),
        JobRule(title: "with data of 3 KB", fields: ["data": .string(String(repeating: "x", count: 3072))]),
        JobRule(title: "that is switched off", fields: ["status": "inactive"]),
        JobRule(
            title: "with dates without offset",
            fields: ["startDate": "2098-01-01T09:00:00", "timezone": "America/New_York"]),
        JobRule(title: "with nulls", fields: ["data": .null, "endDate": .null, "retryMax": .null, "status": .null]),
        JobRule(
            title: "with an end in the past",
            fields: ["startDate": "2024-01-01T00:00:00Z", "endDate": "2024-12-31T23:59:59Z"]),
    ]

    private static func refused(_ title: String, _ field: String, _ value: JSON?, _ word: String, status: Int = 400)
        -> JobRule
    {
        JobRule(title: title, fields: [field: value], status: status, word: word)
    }

    private func update(_ title: String, _ status: Int, _ word: String) -> JobRule {
        var rule = self
        rule.update = (title, status, word)
        return rule
    }

    private func allowed(byFeature feature: Int64) -> JobRule {
        var rule = self
        rule.allowingFeature = feature
        return rule
    }

    /// Skips the check if the server has accepted the job, and the account has or may have the feature that allows it.
    func skipIfAllowed(_ response: RawResponse, _ test: TestContext) async throws {
        guard let feature = allowingFeature, response.status == 202 else { return }
        let reader = RowReader(
            recorder: test.recorder, account: String(test.home.account), timeout: test.options.timeout)
        let subject = "feature \(feature), which allows such a job"
        if case .row(let account) = await reader.read(RowID(collection: "accounts", id: test.home.account)) {
            let hasFeature = account["features"]?.arrayValue?.contains { $0["featureId"]?.intValue == feature }
            if hasFeature == true { throw test.skipped(because: "the account has \(subject)") }
        } else if !test.callers.ownsHome {
            throw test.skipped(because: "the account cannot be read, and may have \(subject)")
        }
    }

    /// The job from which each rule differs.
    static func validJob(in fixture: JobFixture, _ test: TestContext, isActive: Bool) -> JSONObject {
        var job: JSONObject = [
            "projectId": .int(fixture.project), "timezone": "UTC",
            "executorId": fixture.executorID.map(JSON.int) ?? .null, "spec": "@daily",
            "startDate": "2099-01-01T00:00:00Z", "endDate": .string(Self.end.text), "createdBy": .string(test.author),
        ]
        if !isActive { job["status"] = "inactive" }
        return job
    }

    /// The body of a `POST /jobs` for this rule.
    func batch(in fixture: JobFixture, _ test: TestContext, isActive: Bool) -> JSON {
        var job = Self.validJob(in: fixture, test, isActive: isActive)
        for (field, value) in fields.sorted(by: { $0.key < $1.key }) { job[field] = value }
        return [.object(job)]
    }

    /// Expects a valid job's values to be stored as they were sent.
    func expectStored(in job: JSON, _ test: TestContext) {
        for (field, value) in fields {
            guard let value, !value.isNull else { continue }
            switch field {
            case "spec": test.expectField(job.field(field).stringValue, value.stringValue, "the spec as it was given:")
            case "status": test.expectField(job.field(field).stringValue, value.stringValue, field)
            case "startDate" where value.instant == nil:
                let zone = fields["timezone"]??.stringValue.flatMap { Zone(identifier: $0) } ?? .utc
                test.expectField(job.field(field).instant, Instant(text: value.stringValue ?? "", in: zone), field)
            case "retryMax": test.expectField(job.field(field), value, field)
            case "data": test.expectField(job[field]?.stringValue?.utf8.count, value.stringValue?.utf8.count, "bytes:")
            default: break
            }
        }
    }
}
