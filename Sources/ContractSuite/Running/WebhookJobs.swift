import Scheduler0API
import Scheduler0Client
import WireJSON

/// The executors of the scenario `webhooks`, and their jobs.
///
/// The jobs whose retries are counted are one-time jobs, which both profiles call `retryMax + 1` times.
enum WebhookJobs: String, CaseIterable, Sendable {
    case post, put, updated, aggregating, failing, rejecting, recurring, recurringFailure
    /// An update moves this job here from the executor `post`, and gives it other data and a retry.
    case moved
    case get, delete, invoked
    /// The listener redirects the first to the second, which is only a path and no executor.
    case redirecting, redirected

    /// A gateway may drop a GET or DELETE that has a body, so only their method is checked. `invoked` has no job.
    static let fullyChecked = allCases.filter { ![.get, .delete, .invoked, .redirecting, .redirected].contains($0) }
    /// The 18 one-time jobs and 5 retries, 6 runs of the recurring jobs, and 4 calls of `moved`.
    static let maximumRuns: Int64 = 33
    /// When the last retry is due, with the real server's pause of 5 s. Read in source: server-behaviour 6.4.
    static let lastRetrySecond: Int64 = 12
    static let recurringSeconds: [Int64] = [0, 3, 6]
    static let query = "tenant=a%20b&v=2"

    var method: String {
        switch self {
        case .put, .updated: "PUT"
        case .get: "GET"
        case .delete: "DELETE"
        default: "POST"
        }
    }

    /// The listener's response.
    var status: Int {
        switch self {
        case .put: 204
        case .updated: 202
        case .aggregating: 201
        case .redirecting: 307
        case .rejecting: 404
        case .failing, .recurringFailure, .moved: 500
        default: 200
        }
    }

    func secret(_ test: TestContext) -> String? { self == .put ? nil : "secret-\(test.recorder.runMark)-\(rawValue)" }

    func createExecutor(_ inbox: WebhookInbox, _ test: TestContext) async throws -> Int64 {
        var request = ExecutorCreate(
            name: test.unique(), type: .webhookURL, createdBy: test.author, webhookURL: inbox.url(of: self),
            webhookMethod: method, webhookSecret: secret(test), payloadAggregation: self == .aggregating)
        guard self == .updated else { return try await test.client.createExecutor(request).id }
        request.webhookURL = TestContext.deadURL
        request.webhookMethod = "POST"
        request.webhookSecret = "the first secret"
        request.payloadAggregation = true
        let id = try await test.client.createExecutor(request).id
        try await update(id, [:], test)
        return id
    }

    /// Gives the executor `updated` its values. Its jobs exist by then, so a server that has copied the old ones fails.
    private func correctExecutor(_ id: Int64, _ inbox: WebhookInbox, _ test: TestContext) async throws {
        try await update(id, ["webhookMethod": .string(method), "webhookSecret": .string(secret(test) ?? "")], test)
        // These updates leave the secret out or empty, which must keep it.
        try await update(id, ["webhookMethod": .string(method), "webhookUrl": .string(inbox.url(of: self))], test)
        try await update(id, ["webhookSecret": ""], test)
    }

    private func update(_ id: Int64, _ fields: JSONObject, _ test: TestContext) async throws {
        let common: JSONObject = [
            "name": .string(test.unique()), "type": "webhook_url", "payloadAggregation": false, "modifiedBy": "changer",
        ]
        let body = JSONObject(common.members + fields.members)
        try test.expect(try await test.raw("PUT", "/executors/\(id)", .object(body)), status: 200)
        test.recorder.ignoreReturnedRow()
    }

    /// The `retryMax` of each job. Two jobs that are alike tell a fault from a webhook that happens to come twice.
    var retries: [Int64] {
        switch self {
        case .post: [1, 1]
        case .put, .updated: [0, 0]
        case .aggregating: [0, 0, 0]
        case .failing: [0, 0, 1, 1, 2]
        case .rejecting: [1]
        case .recurring, .recurringFailure, .moved, .get, .delete, .redirecting: [0]
        case .invoked, .redirected: []
        }
    }

    /// Creates the jobs, and returns them as their webhooks should show them.
    static func create(on timeline: Timeline, executors: [WebhookJobs: Int64], _ inbox: WebhookInbox) async throws
        -> [WebhookJobs: [Job]]
    {
        let batches = allCases.map { ($0, $0.requests(timeline, executor: executors[$0 == .moved ? .post : $0] ?? 0)) }
        var jobs = try await timeline.create(batches.filter { !$0.1.isEmpty })
        try await updated.correctExecutor(executors[.updated] ?? 0, inbox, timeline.test)
        guard var moved = jobs[.moved]?.first else { return jobs }
        moved.executorID = executors[.moved]
        moved.data = "updated"
        moved.retryMax = 1
        try await timeline.update(moved) { update in
            update.executorID = moved.executorID
            update.data = moved.data
            update.retryMax = moved.retryMax
        }
        jobs[.moved] = [moved]
        return jobs
    }

    private func requests(_ timeline: Timeline, executor: Int64) -> [JobCreate] {
        retries.map { retryMax in
            var job =
                switch self {
                case .recurring, .recurringFailure: timeline.job(executor, at: Self.recurringSeconds)
                case .moved: timeline.job(executor, spec: timeline.spec(at: [0]), to: 8)
                // The job with most retries is the witness. Its last comes after any that the others have too many.
                default: timeline.job(executor, from: retryMax == 2 ? 2 : 0)
                }
            job.retryMax = retryMax
            // Not the default zone, but one without an offset.
            if retryMax == 2 { job.timezone = "Atlantic/Reykjavik" }
            job.data = "{\"note\": \"<ü> & \(timeline.test.unique())\"}"
            // A long text that is not JSON, and that ends with white space.
            if self == .put { job.data = String(repeating: "it's \"é\" 🙂\n", count: 150) }
            return job
        }
    }
}
