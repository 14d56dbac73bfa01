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

    private typealias Count = (finished: Int64, failed: Int64)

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

    /// Compares the history of the jobs before and after `advance`.
    init(_ client: ControlClient, waitsForWorkers: Bool, advance: () throws -> Remote.Advance) throws {
        let start = try client.clock().now.instant
        let lastDelivery = try client.newestID(in: "deliveries")
        let before = try client.jobList().jobs.map { ListedJob($0) }
        let unfinished = before.compactMap(\.unfinishedRun)
        let from = unfinished.reduce(start, min) - Span(milliseconds: 1)
        // If the clock was set back, the history already has runs that are later than `start`.
        let latest = before.compactMap { $0.last?.at.instant }.reduce(start, max)
        let earlier = try Self.counts(of: before, from: from, to: latest, client)
        let earlierFailures = try client.failures()

        let response = try advance()
        let failures = try Self.added(to: earlierFailures, in: client.failures())
        let after = try client.jobList().jobs.map { ListedJob($0) }
        let counts = try Self.counts(of: after, from: from, to: max(latest, response.to.instant), client)
        let causes = failures.filter { $0.state == "failed" }.map { ($0.jobID, $0.reason) }
        let webhooks = try client.webhooks(
            matching: "outcome=failed&since=\(lastDelivery)&limit=\(ControlClient.maximumRows)")
        let reasons = try Self.failureReasons(of: after, webhooks: webhooks, waitsForWorkers, client)
            .merging(Dictionary(causes) { $1 }) { detailed, _ in detailed }

        func row(_ id: Remote.JobID, label: String, job: ListedJob?) -> Row {
            let old: Count = earlier[id] ?? (0, 0)
            var new: Count = counts[id] ?? (0, 0)
            if let held = job?.held {
                new.finished += 1
                if held.hasFailed { new.failed += 1 }
            }
            return Row(
                id: id, label: label, job: job, finished: new.finished - old.finished, failed: new.failed - old.failed,
                reason: reasons[id])
        }
        let open = response.isCutShort ? try client.openWebhooks() : Remote.OpenWebhooks.none
        let existing = after.map { row($0.id, label: $0.label, job: ListedJob($0.row, open: open)) }
        let labels = Dictionary(before.map { ($0.id, $0.label) }) { first, _ in first }
        let deletedIDs = Set(counts.keys).subtracting(after.map(\.id)).sorted()
        let deleted = deletedIDs.map { row($0, label: labels[$0] ?? "(deleted)", job: nil) }

        self.response = response
        rows = (existing + deleted).filter { $0.runs > 0 }
        continued = Int64(unfinished.count)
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

    private static func counts(of jobs: [ListedJob], from: Instant, to: Instant, _ client: ControlClient) throws
        -> [Remote.JobID: Count]
    {
        let path = "timeline?from=\(from)&to=\(to)&step=\(Span.days(365).milliseconds)"
        let timeline = try client.call("GET", "\(path)&deleted=true")
        func sum(_ marks: [Remote.TimelineMark]) -> Int64 { marks.compactMap(\.runs).reduce(0, +) }
        var counts: [Remote.JobID: Count] = [:]
        for lane in try timeline.required("lanes", as: [Remote.TimelineLane].self) {
            counts[lane.jobID] = (sum(lane.pastMarks), sum(lane.marks.filter { $0.state == "failed" }))
        }
        // The history shows a run as failed from its first logged attempt on.
        for job in jobs where job.isRetrying {
            guard let last = job.last, last.hasFailed, last.at.instant == job.unfinishedRun else { continue }
            counts[job.id]?.finished -= 1
            counts[job.id]?.failed -= 1
        }
        return counts
    }

    /// Returns the reason for each job's failure, by job ID. Unless the advance waits for workers, a local executor's
    /// run can fail only because the executor has no lease.
    private static func failureReasons(
        of jobs: [ListedJob], webhooks: [Remote.Webhook], _ waitsForWorkers: Bool, _ client: ControlClient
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
        for job in jobs { reasons[job.id] = leases[job.row.executorID] }
        for webhook in webhooks {
            var reason = "\(webhook.url): \(webhook.reason)\(webhook.faultSuffix)"
            if webhook.isInjected, let fault = webhook.fault { reason = "fault \(fault): \(webhook.reason)" }
            for job in webhook.jobIDs { reasons[job] = reason }
        }
        return reasons
    }
}
