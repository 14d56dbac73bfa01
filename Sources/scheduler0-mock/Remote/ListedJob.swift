import CivilTime
import ContractReport

/// A row of `GET jobs`, and how the table of `jobs` shows it.
struct ListedJob {
    /// The descriptions of why a job has no next run. Each has a full form and a short one for a terminal.
    private static let reasons = [
        "inactive": ("inactive", "inactive"), "ended": ("its end date comes before its next run", "ended"),
        "completed": ("completed", "completed"), "quota": ("execution quota used up", "no quota"),
        "impossible": ("the date never occurs", "impossible"), "no_lease": ("no local executor is pulling", "no lease"),
        "awaits_report": ("it awaits the report of its local executor", "awaits report"),
        "idle-jobs-stay-idle": ("it left the queue while inactive (quirk idle-jobs-stay-idle)", "idle-jobs-stay-idle"),
    ]

    let row: Remote.Job
    /// The job's webhook that a receiver is still handling, if any.
    let pending: Remote.PendingWebhook?
    /// The outcome of its webhook, which the server holds until the other webhooks of that instant have ended.
    let held: Remote.Run?
    /// Whether the last run has failed, and a resend of its webhook has succeeded.
    let isResent: Bool

    init(_ row: Remote.Job, open: Remote.OpenWebhooks = .none, resent: [Remote.ResentRun] = []) {
        self.row = row
        isResent =
            row.last?.hasFailed == true && resent.contains { $0.jobID == row.id && $0.at == row.last?.at.instant }
        pending = open.pending.first { $0.jobIDs.contains(row.id) }
        held = row.unfinished == nil ? nil : open.held.first { $0.jobID == row.id }?.run
    }

    var isHeld: Bool { held != nil }
    var id: Remote.JobID { row.id }
    var label: String { PlainText.short(row.label, 40) }
    var last: Remote.Run? { held ?? row.last }
    /// The time of a run that has begun and not ended.
    var unfinishedRun: Instant? { row.unfinished?.at?.instant }
    var isRetrying: Bool { !isHeld && row.unfinished?.failedAttempts ?? 0 > 0 }
    /// A run without a pending webhook may be queued behind others, or have a scripted delay.
    var isRunning: Bool { pending != nil || unfinishedRun != nil && !isRetrying && !isHeld }

    private var isLastRetrying: Bool { isRetrying && last?.at.instant == unfinishedRun }

    var status: String { row.blockedBy == nil ? row.status : "active" }
    var noNextRun: String? { row.reason.map { "none: \(row.blockedBy ?? Self.reasons[$0]?.0 ?? $0)" } }

    var pipedCells: [Table.Cell] {
        let handled = pending.map { " (being handled for \($0.waitingTime))" } ?? (isHeld ? " (done)" : "")
        let next = noNextRun ?? row.next?.text ?? ""
        let texts: [String] = [
            id.description, label, "\(row.schedule) (\(row.timezone))", next + handled,
            last.map {
                "\($0.at.text) \(isLastRetrying ? "retrying" : $0.outcome)\(isResent ? ", resend succeeded" : "")"
            } ?? "never",
        ]
        return texts.map { Table.Cell($0) }
    }

    /// Times are shown relative to the world's clock, so that they are correct in every time zone.
    func terminalCells(now: Instant, isOneLine: Bool) -> [Table.Cell] {
        let zone = row.timezone
        let city = zone == "UTC" ? "" : " (\(zone.split(separator: "/").last ?? ""))"
        let lastRun = last.map { run in
            let outcome = run.state == "success" ? "ok" : isLastRetrying ? "retrying" : run.state
            let distance = Terminal.distance(to: run.at.instant, from: now)
            if isResent { return Table.Cell("resent ok \(distance)", colour: Colour(failed: false)) }
            return Table.Cell("\(outcome) \(distance)", colour: Colour(failed: run.hasFailed))
        }
        return [
            Table.Cell(id.description), Table.Cell(label, isCut: true),
            Table.Cell(row.schedule + city, isCut: isOneLine), nextRunCell(now: now),
            lastRun ?? Table.Cell("never"),
        ]
    }

    private func nextRunCell(now: Instant) -> Table.Cell {
        if isRunning { return Table.Cell(pending.map { "running \($0.waitingTime)" } ?? "running", colour: .yellow) }
        if isHeld { return Table.Cell("after others") }
        if let blockedBy = row.blockedBy { return Table.Cell(blockedBy, colour: .yellow) }
        guard let next = row.next?.instant, next.isWritable else {
            let reason = row.reason ?? ""
            return Table.Cell(Self.reasons[reason]?.1 ?? reason, colour: reason == "quota" ? .red : nil)
        }
        // The real server leaves a paused job in its queue, but does not run it.
        if row.status == "inactive" { return Table.Cell("inactive") }
        let distance = Terminal.distance(to: next, from: now)
        return isRetrying ? Table.Cell("retry \(distance)", colour: .yellow) : Table.Cell(distance)
    }
}
