import ArgumentParser
import CivilTime
import ContractReport
import WireJSON

/// `jobs`: the jobs of a running server.
struct JobsCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "jobs", abstract: "List the jobs with their schedules, next runs and last outcomes.")

    @OptionGroup var remote: RemoteFlags

    /// Why a job has no next run: in full, and for a terminal.
    private static let reasons = [
        "inactive": ("inactive", "inactive"), "ended": ("past its end date", "ended"),
        "completed": ("completed", "completed"), "quota": ("execution quota used up", "no quota"),
        "impossible": ("the date never occurs", "impossible"), "no_lease": ("no local executor is pulling", "no lease"),
    ]

    func run() throws {
        let client = try remote.connect()
        let list = try client.call("GET", "jobs?limit=\(ControlClient.mostRows)")
        try client.print(list, or: Self.lines(list, clock: client.call("GET", "clock")))
        client.warnOfQuota()
    }

    private static func lines(_ list: JSON, clock: JSON) -> [String] {
        let jobs = list.rows("jobs"), isTerminal = Terminal.current != nil
        guard !jobs.isEmpty else { return ["No jobs."] }
        var table = Table(header: ["ID", "DATA", "SCHEDULE", "NEXT RUN", "LAST RUN"])
        table.rows += jobs.map { isTerminal ? shortRow($0, now: clock.instant("now") ?? .epoch) : row($0) }
        var lines = table.lines()
        if list.number("total") > jobs.count { lines.append("Showing \(jobs.count) of \(list.number("total")) jobs.") }
        if isTerminal { lines.append(ClockCommand.line(clock)) }
        return lines + ClockCommand.note(onJobs: jobs, aheadOf: clock)
    }

    private static func row(_ job: JSON) -> [Table.Cell] {
        let reason = job.shown("reason"), last = job["last"] ?? .null
        let outcome = last["state"] == "retried" ? "success after a retry" : last.shown("state")
        return [
            job.shown("id"), PlainText.short(job.shown("label"), 40),
            "\(job.shown("words")) (\(job.shown("timezone")))",
            reason.isEmpty ? job.shown("next") : "none: \(reasons[reason]?.0 ?? reason)",
            last.isNull ? "never" : "\(last.shown("at")) \(outcome)",
        ].map { Table.Cell($0) }
    }

    /// Times are distances from the world's clock, which hold in every time zone.
    private static func shortRow(_ job: JSON, now: Instant) -> [Table.Cell] {
        let reason = job.shown("reason"), last = job["last"] ?? .null, zone = job.shown("timezone")
        let city = zone == "UTC" ? "" : " (\(zone.split(separator: "/").last ?? ""))"
        let next = job.instant("next").map { Terminal.distance(to: $0, from: now) }
        let outcome = last["state"] == "success" ? "ok" : last.shown("state")
        let lastRun = last.instant("at").map {
            Table.Cell(
                "\(outcome) \(Terminal.distance(to: $0, from: now))", colour: Colour(failed: outcome == "failed"))
        }
        return [
            Table.Cell(job.shown("id")), Table.Cell(PlainText.short(job.shown("label"), 40), isCut: true),
            Table.Cell(job.shown("words") + city),
            Table.Cell(next ?? reasons[reason]?.1 ?? reason, colour: reason == "quota" ? .red : nil),
            lastRun ?? Table.Cell("never"),
        ]
    }
}
