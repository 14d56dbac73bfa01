import CivilTime
import ContractReport
import HTTPSyntax
import OpenAPIContract
import Scheduler0API
import Scheduler0Client
import Synchronization
import WireJSON

/// The checks of what a webhook contains.
extension WebhookScenario {
    func checkReadability() async throws(Stop) {
        try await check("a webhook's body can be read") {
            if let defect = received.compactMap(\.defect).first {
                throw Mismatch(expected: "JSON of at most 8 MiB", found: defect)
            }
        }
    }

    func checkRequests() async throws(Stop) {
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
        try await check("a webhook has its executor's method") {
            for webhook in inbox.webhooks where webhook.executor != .redirected {
                try test.expectEqual(webhook.method, webhook.executor.method, "the method")
            }
        }
        try await checkEach("a webhook has the query of its executor's URL") { webhook in
            guard webhook.executor == .put else { return }
            // A gateway may add parameters of its own.
            let expected = URLParts(inbox.url(of: .put)).queryItems.map { "\($0.name)=\($0.value)" }
            try test.expect(
                expected.allSatisfy(webhook.query.contains), "the query \(WebhookJobs.query)", found: webhook.query)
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

    func checkBodies() async throws(Stop) {
        try await checkEach("a webhook's body matches the OpenAPI document") { webhook in
            let name = webhook.isAggregated ? "AggregatedWebhook" : "JobWebhook"
            guard let schema = test.operations.usersDocument.schemas[name] else {
                throw test.skipped(because: "the OpenAPI document has no schema \(name)")
            }
            let findings = schema.validate(webhook.body).map {
                Finding(operationID: name, exchange: nil, violations: [$0])
            }
            test.recorder.state.withLock { $0.seen.findings += findings }
        }
        let fields: [(name: String, value: (Job) -> JSON?)] = [
            ("data", { $0.data.map(JSON.string) }), ("projectId", { .int($0.projectID) }),
            ("spec", { $0.spec.flatMap { $0.isEmpty ? .none : .string($0) } }), ("timezone", { .string($0.timezone) }),
            ("executorId", { $0.executorID.map(JSON.int) }), ("accountId", { _ in .int(test.home.account) }),
            ("retryMax", { $0.retryMax.flatMap { $0 == 0 ? .none : .int($0) } }),
            ("createdBy", { $0.createdBy.map(JSON.string) }),
        ]
        for field in fields {
            try await checkEach("a webhook has its job's \(field.name)") { webhook in
                for sent in webhook.jobs {
                    let job = jobs.values.joined().first { $0.id == CreatedRows.id(of: sent) }
                    if let expected = job.flatMap(field.value) {
                        try test.expectEqual(sent[field.name], expected, field.name)
                    }
                }
            }
        }
        try await check("with payloadAggregation, jobs that are due together share a webhook") {
            guard jobs[.aggregating] != nil else { throw test.skipped(because: "its webhooks cannot be read") }
            let sizes = inbox.webhooks.filter { $0.executor == .aggregating }.map(\.jobs.count)
            try test.expect(
                sizes.contains { $0 > 1 }, "a webhook with several jobs", found: "\(sizes.count) with one job")
        }
        try await checkEach("without payloadAggregation, each job has a webhook of its own") {
            try test.expect(
                $0.executor == .aggregating || !$0.isAggregated, "the body of one job", found: "the aggregated form")
        }
    }

    func checkPreviousRuns() async throws(Stop) {
        for (kind, outcome) in [(WebhookJobs.recurring, "success"), (.recurringFailure, "failed")] {
            try await check("a later run names the one before and its outcome, \(outcome)") {
                guard let job = jobs[kind]?.first else { throw test.skipped(because: "its webhooks cannot be read") }
                let seconds = WebhookJobs.recurringSeconds
                func areDistinct() -> Bool { distinctRuns(of: job).count >= min(attemptCount(job), seconds.count) }
                let end = (seconds.last ?? 0) + 1
                _ = try await test.poll(deadline: timeline.deadline(after: end), areDistinct) {
                    $0 && .now > timeline.localTime(of: end)
                }
                try test.expect(
                    areDistinct(), "another lastExecutionDateTime in each run",
                    found: "the same twice for job \(job.id)")
                let runs = distinctRuns(of: job)
                guard runs.count > 1 else { throw test.skipped(because: "the job has not run twice") }
                try test.expectEqual(runs[0].entry["lastExecutionStatus"], "scheduled", "the first lastExecutionStatus")
                for (second, (previous, run)) in zip(seconds, zip(runs, runs.dropFirst())) {
                    // The previous run was between the time when it was due and its arrival.
                    let arrival = (previous.arrival - timeline.localTime(of: 0)).components.seconds
                    let possible = timeline.date(second - 1)...timeline.date(max(second, arrival) + 2)
                    let named = run.entry.field("lastExecutionDateTime")
                    try test.expect(
                        named.instant.map(possible.contains) == true, "the previous run in lastExecutionDateTime",
                        found: "\(named.text) after a run that was due at \(timeline.date(second))")
                    try test.expectEqual(run.entry["lastExecutionStatus"], .string(outcome), "lastExecutionStatus")
                }
            }
        }
    }

    func checkInvocation() async throws(Stop) {
        try await test.check("a test invocation calls the executor", "testInvokeExecutor") {
            let invocation = TestInvocation(job: InvocationJob(data: "payload"))
            let result = try await test.client.testInvokeExecutor(executors[.invoked] ?? 0, invocation)
            let webhook = try test.require(
                inbox.webhooks.first { $0.executor == .invoked }, "the webhook of the invocation")
            try test.expectEqual(result.success, true, "success")
            try test.expectEqual(webhook.jobs.first?["data"], "payload", "data")
            try test.expect(
                webhook.headers["X-Webhook-Secret"] == WebhookJobs.invoked.secret(test),
                "the secret in X-Webhook-Secret", found: "none or another value")
        }
    }

    /// The first webhook of each run. A duplicate has the same `lastExecutionDateTime`.
    private func distinctRuns(of job: Job) -> [Webhook] {
        var seen: Set<JSON> = []
        return webhooks(of: job).filter { seen.insert($0.entry.field("lastExecutionDateTime")).inserted }
    }
}
