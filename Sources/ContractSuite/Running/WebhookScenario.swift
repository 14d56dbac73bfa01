import ContractReport
import HTTPSyntax
import OpenAPIContract
import Scheduler0API
import Synchronization
import WireJSON

/// Receives the webhooks of jobs, and checks their contents, their retries and their rows in the execution log.
struct WebhookScenario: Sendable {
    typealias Webhook = WebhookInbox.Webhook

    let inbox: WebhookInbox
    let timeline: Timeline
    private let created: [WebhookJobs: [Job]]
    let executors: [WebhookJobs: Int64]
    private let quota: Counter?
    var test: TestContext { timeline.test }

    static let scenario = Scenario("webhooks", "what webhooks contain, and their retries (needs --webhook-listen)") {
        test async throws(Stop) in
        let title = "jobs send webhooks"
        guard let inbox = test.options.inbox else {
            return test.skip(title, because: "needs --webhook-listen HOST:PORT")
        }
        guard let webhooks = try await test.check(title, nil, { try await WebhookScenario(test, inbox) }) else {
            return
        }
        let isAnyReadable = inbox.webhooks.contains { $0.defect == nil && $0.executor != .redirected }
        if isAnyReadable { try await webhooks.checkRetries() }
        try await webhooks.checkReadability()
        guard isAnyReadable else { return }
        try await webhooks.checkRequests()
        try await webhooks.checkBodies()
        try await webhooks.checkPreviousRuns()
        try await webhooks.checkLog()
        try await webhooks.checkRedirect()
        try await webhooks.checkEffects()
        try await webhooks.checkInvocation()
    }

    /// Creates the jobs and waits for the first webhook.
    private init(_ home: TestContext, _ inbox: WebhookInbox) async throws {
        let test = try await Timeline.context(home, executions: WebhookJobs.maximumRuns)
        var executors: [WebhookJobs: Int64] = [:]
        for kind in WebhookJobs.allCases where kind != .redirected {
            executors[kind] = try await kind.createExecutor(inbox, test)
        }
        self.inbox = inbox
        self.executors = executors
        var quota: Counter?
        (timeline, created) = try await Timeline.begin(test) {
            quota = await Counter.quotaIfCountable(test)
            return try await WebhookJobs.create(on: $0, executors: executors, inbox)
        }
        self.quota = quota
        let first = try await test.poll(deadline: timeline.deadline(after: 0)) {
            inbox.webhooks
        } until: {
            // If the first webhooks are unreadable, the others get a moment to arrive.
            $0.contains { $0.defect == nil || $0.arrival + .seconds(2) < .now }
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
            if !alike.isEmpty, alike.allSatisfy({ attemptCount($0) > calls * copies }) {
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
        for (kind, title) in [
            (WebhookJobs.rejecting, "a webhook that gets a 404 is retried"), (.moved, "an updated retryMax applies"),
        ] {
            try await check(title) {
                guard isRetried != nil, let job = jobs[kind]?.first, webhooks(of: job).first?.executor == kind else {
                    throw test.skipped(because: "needs the job's first webhook, and a server that retries failed ones")
                }
                let calls = try await test.poll(deadline: timeline.deadline(after: 5)) {
                    webhooks(of: job).count
                } until: {
                    $0 > 1
                }
                try test.expect(calls > 1, "a retry after a \(kind.status)", found: "one call for job \(job.id)")
            }
        }
    }

    private func checkLog() async throws(Stop) {
        let due = max(.now, timeline.localTime(of: WebhookJobs.lastRetrySecond))
        let rules: [(title: String, state: ExecutionState, kinds: [WebhookJobs])] = [
            ("a webhook that gets a 2xx is logged as a success", .success, [.post, .put, .updated, .aggregating]),
            ("a webhook that gets a 500 is logged as a failure", .failed, [.failing]),
            ("a webhook that gets a 404 is logged as a failure", .failed, [.rejecting]),
        ]
        for rule in rules {
            try await test.check(rule.title, "listExecutions") {
                let called = rule.kinds.flatMap { jobs[$0] ?? [] }.filter { !webhooks(of: $0).isEmpty }
                if called.isEmpty { throw test.skipped(because: "no such webhook has arrived") }
                func unlogged(_ log: RunLog) -> Job? {
                    called.first { !log.attempts(of: $0).contains { $0.state == rule.state } }
                }
                let log = try await test.pollLog(due: due) {
                    try await RunLog(of: timeline)
                } isEmpty: {
                    $0.isEmpty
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

    private func checkRedirect() async throws(Stop) {
        try await check("a webhook follows a 307 with its method and body, and succeeds") {
            guard let job = created[.redirecting]?.first, let first = webhooks(of: job).first else {
                throw test.skipped(because: "no such webhook has arrived")
            }
            let second = try await test.poll(deadline: timeline.deadline(after: 0)) {
                webhooks(of: job).first { $0.executor == .redirected }
            } until: {
                $0 != nil
            }
            try test.expect(
                second?.method == first.method, "the same request at the Location of the 307",
                found: second.map { "a \($0.method)" } ?? "no request there with job \(job.id) in its body")
            let log = try await test.pollLog({ try await RunLog(of: timeline) }, isEmpty: \.isEmpty) {
                !$0.attempts(of: job).isEmpty
            }
            func hasSucceeded(_ job: Job) -> Bool { log.attempts(of: job).contains { $0.state == .success } }
            guard !hasSucceeded(job), jobs[.post]?.contains(where: hasSucceeded) == true else { return }
            throw log.mismatch("a success after the redirect", found: "none for job \(job.id)")
        }
    }

    private func checkEffects() async throws(Stop) {
        func called(_ kinds: WebhookJobs...) -> [Job] {
            kinds.flatMap { jobs[$0] ?? [] }.filter { !webhooks(of: $0).isEmpty }
        }
        let effects = RunEffects(
            timeline: timeline, jobs: called(.post, .aggregating, .recurring),
            repeated: called(.recurring).filter { attemptCount($0) > 2 }.map(\.id))
        try await effects.checkEnd(of: called(.post, .aggregating), "a one-time job is inactive after its success")
        try await effects.checkEnd(
            of: called(.failing).filter { $0.retryMax == 1 }, "a one-time job is inactive after its last retry")
        try await effects.checkFields()
        try await effects.checkUse(of: quota)
    }

    // MARK: - Helpers

    /// The jobs to check. Those of an executor with an unreadable webhook are left out, since that is a finding already.
    var jobs: [WebhookJobs: [Job]] {
        let unreadable = received.filter { $0.defect != nil }.map(\.executor)
        return created.filter { WebhookJobs.fullyChecked.contains($0.key) && !unreadable.contains($0.key) }
    }

    var received: [Webhook] { inbox.webhooks.filter { WebhookJobs.fullyChecked.contains($0.executor) } }

    /// A check of what the listener has received. No request to the API is evidence for its finding.
    @discardableResult
    func check(_ title: String, _ body: () async throws -> Void) async throws(Stop) -> Void? {
        try await test.check(title) {
            defer { test.recorder.state.withLock { $0.last = nil } }
            try await body()
        }
    }

    func checkEach(_ title: String, _ body: (Webhook) throws -> Void) async throws(Stop) {
        try await check(title) { for webhook in received where webhook.defect == nil { try body(webhook) } }
    }

    func webhooks(of job: Job) -> [Webhook] {
        inbox.webhooks.filter { $0.jobs.contains { CreatedRows.id(of: $0) == job.id } }
    }

    /// Counts a job's webhooks, without those that follow another within a second and so are its duplicates.
    func attemptCount(_ job: Job) -> Int {
        var attempts: [ContinuousClock.Instant] = []
        for webhook in webhooks(of: job) where attempts.last.map({ webhook.arrival - $0 > .seconds(1) }) ?? true {
            attempts.append(webhook.arrival)
        }
        return attempts.count
    }
}
