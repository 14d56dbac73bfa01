import CivilTime
import ContractReport

/// The runs of one advance, by job. A run whose retries span several advances counts in each of them.
struct AdvanceResult {
    struct Row {
        let id: Remote.JobID
        let label: String
        /// This is nil if the job no longer exists. A handler may delete jobs, and Flask-APScheduler removes a job
        /// after its last run.
        let job: ListedJob?
        /// The runs that ended during the advance.
        let finished: Int64
        let failed: Int64
        let reason: String?

        var runs: Int64 { finished + (job?.unfinishedRun == nil || job?.isHeld == true ? 0 : 1) }
        var isRetrying: Bool { job?.isRetrying == true }
        var hasTrouble: Bool { failed > 0 || isRetrying }
    }

    /// A row of `GET clock/advance`.
    private struct AdvancedJob: ResponseValue {
        let id: Remote.JobID
        let label: String
        let job: Remote.Job?
        let succeeded: Int64
        let failed: Int64

        init(from field: ResponseField) throws {
            id = try field.required("jobId")
            label = try field.required("label")
            job = try field.optional("job")
            succeeded = try field.required("succeeded")
            failed = try field.required("failed")
        }
    }

    /// Each takes a request, so the failures of further jobs show only their status.
    private static let maximumResponses = 1_000

    let response: Remote.Advance
    let rows: [Row]
    /// The number of runs that had begun before the advance.
    let continued: Int64
    let hasFailedWebhooks: Bool
    /// The server's advice about the webhooks that failed during the advance.
    let hints: [String]
    /// The remarks on the first 1,000 webhooks of the advance.
    let remarks: [String]
    /// The runs that this advance skipped.
    let skipped: [Remote.Failure]

    var retrying: Int64 { Int64(rows.count(where: \.isRetrying)) }
    var succeeded: Int64 { response.succeeded + Int64(held.count { !$0.hasFailed }) }
    var failed: Int64 { response.failed + Int64(held.count(where: \.hasFailed)) }
    /// The outcomes that the server still holds, and so has not counted, because the advance was cut short.
    private var held: [Remote.Run] { rows.compactMap { $0.job?.held } }

    /// - Parameter advance: It must ask the server to count the runs by job.
    init(_ client: ControlClient, waitsForWorkers: Bool, advance: () throws -> Remote.Advance) throws {
        let lastDelivery = try client.newestID(in: "deliveries")
        let earlierFailures = try client.failures()
        let response = try advance()
        let counted = try client.call("GET", "clock/advance")
        let jobs = try counted.required("jobs", as: [AdvancedJob].self)
        let failures = try Self.added(to: earlierFailures, in: client.failures())
        let causes = failures.filter { $0.state == "failed" }.map { ($0.jobID, $0.reason) }
        let webhooks = try Self.failedWebhooks(since: lastDelivery, client)
        let reasons = try Self.failureReasons(of: jobs.compactMap(\.job), webhooks: webhooks, waitsForWorkers, client)
            .merging(Dictionary(causes) { $1 }) { detailed, _ in detailed }
        let open = response.isCutShort ? try client.openWebhooks() : Remote.OpenWebhooks.none
        self.response = response
        rows = jobs.map { row in
            let job = row.job.map { ListedJob($0, open: open) }
            let failed = row.failed + (job?.held?.hasFailed == true ? 1 : 0)
            let succeeded = row.succeeded + (job?.held?.hasFailed == false ? 1 : 0)
            return Row(
                id: row.id, label: PlainText.short(row.label, 40), job: job, finished: succeeded + failed,
                failed: failed, reason: reasons[row.id])
        }
        continued = try counted.required("continued")
        hasFailedWebhooks = webhooks.contains { !$0.isInjected }
        hints = RunCommand.hints(of: webhooks)
        remarks = Self.remarks(in: try client.webhooks(matching: "since=\(lastDelivery)&limit=1000"))
        skipped = failures.filter { $0.state == "skipped" }
    }

    private static func remarks(in webhooks: [Remote.Webhook]) -> [String] {
        let lines = webhooks.compactMap { webhook in
            webhook.remark.map { "A webhook of \(webhook.jobIDs.webhookSubject) to \(webhook.url) was \($0)." }
        }
        // A login page's query can be new each time.
        let distinct = Dictionary(lines.map { ($0.replacing(/[?#]\S*/, with: ""), $0) }) { first, _ in first }
        return PlainText.abridged(distinct.values.sorted(), to: 5)
    }

    /// Returns the failures whose count has grown, each with the increase as its count.
    private static func added(to before: [Remote.Failure], in after: [Remote.Failure]) -> [Remote.Failure] {
        func key(_ failure: Remote.Failure) -> [String] { [failure.jobID.text, failure.reason] }
        let counts = Dictionary(before.map { (key($0), $0.count) }) { $1 }
        return after.compactMap { failure in
            var added = failure
            added.count -= counts[key(failure), default: 0]
            return added.count > 0 ? added : nil
        }
    }

    /// A long advance fills the delivery log, so its early failures come from the list of failed runs.
    private static func failedWebhooks(since last: Int64, _ client: ControlClient) throws -> [Remote.Webhook] {
        let list = try client.call("GET", "deliveries?outcome=failed&since=\(last)&limit=\(ControlClient.maximumRows)")
        let logged = try list.required("deliveries", as: [Remote.Webhook].self)
        guard try list.optional("evicted", as: Int64.self) != nil else { return logged }
        let failed = try client.call("GET", "deliveries/failed").required("deliveries", as: [Remote.Webhook].self)
        return failed.filter { $0.id > last && $0.id < logged.first?.id ?? .max } + logged
    }

    /// Returns the reason for each job's failure, by job ID. Unless the advance waits for workers, a local executor's
    /// run can fail only because the executor has no lease.
    private static func failureReasons(
        of jobs: [Remote.Job], webhooks: [Remote.Webhook], _ waitsForWorkers: Bool, _ client: ControlClient
    ) throws -> [Remote.JobID: String] {
        let now = try client.clock().now.instant
        var leases: [Int64?: String] = [:]
        for executor in try client.get("local-executors", as: [Remote.LocalExecutor].self) {
            let name = "local executor \(executor.id)"
            guard let expiry = executor.leaseExpiresAt else {
                leases[executor.id] = "\(name) has no lease: it never pulled"
                continue
            }
            // A worker that is running may have renewed its lease since the advance.
            let when = expiry.instant <= now ? "at \(expiry)" : "between two pulls"
            let lease = "its lease expired \(when); if its worker is running, advance with --wait-for-workers"
            let cause = waitsForWorkers ? "it reported a failure, or nothing in time" : lease
            leases[executor.id] = "\(name): \(cause)"
        }
        var reasons: [Remote.JobID: String] = [:]
        for job in jobs { reasons[job.id] = leases[job.executorID] }
        var explained: Set<Remote.JobID> = []
        for var webhook in webhooks.reversed() where !explained.isSuperset(of: webhook.jobIDs) {
            // The log may have evicted the response, and then the status has to do.
            if webhook.status != nil, explained.count < maximumResponses {
                webhook = (try? client.webhook(webhook.id)) ?? webhook
            }
            var reason = "\(webhook.url): \(webhook.reasonWithResponse)\(webhook.faultSuffix)"
            if webhook.isInjected, let fault = webhook.fault { reason = "fault \(fault): \(webhook.reason)" }
            for job in webhook.jobIDs where explained.insert(job).inserted { reasons[job] = reason }
        }
        return reasons
    }
}
