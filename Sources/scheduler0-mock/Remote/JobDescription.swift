import CivilTime
import ContractReport
import OpenAPIContract
import WireJSON

/// What `jobs ID` prints.
struct JobDescription {
    private typealias Section = (heading: String, lines: [String])

    private static let runCount = 3
    private static let bodyCharacters = 200

    private let job: ListedJob
    private let executor: JSON
    private let forwardedURL: String?
    private let nextRuns: [JSON]
    /// Both `lastRuns` and `webhooks` are ordered newest first.
    private var lastRuns: [JSON] = []
    private let webhooks: [JSON]
    /// The runs that failed or were skipped without a webhook, by cause.
    private let failures: [JSON]

    init(_ job: ListedJob, _ client: ControlClient) throws {
        self.job = job
        let id = PercentEncoding.segment(job.id.stringValue ?? job.id.text)
        let resources = try client.call("GET", "resources?limit=\(ControlClient.mostRows)")
        let executors = resources["executors"]?.rows("rows") ?? []
        executor = executors.first { $0["id"] == job.json["executorId"] } ?? .null
        forwardedURL = client.forwardedURL(of: job.json)
        nextRuns = try client.call("GET", "jobs/\(id)/schedule?count=\(Self.runCount)").rows("next")
        let logged = try client.call("GET", "deliveries?job=\(id)&limit=\(Self.runCount)").rows("deliveries")
        webhooks = try logged.reversed().map { try client.call("GET", "deliveries/\($0.number("id"))") }
        failures = client.failures(matching: "?job=\(id)").suffix(Self.runCount).reversed()
        // The delivery log is empty after a restart, and not every run sends a webhook.
        guard let last = job.last.instant("at") else { return }
        let timeline = try client.call("GET", "timeline?jobs=\(id)&from=\(last - Span.days(90))&to=\(last)&step=1000")
        let marks = timeline.rows("lanes").flatMap { $0.rows("marks") }.filter { $0["state"] != "planned" }
        var runs = marks.map { mark -> JSON in ["at": mark["until"] ?? .null, "state": mark["state"] ?? .null] }
        if job.isHeld { runs = runs.filter { $0.instant("at") != last } + [job.last] }
        lastRuns = runs.isEmpty ? [job.last] : Array(runs.reversed().prefix(Self.runCount))
    }

    var json: JSON {
        [
            "job": job.json, "executor": executor, "pending": job.pending ?? .null, "nextRuns": .array(nextRuns),
            "lastRuns": .array(lastRuns), "webhooks": .array(webhooks), "failures": .array(failures),
            "forwardedTo": forwardedURL.map(JSON.string) ?? .null,
        ]
    }

    var lines: [String] {
        let row = job.json
        let next = nextRuns.map { JSON.object(["at": $0]).date("at") }
        let last = lastRuns.map { "\($0.date("at"))  \(ListedJob.outcome(of: $0))" }
        var sections: [Section] = [("Job", [row.shown("id")]), ("Status", [status])] + definition
        sections.append(("Next runs", next.isEmpty ? [job.noNextRun ?? "none"] : next))
        sections.append(("Last runs", last.isEmpty ? ["never"] : last))
        sections += failures.map { ($0["state"] == "skipped" ? "Skipped" : "Failed", [Self.line(ofFailure: $0)]) }
        sections += webhooks.map { ("Webhook \($0.shown("id"))", Self.lines(ofWebhook: $0)) }
        return Table(rows: sections.flatMap { Table.rows($0.heading, $0.lines.filter { !$0.isEmpty }) }).lines()
    }

    /// When the job runs, and what it does then.
    private var definition: [Section] {
        let row = job.json
        let retries = row.number("retryMax")
        let schedule = "\(row.shown("words")) (\(row.shown("timezone")))"
        if let details = row["details"], let headings = details.objectValue?.keys {
            let common: [Section] = [("Name", [row.masked("data")]), ("Schedule", [schedule])]
            return common + headings.map { ($0, [details.masked($0)]) }
        }
        return [
            ("Data", row.maskedLines("data")), ("Schedule", [schedule, row.shown("spec")]),
            ("From", [row.date("startDate")]), ("Until", [row.date("endDate")]), ("Project", [row.shown("projectId")]),
            ("Executor", executorLines), ("Retries", [retries > 0 ? "up to \(retries)" : "none"]),
        ]
    }

    private static func line(ofFailure row: JSON) -> String {
        let times = row.number("count") > 1 ? " (\(row.number("count")) times)" : ""
        return "\(row.date("last"))  \(row.masked("reason"))\(times)"
    }

    private var status: String {
        let stored = job.status
        if let pending = job.pending {
            return "\(stored); being handled by \(pending.shown("url")) for \(pending.waitingTime)"
        }
        if job.isRunning { return "\(stored); running" }
        if job.isHeld { return "\(stored); waiting for the other webhooks of this instant" }
        return job.isRetrying ? "\(stored); waiting for a retry" : stored
    }

    private var executorLines: [String] {
        guard let id = job.json["executorId"]?.intValue else { return ["none"] }
        let target =
            switch executor.shown("type") {
            case "webhook_url": "\(executor.shown("webhookMethod")) \(executor.masked("webhookUrl"))"
            case "local": "local: \(executor.masked("command"))"
            default: executor.masked("cloudResourceUrl")
            }
        let forwarding = forwardedURL.map { "forwarded to \(SecretMask.shown(url: $0))" } ?? ""
        return ["\(id) (\(job.json.shown("executor")))", target, forwarding]
    }

    private static func lines(ofWebhook row: JSON) -> [String] {
        let result =
            row.shown("status").isEmpty
            ? row.shown("reason") : "\(row.shown("status")) in \(row.shown("milliseconds")) ms"
        let attempt = row.number("attempt") > 1 ? ", attempt \(row.number("attempt"))" : ""
        let body = row["answer"]?["body"] ?? .null
        let text = body.isNull ? "" : body.stringValue ?? body.text
        return ["\(row.date("at"))  \(result)\(attempt)\(row.faultSuffix)"]
            + PlainText.short(text, bodyCharacters).escapedLines
    }
}

extension JSON {
    /// Masks a field before its lines are joined, because a line break may be what marks a secret.
    fileprivate func masked(_ field: String) -> String {
        PlainText.oneLine(SecretMask.shown(text: self[field]?.stringValue ?? ""))
    }

    fileprivate func maskedLines(_ field: String) -> [String] {
        SecretMask.shown(text: self[field]?.stringValue ?? "").escapedLines
    }
}

extension String {
    /// The lines that are not empty, with all other control characters escaped.
    fileprivate var escapedLines: [String] {
        split { $0 == "\n" || $0 == "\r\n" }.map { PlainText.oneLine(String($0)) }
    }
}
