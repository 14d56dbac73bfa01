import ArgumentParser
import ContractReport
import WireJSON

/// `jobs`: the jobs of a running server.
struct JobsCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "jobs", abstract: "List the jobs with their schedules, next runs and last outcomes.")

    @OptionGroup var remote: RemoteFlags

    private static let reasons = [
        "inactive": "inactive", "ended": "past its end date", "completed": "completed",
        "quota": "execution quota used up", "impossible": "the date never occurs",
        "no_lease": "no local executor is pulling",
    ]

    func run() throws {
        let client = try remote.connect()
        let list = try client.call("GET", "jobs?limit=\(ControlClient.mostRows)")
        try client.print(list, or: Self.lines(list, clock: client.call("GET", "clock")))
    }

    private static func lines(_ list: JSON, clock: JSON) -> [String] {
        let jobs = list.rows("jobs")
        guard !jobs.isEmpty else { return ["No jobs."] }
        var lines = PlainText.table([["ID", "DATA", "SCHEDULE", "NEXT RUN", "LAST RUN"]] + jobs.map(row))
        lines[0] = Colour.bold(lines[0])
        if list.number("total") > jobs.count { lines.append("Showing \(jobs.count) of \(list.number("total")) jobs.") }
        return lines + ClockCommand.note(onJobs: jobs, aheadOf: clock)
    }

    private static func row(_ job: JSON) -> [String] {
        let reason = job.shown("reason"), last = job["last"] ?? .null
        let outcome = last["state"] == "retried" ? "success after a retry" : last.shown("state")
        return [
            job.shown("id"), PlainText.short(job.shown("label"), 40),
            "\(job.shown("words")) (\(job.shown("timezone")))",
            reason.isEmpty ? job.shown("next") : "none: \(reasons[reason] ?? reason)",
            last.isNull ? "never" : "\(last.shown("at")) \(Colour(failed: outcome == "failed")(outcome))",
        ]
    }
}
