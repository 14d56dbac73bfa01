import CivilTime
import ContractReport
import WireJSON

/// A row of `GET jobs`, and how the table of `jobs` shows it.
struct ListedJob {
    /// The descriptions of why a job has no next run. Each has a full form and a short one for a terminal.
    private static let reasons = [
        "inactive": ("inactive", "inactive"), "ended": ("past its end date", "ended"),
        "completed": ("completed", "completed"), "quota": ("execution quota used up", "no quota"),
        "impossible": ("the date never occurs", "impossible"), "no_lease": ("no local executor is pulling", "no lease"),
        "idle-jobs-stay-idle": ("it left the queue while inactive (quirk idle-jobs-stay-idle)", "idle-jobs-stay-idle"),
    ]

    let json: JSON
    /// The job's webhook that a receiver is still handling, if any.
    let pending: JSON?
    /// The outcome of its webhook, which the server holds until the other webhooks of that instant have ended.
    let held: JSON?

    /// - Parameter open: The response of `GET deliveries/pending`.
    init(_ json: JSON, open: JSON = [:]) {
        self.json = json
        pending = open.rows("pending").first { $0.rows("jobIds").contains(json["id"] ?? .null) }
        held = json["unfinished"] == .none ? .none : open.rows("held").first { $0["jobId"] == json["id"] }?["run"]
    }

    var isHeld: Bool { held != .none }
    var id: JSON { json["id"] ?? .null }
    var label: String { PlainText.short(json.shown("label"), 40) }
    var last: JSON { held ?? json["last"] ?? .null }
    /// The time of a run that has begun and not ended.
    var unfinishedRun: Instant? { json["unfinished"]?.instant("at") }
    var isRetrying: Bool { !isHeld && json["unfinished"]?.number("failedAttempts") ?? 0 > 0 }
    /// A run without a pending webhook may be queued behind others, or have a scripted delay.
    var isRunning: Bool { pending != .none || unfinishedRun != nil && !isRetrying && !isHeld }

    private var reason: String { json.shown("reason") }
    /// Why the job cannot run although it is not paused itself; nil otherwise.
    private var blockedBy: String? { json["blockedBy"]?.stringValue }
    var status: String { blockedBy == nil ? json.shown("status") : "active" }
    var noNextRun: String? { reason.isEmpty ? nil : "none: \(blockedBy ?? Self.reasons[reason]?.0 ?? reason)" }

    static func outcome(of run: JSON) -> String {
        run["state"] == "retried" ? "success after a retry" : run.shown("state")
    }

    var pipedCells: [Table.Cell] {
        let handled = pending.map { " (being handled for \($0.waitingTime))" } ?? (isHeld ? " (done)" : "")
        let texts: [String] = [
            json.shown("id"), label, "\(json.shown("words")) (\(json.shown("timezone")))",
            (noNextRun ?? json.shown("next")) + handled,
            last.isNull ? "never" : "\(last.shown("at")) \(Self.outcome(of: last))",
        ]
        return texts.map { Table.Cell($0) }
    }

    /// Times are shown relative to the world's clock, so that they are correct in every time zone.
    func terminalCells(now: Instant, isOneLine: Bool) -> [Table.Cell] {
        let zone = json.shown("timezone")
        let city = zone == "UTC" ? "" : " (\(zone.split(separator: "/").last ?? ""))"
        let outcome = last["state"] == "success" ? "ok" : last.shown("state")
        let lastRun = last.instant("at").map {
            Table.Cell(
                "\(outcome) \(Terminal.distance(to: $0, from: now))", colour: Colour(failed: outcome == "failed"))
        }
        return [
            Table.Cell(json.shown("id")), Table.Cell(label, isCut: true),
            Table.Cell(json.shown("words") + city, isCut: isOneLine), nextRunCell(now: now),
            lastRun ?? Table.Cell("never"),
        ]
    }

    private func nextRunCell(now: Instant) -> Table.Cell {
        if isRunning { return Table.Cell(pending.map { "running \($0.waitingTime)" } ?? "running", colour: .yellow) }
        if isHeld { return Table.Cell("after others") }
        if let blockedBy { return Table.Cell(blockedBy, colour: .yellow) }
        guard let next = json.instant("next") else {
            return Table.Cell(Self.reasons[reason]?.1 ?? reason, colour: reason == "quota" ? .red : nil)
        }
        // The real server leaves a paused job in its queue, but does not run it.
        if json["status"] == "inactive" { return Table.Cell("inactive") }
        let distance = Terminal.distance(to: next, from: now)
        return isRetrying ? Table.Cell("retry \(distance)", colour: .yellow) : Table.Cell(distance)
    }
}
