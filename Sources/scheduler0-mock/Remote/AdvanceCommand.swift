import ArgumentParser
import ContractReport
import WireJSON

/// `advance`: moves the clock of a running server and prints what ran.
struct AdvanceCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "advance", abstract: "Move the clock forward and run every job that falls due.",
        usage: "scheduler0-mock advance (<duration> | --next | --to <date>) [options]",
        discussion: "A running clock is frozen first. Ctrl-C stops the advance at the time it has reached.")

    @Argument(help: "How far to advance, such as 90s, 1h30m or 7d.")
    var duration: String?

    @Flag(help: "Advance to the next run of any job.")
    var next = false

    @Option(help: ArgumentHelp("Advance to this date, such as 2026-01-01T09:00:00Z.", valueName: "date"))
    var to: String?

    @OptionGroup var remote: RemoteFlags

    func run() throws {
        let target: JSONObject
        switch (duration, next, to) {
        case (let duration?, false, nil): target = ["by": .string(duration)]
        case (nil, true, nil): target = ["next": 1]
        case (nil, false, let date?): target = ["to": .string(date)]
        default: throw CommandFailure.cannotStart("advance takes one of: a duration such as 1h, --next, --to DATE")
        }
        let client = try remote.connect()
        // Also when the advance is rejected because no job has a next run.
        defer { client.warnOfQuota() }
        if try client.call("GET", "clock")["mode"] != "frozen" {
            // The dry run rejects a wrong target while the clock is still untouched.
            try client.call("POST", "clock/advance", .object(JSONObject(target.members + [("dryRun", true)])))
            let now = try client.call("PUT", "clock", ["mode": "frozen"]).date("now")
            client.note("The clock is now frozen at \(now); 'scheduler0-mock clock real' restarts it.")
        }
        let table = try RunTable(client)
        let result = try waitFor {
            let progress = Task { try await Self.showProgress(client) }
            defer { progress.cancel() }
            return try await client.send("POST", "clock/advance", .object(target), timeout: .seconds(1_000_000))
        }
        let summary =
            "Advanced to \(result.date("to")): \(PlainText.count(Int(result.number("fired")), "run", "runs")), "
            + "\(result.number("succeeded")) succeeded, \(result.number("failed")) failed."
        let stopped = Self.lines(stopped: result.rows("stopped"))
        try client.print(result, or: table.lines(after: result) + stopped + [summary])
    }

    /// On a terminal, many jobs with the same reason share a line.
    private static func lines(stopped: [JSON]) -> [String] {
        guard Terminal.current != nil, stopped.count > 5 else {
            return stopped.map { "Job \($0.shown("jobId")) has no next run: \($0.shown("reason"))." }
        }
        return Dictionary(grouping: stopped) { $0.shown("reason") }.sorted { $0.key < $1.key }.map { reason, jobs in
            "\(PlainText.count(jobs.count, "job has", "jobs have")) no next run: \(reason)."
        }
    }

    private static func showProgress(_ client: ControlClient) async throws {
        while true {
            try await Task.sleep(for: .seconds(2))
            Standard.error.write("Advancing: reached \(try await client.send("GET", "clock").date("now"))\n")
        }
    }
}
