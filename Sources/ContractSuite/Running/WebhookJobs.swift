import Scheduler0API
import Scheduler0Client
import WireJSON

/// The executors of the scenario `webhooks`, and their jobs.
///
/// All are one-time jobs, because both profiles call a failing webhook `retryMax + 1` times for those.
enum WebhookJobs: String, CaseIterable, Sendable {
    case post, put, updated, aggregating, failing

    /// The 14 jobs, and their 4 retries in case the server counts those.
    static let maximumRuns: Int64 = 18
    /// When the last retry is due, with the real server's pause of 5 s. Read in source: server-behaviour 6.4.
    static let lastRetrySecond: Int64 = 12

    var method: String { self == .put ? "PUT" : "POST" }

    /// The listener's response.
    var status: Int {
        switch self {
        case .post, .updated, .aggregating: 200
        case .put: 204
        case .failing: 500
        }
    }

    func secret(_ test: TestContext) -> String? { self == .put ? nil : "secret-\(test.recorder.runMark)-\(rawValue)" }

    func createExecutor(_ inbox: WebhookInbox, _ test: TestContext) async throws -> Int64 {
        var request = ExecutorCreate(
            name: test.unique(), type: .webhookURL, createdBy: test.author, webhookURL: inbox.url(of: self),
            webhookMethod: method, webhookSecret: secret(test), payloadAggregation: self == .aggregating)
        guard self == .updated else { return try await test.client.createExecutor(request).id }
        request.webhookURL = TestContext.deadURL
        request.webhookSecret = "the first secret"
        let id = try await test.client.createExecutor(request).id
        let common: JSONObject = ["name": .string(request.name), "type": "webhook_url", "modifiedBy": "changer"]
        // The second update leaves the secret out, which must keep it.
        for (field, value) in [("webhookSecret", secret(test) ?? ""), ("webhookUrl", inbox.url(of: self))] {
            let body = JSONObject(common.members + [(field, .string(value))])
            try test.expect(try await test.raw("PUT", "/executors/\(id)", .object(body)), status: 200)
        }
        test.recorder.ignoreReturnedRow()
        return id
    }

    /// The `retryMax` of each job. Two jobs that are alike tell a fault from a webhook that happens to come twice.
    var retries: [Int64] {
        switch self {
        case .post: [1, 1]
        case .put, .updated: [0, 0]
        case .aggregating: [0, 0, 0]
        case .failing: [0, 0, 1, 1, 2]
        }
    }

    func requests(_ timeline: Timeline, executor: Int64) -> [JobCreate] {
        retries.map { retryMax in
            // The job with most retries is the witness. Its last comes after any that the others have too many.
            var job = timeline.job(executor, from: retryMax == 2 ? 2 : 0)
            job.retryMax = retryMax
            job.data = "{\"note\": \"<ü> & \(timeline.test.unique())\"}"
            return job
        }
    }
}
