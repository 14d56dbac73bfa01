import CivilTime
import ContractReport
import WireJSON

/// What an advance ran, with a row for each job. Create it before the advance.
struct RunTable {
    private typealias Count = (job: JSON, runs: Int64, failed: Int64)

    private let client: ControlClient
    private let start: Instant
    private let lastDelivery: Int64
    private var labels: [JSON?: String] = [:]
    /// Runs after `start` that happened before the clock was set back.
    private var earlier: [JSON: Count] = [:]

    init(_ client: ControlClient) throws {
        self.client = client
        start = Instant(rfc3339: try client.call("GET", "clock").shown("now")) ?? .epoch
        lastDelivery = try client.newestID(in: "deliveries")
        let jobs = try client.call("GET", "jobs?limit=\(ControlClient.mostRows)").rows("jobs")
        for job in jobs { labels[job["id"]] = job.shown("label") }
        let latest = jobs.compactMap { Instant(rfc3339: $0["last"]?.shown("at") ?? "") }.max()
        for count in try counts(until: latest) { earlier[count.job] = count }
    }

    func lines(after advance: JSON) throws -> [String] {
        var reasons: [JSON: String] = [:]
        let failures = "deliveries?outcome=failed&since=\(lastDelivery)&limit=\(ControlClient.mostRows)"
        for row in try client.call("GET", failures).rows("deliveries") {
            for job in row.rows("jobIds") { reasons[job] = " (\(row.shown("url")): \(row.shown("reason")))" }
        }
        var rows = [["ID", "DATA", "RUNS", "OUTCOME"]], total: Int64 = 0
        for count in try counts(until: Instant(rfc3339: advance.shown("to"))) {
            let job = count.job, before = earlier[job] ?? (job, 0, 0)
            let runs = count.runs - before.runs, failed = count.failed - before.failed
            guard runs > 0 else { continue }
            total += runs
            rows.append([
                PlainText.oneLine(job.stringValue ?? job.text), PlainText.short(labels[job] ?? "", 40), String(runs),
                failed > 0 ? Colour.red("\(failed) failed\(reasons[job] ?? "")") : Colour.green("success"),
            ])
        }
        guard total > 0 else { return [] }
        var lines = PlainText.table(rows)
        lines[0] = Colour.bold(lines[0])
        if total < advance.number("fired") {
            lines.append("The table counts only the \(total) finished runs that are still in the history.")
        }
        return lines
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
