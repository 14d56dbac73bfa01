import Scheduler0API
import Scheduler0Client
import WireJSON

/// Checks each ``JobRule`` on the update of an inactive job.
///
/// A rule that the server does not apply to a new job either is skipped, since `job-rules` reports that fault.
final class JobRuleUpdates {
    private let fixture: JobFixture
    private let test: TestContext
    /// The path of a job that no invalid update has changed.
    private var intactJob: String?

    init(_ fixture: JobFixture, _ test: TestContext) {
        self.fixture = fixture
        self.test = test
    }

    func check(canChangeSpec: Bool) async throws(Stop) {
        try await test.check("a change without modifiedBy is refused", "updateJob") {
            try await expectRefusal(of: [:], by: .none, status: 400, "modifiedBy")
        }
        for rule in JobRule.invalid {
            guard let fields = rule.sentFields, let status = rule.status else { continue }
            let update = rule.update ?? (rule.title, status, "")
            try await test.check("a change to \(update.title) is refused", "updateJob") {
                if rule.update == nil { try await requireCreation(by: rule) }
                try await expectRefusal(of: fields, by: "changer", status: update.status, update.word)
            }
        }
        try await test.check("null and empty values change nothing in an update", "updateJob") {
            let path = try await job()
            let before = try await test.raw("GET", path).data
            for fields in [["data": .null, "endDate": .null, "retryMax": .null, "status": .null], ["data": ""]]
                as [JSONObject]
            {
                let response = try await test.raw("PUT", path, .object(body(fields, by: "changer")))
                // Whether they are accepted has a check of its own.
                guard response.status == 200 else { continue }
                let after = try await test.raw("GET", path).data
                for field in Comparison(path, test).changedFields(from: before, to: after) where fields[field] != .none
                { test.expectField(after.field(field), before.field(field), field) }
            }
        }
        for field in ["data", "retryMax", "startDate", "endDate", "status"] {
            try await test.check("an update without \(field) keeps it", "updateJob") { try await expectKept(field) }
        }
        for rule in JobRule.valid {
            guard let fields = rule.sentFields, canChangeSpec || fields["spec"] == nil else { continue }
            try await test.check("a change to a job \(rule.title) is accepted", "updateJob") {
                let path = try await job()
                let response = try await test.raw("PUT", path, .object(body(fields, by: "changer")))
                if response.status != 200 { try await requireCreation(by: rule) }
                try test.expect(response, status: 200)
                rule.expectStored(in: try await test.raw("GET", path).data, test)
            }
        }
    }

    private func expectKept(_ field: String) async throws {
        let path = try await job()
        var update = body([:], by: "changer")
        // This undoes what an earlier check has changed.
        try test.expect(await test.raw("PUT", path, .object(update)), status: 200)
        let before = try await test.raw("GET", path).data
        update[field] = .none
        try test.expect(await test.raw("PUT", path, .object(update)), status: 200)
        let after = try await test.raw("GET", path).data
        if Comparison(path, test).changedFields(from: before, to: after).contains(field) {
            test.expectField(after.field(field), before.field(field), field)
        }
    }

    private func expectRefusal(of fields: JSONObject, by author: JSON?, status: Int, _ word: String) async throws {
        let path = try await job()
        var body = body(fields, by: author)
        // A valid field shows whether a part of the update is stored.
        body["data"] = fields["data"] ?? "refused"
        intactJob = nil
        try await test.expectRefusedUpdate(of: path, body, status: status, word)
        intactJob = path
    }

    private func body(_ fields: JSONObject, by author: JSON?) -> JSONObject {
        var body = firstJob.update(fields)
        body["modifiedBy"] = author
        return body
    }

    private var firstJob: JobCreate {
        var job = fixture.job(data: "first")
        job.status = .inactive
        job.endDate = JobRule.end
        job.retryMax = 2
        return job
    }

    private func job() async throws -> String {
        if let intactJob { return intactJob }
        let path = "/jobs/\(try test.require(await test.made(by: test.client, [firstJob]).first, "a job").id)"
        intactJob = path
        return path
    }

    private func requireCreation(by rule: JobRule) async throws {
        let request = test.rawRequest("POST", "/jobs", rule.batch(in: fixture, test, isActive: false).serialized(), nil)
        let response = try await RawResponse(test.recorder.unrecorded(request, timeout: test.options.timeout))
        // An invalid job must not show in the lists of later checks.
        if response.status == 202, let task = response.taskID {
            let quiet = test.unrecorded
            for job in (try? await quiet.jobs(ofTask: task, by: quiet.client)) ?? [] {
                try? await quiet.client.deleteJob(job.id, deletedBy: test.author)
            }
        }
        try await rule.skipIfAllowed(response, test)
        if response.status != rule.status ?? 202 { throw test.skipped(because: SkipReason.creationDiffers) }
    }
}
