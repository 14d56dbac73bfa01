import ContractReport
import HTTPSyntax
import OpenAPIContract
import Scheduler0API
import Synchronization
import WireJSON

/// Receives the webhooks of jobs, and checks their contents, their retries and their rows in the execution log.
struct WebhookScenario: Sendable {
    private typealias Webhook = WebhookInbox.Webhook

    private let inbox: WebhookInbox
    private let timeline: Timeline
    private let jobs: [WebhookJobs: [Job]]
    private var test: TestContext { timeline.test }

    static let scenario = Scenario("webhooks", "what webhooks contain, and their retries (needs --webhook-listen)") {
        test async throws(Stop) in
        let title = "jobs send webhooks"
        guard let inbox = test.options.inbox else {
            return test.skip(title, because: "needs --webhook-listen HOST:PORT")
        }
        guard let webhooks = try await test.check(title, nil, { try await WebhookScenario(test, inbox) }) else {
            return
        }
        try await webhooks.checkRetries()
        try await webhooks.checkRequests()
        try await webhooks.checkBodies()
        try await webhooks.checkLog()
    }

    /// Creates the jobs and waits for the first webhook.
    private init(_ home: TestContext, _ inbox: WebhookInbox) async throws {
        let test = try await Timeline.context(home, executions: WebhookJobs.maximumRuns)
        var executors: [(kind: WebhookJobs, id: Int64)] = []
        for kind in WebhookJobs.allCases { executors.append((kind, try await kind.createExecutor(inbox, test))) }
        self.inbox = inbox
        (timeline, jobs) = try await Timeline.begin(test) { timeline in
            try await timeline.create(executors.map { ($0.kind, $0.kind.requests(timeline, executor: $0.id)) })
        }
        let first = try await test.poll(deadline: timeline.deadline(after: 0)) {
            inbox.webhooks
        } until: {
            !$0.isEmpty
        }
        guard first.isEmpty else { return }
        try await timeline.requireClock(past: 0)
        let log = try await RunLog(of: timeline)
        let hasRun = jobs.values.joined().contains { log.runCount(of: $0) > 0 }
        var url = URLParts(inbox.baseURL)
        url.authority = url.hostAndPort
        throw test.recorder.obstruct(
            cause: "no webhook arrives",
            "no webhook has arrived at \(url.origin)\(url.path) within \(test.timeoutText)",
            advice: hasRun
                ? "the log shows runs, so check that the server can reach this address; --webhook-url changes it"
                : "the execution log shows no run either: check that jobs run, and that the server can reach this address"
        )
    }

    private func checkRetries() async throws(Stop) {
        let failing = Array(zip(jobs[.failing] ?? [], WebhookJobs.failing.retries))
        let withoutRetries = [WebhookJobs.put, .updated, .aggregating].flatMap { jobs[$0] ?? [] }
        let isRetried: Void? = try await check("a failed webhook is retried retryMax times") {

            let deadline = timeline.deadline(after: WebhookJobs.lastRetrySecond)
            func unfinished() -> (job: Job, retryMax: Int64)? {
                // A server that sends every webhook twice has not retried by doing so.
                let copies = max(withoutRetries.map { webhooks(of: $0).count }.min() ?? 1, 1)
                return failing.first { attemptCount($0) <= $1 && webhooks(of: $0).count / copies <= $1 }
            }
            _ = try await test.poll(deadline: deadline) {
                unfinished()
            } until: {
                $0 == nil
            }
            guard let (job, retryMax) = unfinished() else { return }
            try await timeline.requireClock(past: WebhookJobs.lastRetrySecond)
            if webhooks(of: job).isEmpty { throw test.skipped(because: "a job has not sent its first webhook") }
            throw Mismatch(
                expected: "\(retryMax + 1) calls with retryMax \(retryMax)",
                found: "\(attemptCount(job)) for job \(job.id)")
        }
        // Delivery is at least once. Jobs without retries show how often this server repeats a webhook anyway.
        let copies = withoutRetries.map(attemptCount).reduce(1, max)
        func expect(_ alike: [Job], atMost calls: Int, _ expected: String) throws {
            if alike.allSatisfy({ attemptCount($0) > calls * copies }) {
                throw Mismatch(
                    expected: expected,
                    found: alike.map { "\(attemptCount($0)) for job \($0.id)" }.joined(separator: " and "))
            }
            if isRetried == nil { throw test.skipped(because: "needs a server that retries failed webhooks") }
        }
        try await check("a failed webhook is not retried more often than retryMax") {
            for retryMax in [0, 1] {
                try expect(
                    failing.filter { $0.1 == retryMax }.map(\.0), atMost: retryMax + 1,
                    "\(retryMax == 0 ? "one call" : "two calls") with retryMax \(retryMax)")
            }
        }
        try await check("an accepted webhook is not retried") { try expect(jobs[.post] ?? [], atMost: 1, "one call") }
    }

    private func checkRequests() async throws(Stop) {
        try await check("each job's webhook has its ID, and goes to the current URL of its executor") {
            func missing() -> (kind: WebhookJobs, job: Job)? {
                let all = WebhookJobs.allCases.flatMap { kind in (jobs[kind] ?? []).map { (kind: kind, job: $0) } }
                return all.first { kind, job in !webhooks(of: job).contains { $0.executor == kind } }
            }
            guard
                let (kind, job) = try await test.poll(
                    deadline: timeline.deadline(after: 0), { missing() }, until: { $0 == nil })
            else { return }
            let ids = inbox.webhooks.filter { $0.executor == kind }.flatMap(\.jobs).map { $0.field("id") }
            let executor = kind == .updated ? "an executor's updated URL" : "its executor's URL"
            throw Mismatch(
                expected: "a webhook of job \(job.id) at \(executor)",
                found: ids.isEmpty ? "none" : "the job IDs \(ValueText.of(ids))")
        }
        try await checkEach("a webhook has its executor's method") {
            try test.expectEqual($0.method, $0.executor.method, "the method")
        }
        try await checkEach("a webhook has its executor's current secret") { webhook in
            let sent = webhook.headers["X-Webhook-Secret"].flatMap { $0.isEmpty ? nil : $0 }
            let expected = webhook.executor.secret(test)
            try test.expect(
                sent == expected, expected == nil ? "no X-Webhook-Secret" : "the secret in X-Webhook-Secret",
                found: sent == nil ? "none" : "another value")
        }
        try await checkEach("a webhook is declared as JSON") { webhook in
            let type = webhook.headers["Content-Type"] ?? "none"
            try test.expect(
                type.lowercased().hasPrefix("application/json"), "Content-Type application/json", found: type)
        }
    }

    private func checkBodies() async throws(Stop) {
        try await checkEach("a webhook's body matches the OpenAPI document") { webhook in
            let name = webhook.isAggregated ? "AggregatedWebhook" : "JobWebhook"
            guard let schema = test.document.schemas[name] else {
                throw test.skipped(because: "the OpenAPI document has no schema \(name)")
            }
            let findings = schema.validate(webhook.body).map {
                Finding(operationID: name, exchange: nil, violations: [$0])
            }
            test.recorder.state.withLock { $0.seen.findings += findings }
        }
        let fields: [(name: String, value: (Job) -> JSON?)] = [
            ("data", { $0.data.map(JSON.string) }), ("projectId", { .int($0.projectID) }),
            ("executorId", { $0.executorID.map(JSON.int) }), ("accountId", { _ in .int(test.home.account) }),
        ]
        for field in fields {
            try await checkEach("a webhook has its job's \(field.name)") { webhook in
                for sent in webhook.jobs {
                    let job = jobs.values.joined().first { $0.id == CreatedRows.id(of: sent) }
                    if let job { try test.expectEqual(sent[field.name], field.value(job), field.name) }
                }
            }
        }
        try await check("with payloadAggregation, jobs that are due together share a webhook") {
            let sizes = inbox.webhooks.filter { $0.executor == .aggregating }.map(\.jobs.count)
            try test.expect(
                sizes.contains { $0 > 1 }, "a webhook with several jobs", found: "\(sizes.count) with one job")
        }
        try await checkEach("without payloadAggregation, each job has a webhook of its own") {
            try test.expect(
                $0.executor == .aggregating || !$0.isAggregated, "the body of one job", found: "the aggregated form")
        }
    }

    private func checkLog() async throws(Stop) {
        let deadline = max(.now + test.options.timeout, timeline.deadline(after: WebhookJobs.lastRetrySecond))
        let rules: [(title: String, state: ExecutionState, kinds: [WebhookJobs])] = [
            ("a webhook that gets a 2xx is logged as a success", .success, [.post, .put, .updated, .aggregating]),
            ("a webhook that gets a 500 is logged as a failure", .failed, [.failing]),
        ]
        for rule in rules {
            try await test.check(rule.title, "listExecutions") {
                let called = rule.kinds.flatMap { jobs[$0] ?? [] }.filter { !webhooks(of: $0).isEmpty }
                if called.isEmpty { throw test.skipped(because: "no such webhook has arrived") }
                func unlogged(_ log: RunLog) -> Job? {
                    called.first { !log.attempts(of: $0).contains { $0.state == rule.state } }
                }
                let log = try await test.poll(deadline: deadline) {
                    try await RunLog(of: timeline)
                } until: {
                    unlogged($0) == nil
                }
                // An accepted webhook can also have a failure, if a response was lost. A rejected one has no success.
                let falseSuccess = called.first {
                    rule.state == .failed && log.attempts(of: $0).contains { $0.state == .success }
                }
                guard let job = unlogged(log) ?? falseSuccess else { return }
                throw log.mismatch(
                    "state \(rule.state.rawValue) (\(rule.state))",
                    found: "the states \(ValueText.of(log.attempts(of: job).map(\.state))) for job \(job.id)")
            }
        }
    }

    // MARK: - Helpers

    /// A check of what the listener has received. No request to the API is evidence for its finding.
    @discardableResult
    private func check(_ title: String, _ body: () async throws -> Void) async throws(Stop) -> Void? {
        try await test.check(title) {
            defer { test.recorder.state.withLock { $0.last = nil } }
            try await body()
        }
    }

    private func checkEach(_ title: String, _ body: (Webhook) throws -> Void) async throws(Stop) {
        try await check(title) { for webhook in inbox.webhooks { try body(webhook) } }
    }

    private func webhooks(of job: Job) -> [Webhook] {
        inbox.webhooks.filter { $0.jobs.contains { CreatedRows.id(of: $0) == job.id } }
    }

    /// Counts a job's webhooks, without those that follow another within a second and so are its duplicates.
    private func attemptCount(_ job: Job) -> Int {
        var attempts: [ContinuousClock.Instant] = []
        for webhook in webhooks(of: job) where attempts.last.map({ webhook.arrival - $0 > .seconds(1) }) ?? true {
            attempts.append(webhook.arrival)
        }
        return attempts.count
    }
}
