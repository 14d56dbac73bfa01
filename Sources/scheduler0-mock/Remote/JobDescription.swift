import CivilTime
import ContractReport
import OpenAPIContract
import WireJSON

/// What `jobs ID` prints.
struct JobDescription {
    /// Lines that are nil or empty are left out, and so is a section without lines.
    private typealias Section = (heading: String, lines: [String?])

    private static let runCount = 3
    private static let bodyCharacters = 200

    private let job: ListedJob
    private let executor: Remote.Executor?
    private let forwardedURL: String?
    private let nextRuns: [Remote.Time]
    /// Both `lastRuns` and `webhooks` are ordered newest first.
    private let lastRuns: [Remote.Run]
    private let webhooks: [Remote.Webhook]
    /// The runs that failed or were skipped without a webhook, by cause.
    private let failures: [Remote.Failure]

    init(_ job: ListedJob, _ client: ControlClient) throws {
        self.job = job
        let id = PercentEncoding.segment(job.id.text)
        executor = try job.row.executorID.flatMap { executor in
            let resources = try client.call("GET", "resources?limit=1&executor=\(executor)")
            return try resources.required("executors", as: Remote.ExecutorList.self).rows.first
        }
        forwardedURL = try client.forwardedURL(ofExecutor: job.row.executorID)
        nextRuns = try client.call("GET", "jobs/\(id)/schedule?count=\(Self.runCount)").required("next")
        let logged = try client.webhooks(matching: "job=\(id)&limit=\(Self.runCount)")
        webhooks = try logged.reversed().map { try client.webhook($0.id) }
        failures = try client.failures(matching: "?job=\(id)").suffix(Self.runCount).reversed()
        lastRuns = try client.lastRuns(of: job, count: Self.runCount, webhooks: webhooks.filter { !$0.isUndone })
    }

    var json: JSON {
        [
            "job": job.row.json, "executor": executor?.json ?? .null, "pending": job.pending?.json ?? .null,
            "nextRuns": .array(nextRuns.map { .string($0.text) }), "lastRuns": .array(lastRuns.map(\.json)),
            "webhooks": .array(webhooks.map(\.json)), "failures": .array(failures.map(\.json)),
            "forwardedTo": forwardedURL.map(JSON.string) ?? .null,
        ]
    }

    var lines: [String] {
        let next = nextRuns.map(time)
        let last = lastRuns.map { "\(time($0.at))  \($0.outcome)" }
        var sections: [Section] = [("Job", [job.id.description]), ("Status", [status])] + definition
        sections.append(("Next runs", next.isEmpty ? [job.noNextRun ?? "none"] : next))
        sections.append(("Last runs", last.isEmpty ? ["never"] : last))
        for failure in failures {
            let line = "\(time(failure.last))  \(failure.maskedReason)\(failure.countSuffix)"
            sections.append((failure.state == "skipped" ? "Skipped" : "Failed", [line]))
        }
        sections += webhooks.map { ("Webhook \($0.id)", lines(of: $0)) }
        return Table(
            rows: sections.flatMap { Table.rows($0.heading, $0.lines.compactMap(\.self).filter { !$0.isEmpty }) }
        ).lines()
    }

    /// A terminal shows times in the job's own zone.
    private func time(_ time: Remote.Time) -> String {
        time.description(in: Zone(identifier: job.row.timezone) ?? .utc)
    }

    /// When the job runs, and what it does then.
    private var definition: [Section] {
        let row = job.row
        let schedule = "\(row.schedule) (\(row.timezone))"
        if let details = row.details {
            let common: [Section] = [("Name", [row.data.masked]), ("Schedule", [schedule])]
            return common + details.rows.map { ($0.heading, [$0.value?.masked]) }
        }
        return [
            ("Data", SecretMask.masked(text: row.data.raw).escapedLines), ("Schedule", [schedule, row.spec]),
            ("From", [row.startDate.map(time)]), ("Until", [row.endDate.map(time)]),
            ("Project", [row.projectID?.description]), ("Executor", executorLines),
            ("Retries", [row.retryMax > 0 ? "up to \(row.retryMax)" : "none"]),
        ]
    }

    private var status: String {
        let stored = job.status
        if let pending = job.pending {
            return "\(stored); being handled by \(pending.url) for \(pending.waitingTime)"
        }
        if job.isRunning { return "\(stored); running" }
        if job.isHeld { return "\(stored); waiting for the other webhooks of this instant" }
        return job.isRetrying ? "\(stored); waiting for a retry" : stored
    }

    private var executorLines: [String?] {
        guard let id = job.row.executorID else { return ["none"] }
        let target: String? =
            switch executor?.type {
            case "webhook_url": "\(executor?.webhookMethod ?? "") \(executor?.webhookURL?.masked ?? "")"
            case "local": "local: \(executor?.command?.masked ?? "")"
            default: executor?.cloudResourceURL?.masked
            }
        let forwarding = forwardedURL.map { "forwarded to \(SecretMask.masked(url: $0))" }
        return ["\(id) (\(job.row.executorName ?? ""))", target, forwarding]
    }

    private func lines(of webhook: Remote.Webhook) -> [String?] {
        let result = webhook.status.map { "\($0) in \(webhook.duration)" } ?? webhook.reason
        let attempt = webhook.attempt > 1 ? ", attempt \(webhook.attempt)" : ""
        let body = webhook.response?.body ?? .null
        let text = body.isNull ? "" : body.stringValue ?? body.text
        let page = Terminal.current == nil ? nil : BodyExcerpt.text(ofPage: text)
        let start = PlainText.short(page ?? text, Self.bodyCharacters)
        let exceptions =
            start == text ? [] : BodyExcerpt.exceptions(in: body).filter { start.firstRange(of: $0) == nil }
        return [
            "\(time(webhook.at))  \(result)\(attempt)\(webhook.faultSuffix)\(webhook.isUndone ? ", undone" : "")",
            webhook.remark,
        ]
            + ([start] + exceptions.map { PlainText.short($0, Self.bodyCharacters) }).flatMap(\.escapedLines)
    }
}

extension String {
    /// The lines that are not empty, with all other control characters escaped.
    fileprivate var escapedLines: [String] {
        split { $0 == "\n" || $0 == "\r\n" }.map { PlainText.oneLine(String($0)) }
    }
}
