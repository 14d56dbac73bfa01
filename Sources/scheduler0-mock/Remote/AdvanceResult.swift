import CivilTime
import WireJSON

/// The runs of one advance, by job. A run whose retries span several advances counts in each of them.
struct AdvanceResult {
    struct Row {
        let job: ListedJob
        /// The runs that ended during the advance.
        let finished: Int64
        let failed: Int64
        let reason: String?

        var runs: Int64 { finished + (job.unfinishedRun == nil || job.isHeld ? 0 : 1) }
        var hasTrouble: Bool { failed > 0 || job.isRetrying }
    }

    private typealias Count = (finished: Int64, failed: Int64)

    /// The server's response.
    let json: JSON
    let rows: [Row]
    /// The number of runs that had begun before the advance.
    let continued: Int64
    /// The server's advice about the webhooks that failed during the advance.
    let hints: [String]
    /// The rows of `GET failures` for the runs that this advance skipped.
    let skipped: [JSON]

    var retrying: Int64 { Int64(rows.count(where: \.job.isRetrying)) }
    var succeeded: Int64 { json.number("succeeded") + Int64(held.count { $0["state"] != "failed" }) }
    var failed: Int64 { json.number("failed") + Int64(held.count { $0["state"] == "failed" }) }
    /// The outcomes that the server still holds, and so has not counted, because the advance was cut short.
    private var held: [JSON] { rows.compactMap(\.job.held) }

    /// Compares the history of the jobs before and after `advance`.
    init(_ client: ControlClient, waitsForWorkers: Bool, advance: () throws -> JSON) throws {
        let start = try client.call("GET", "clock").instant("now") ?? .epoch
        let lastDelivery = try client.newestID(in: "deliveries")
        let before = try client.jobList().rows("jobs").map { ListedJob($0) }
        let unfinished = before.compactMap(\.unfinishedRun)
        let from = unfinished.reduce(start, min) - Span(milliseconds: 1)
        // If the clock was set back, the history already has runs that are later than `start`.
        let latest = before.compactMap { $0.last.instant("at") }.reduce(start, max)
        let earlier = try Self.counts(of: before, from: from, to: latest, client)
        let earlierFailures = client.failures()

        let response = try advance()
        let failures = Self.added(to: earlierFailures, in: client.failures())
        let after = try client.jobList().rows("jobs").map { ListedJob($0) }
        let counts = try Self.counts(of: after, from: from, to: max(latest, response.instant("to") ?? start), client)
        let causes = failures.filter { $0["state"] == "failed" }.map { ($0["jobId"] ?? .null, $0.shown("reason")) }
        let path = "deliveries?outcome=failed&since=\(lastDelivery)&limit=\(ControlClient.mostRows)"
        let webhooks = try client.call("GET", path).rows("deliveries")
        hints = RunCommand.hints(of: webhooks)
        let reasons = try Self.failureReasons(of: after, webhooks: webhooks, waitsForWorkers, client)
            .merging(Dictionary(causes) { $1 }) { detailed, _ in detailed }
        let open: JSON = response["cutShort"] == true ? client.openWebhooks : [:]
        let deleted = Self.deletedJobs(Set(counts.keys).subtracting(after.map(\.id)), before: before)
        rows = (after.map(\.json) + deleted).map { row -> Row in
            let job = ListedJob(row, open: open)
            let old: Count = earlier[job.id] ?? (0, 0)
            var new: Count = counts[job.id] ?? (0, 0)
            if job.isHeld { new.finished += 1 }
            if job.held?["state"] == "failed" { new.failed += 1 }
            return Row(
                job: job, finished: new.finished - old.finished, failed: new.failed - old.failed,
                reason: reasons[job.id])
        }.filter { $0.runs > 0 }
        json = response
        continued = Int64(unfinished.count)
        skipped = failures.filter { $0["state"] == "skipped" }
    }

    /// Returns the rows of `GET failures` whose count has grown, each with the increase as its count.
    private static func added(to before: [JSON], in after: [JSON]) -> [JSON] {
        func key(_ row: JSON) -> [JSON?] { [row["jobId"], row["reason"]] }
        let counts = Dictionary(before.map { (key($0), $0.number("count")) }) { $1 }
        return after.compactMap { row -> JSON? in
            let count = row.number("count") - counts[key(row), default: 0]
            guard count > 0, var fields = row.objectValue else { return .none }
            fields["count"] = .int(count)
            return .object(fields)
        }
    }

    /// Builds rows for jobs that ran but no longer exist. A handler may delete jobs, and Flask-APScheduler removes a
    /// job after its last run.
    private static func deletedJobs(_ ids: Set<JSON>, before: [ListedJob]) -> [JSON] {
        let labels = Dictionary(before.map { ($0.id, $0.label) }) { first, _ in first }
        let sorted = ids.sorted { ($0.intValue ?? .max, $0.text) < ($1.intValue ?? .max, $1.text) }
        return sorted.map { ["id": $0, "label": .string(labels[$0] ?? "(deleted)")] }
    }

    private static func counts(of jobs: [ListedJob], from: Instant, to: Instant, _ client: ControlClient) throws
        -> [JSON: Count]
    {
        let path = "timeline?from=\(from)&to=\(to)&step=\(Span.days(365).milliseconds)"
        // A server of an earlier release does not know `deleted`.
        let timeline = try (try? client.call("GET", "\(path)&deleted=true")) ?? client.call("GET", path)
        func sum(_ marks: [JSON]) -> Int64 { marks.reduce(0) { $0 + $1.number("runs") } }
        var counts: [JSON: Count] = [:]
        for lane in timeline.rows("lanes") {
            let marks = lane.rows("marks").filter { $0.shown("state") != "planned" }
            counts[lane["jobId"] ?? .null] = (sum(marks), sum(marks.filter { $0.shown("state") == "failed" }))
        }
        // The history shows a run as failed from its first logged attempt on.
        for job in jobs
        where job.isRetrying && job.last["state"] == "failed" && job.last.instant("at") == job.unfinishedRun {
            counts[job.id]?.finished -= 1
            counts[job.id]?.failed -= 1
        }
        return counts
    }

    /// Returns the reason for each job's failure, by job ID. Unless the advance waits for workers, a local executor's
    /// run can fail only because the executor has no lease.
    private static func failureReasons(
        of jobs: [ListedJob], webhooks: [JSON], _ waitsForWorkers: Bool, _ client: ControlClient
    ) throws
        -> [JSON: String]
    {
        let now = try client.call("GET", "clock").instant("now") ?? .epoch
        var leases: [JSON?: String] = [:]
        for executor in try client.call("GET", "local-executors").arrayValue ?? [] {
            let name = "local executor \(executor.shown("id"))"
            let expiry = executor.date("leaseExpiresAt")
            // A worker that is running may have renewed its lease since the advance.
            let hasExpired = executor.instant("leaseExpiresAt") ?? now <= now
            let when = hasExpired ? "at \(expiry)" : "between two pulls"
            let lease = "its lease expired \(when); if its worker is running, advance with --wait-for-workers"
            let cause = waitsForWorkers ? "it reported a failure, or nothing in time" : lease
            leases[executor["id"]] = expiry.isEmpty ? "\(name) has no lease: it never pulled" : "\(name): \(cause)"
        }
        var reasons: [JSON: String] = [:]
        for job in jobs { reasons[job.id] = leases[job.json["executorId"]] }
        for row in webhooks {
            let reason =
                row["injected"] == true
                ? "fault \(row.shown("fault")): \(row.shown("reason"))"
                : "\(row.shown("url")): \(row.shown("reason"))\(row.faultSuffix)"
            for job in row.rows("jobIds") { reasons[job] = reason }
        }
        return reasons
    }
}
