import CivilTime
import ContractReport
import WireJSON

/// What an advance ran, with a row for each job. Create it before the advance.
struct RunTable {
    private typealias Count = (job: JSON, runs: Int64, failed: Int64)

    private let client: ControlClient
    private let start: Instant
    private let lastDelivery: Int64
    private var jobs: [JSON: JSON] = [:]
    /// Runs after `start` that happened before the clock was set back.
    private var earlier: [JSON: Count] = [:]

    init(_ client: ControlClient) throws {
        self.client = client
        start = try client.call("GET", "clock").instant("now") ?? .epoch
        lastDelivery = try client.newestID(in: "deliveries")
        let jobs = try client.call("GET", "jobs?limit=\(ControlClient.mostRows)").rows("jobs")
        for job in jobs { self.jobs[job["id"] ?? .null] = job }
        let latest = jobs.compactMap { $0["last"]?.instant("at") }.max()
        for count in try counts(until: latest) { earlier[count.job] = count }
    }

    func lines(after advance: JSON) throws -> [String] {
        let reasons = try failureReasons()
        var table = Table(header: ["ID", "DATA", "RUNS", "OUTCOME"]), total: Int64 = 0
        for count in try counts(until: advance.instant("to")) {
            let job = count.job, before = earlier[job] ?? (job, 0, 0)
            let runs = count.runs - before.runs, failed = count.failed - before.failed
            guard runs > 0 else { continue }
            total += runs
            let outcome = failed > 0 ? "\(failed) failed" + (reasons[job].map { " (\($0))" } ?? "") : "success"
            table.rows.append([
                Table.Cell(PlainText.oneLine(job.stringValue ?? job.text)),
                Table.Cell(PlainText.short(jobs[job]?.shown("label") ?? "", 40), isCut: true), Table.Cell(String(runs)),
                Table.Cell(outcome, colour: Colour(failed: failed > 0)),
            ])
        }
        guard total > 0 else { return [] }
        var lines = table.lines()
        if total < advance.number("fired") {
            lines.append("The table counts only the \(total) finished runs that are still in the history.")
        }
        return lines
    }

    /// By job. During an advance, a local executor's run can fail only for want of a lease.
    private func failureReasons() throws -> [JSON: String] {
        var leases: [JSON?: String] = [:]
        for executor in try client.call("GET", "local-executors").arrayValue ?? [] {
            let name = "local executor \(executor.shown("id"))", expiry = executor.date("leaseExpiresAt")
            leases[executor["id"]] =
                expiry.isEmpty ? "\(name) has no lease: it never pulled" : "\(name): its lease expired at \(expiry)"
        }
        var reasons = jobs.compactMapValues { leases[$0["executorId"]] }
        let failures = "deliveries?outcome=failed&since=\(lastDelivery)&limit=\(ControlClient.mostRows)"
        for row in try client.call("GET", failures).rows("deliveries") {
            for job in row.rows("jobIds") { reasons[job] = "\(row.shown("url")): \(row.shown("reason"))" }
        }
        return reasons
    }

    /// Runs at the starting instant happened before the advance, so they are left out.
    private func counts(until end: Instant?) throws -> [Count] {
        let from = start + Span(milliseconds: 1)
        guard let end, end > from else { return [] }
        let timeline = try client.call("GET", "timeline?from=\(from)&to=\(end)&step=\(Span.days(365).milliseconds)")
        func sum(_ marks: [JSON]) -> Int64 { marks.reduce(0) { $0 + $1.number("runs") } }
        return timeline.rows("lanes").map { lane in
            let marks = lane.rows("marks").filter { $0.shown("state") != "planned" }
            return (lane["jobId"] ?? .null, sum(marks), sum(marks.filter { $0.shown("state") == "failed" }))
        }
    }
}
