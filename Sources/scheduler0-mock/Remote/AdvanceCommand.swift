import ArgumentParser
import ContractReport
import WireJSON

/// `advance`: moves the clock of a running server and prints what ran.
struct AdvanceCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "advance", abstract: "Move the clock forward and run every job that falls due.",
        usage: "scheduler0-mock advance (<duration> | --next | --to <date>) [options]",
        discussion: "A running clock runs on from the new time. Ctrl-C stops the advance at the time it has reached.")

    @Argument(help: "How far to advance, such as 90s, 1h30m, 7d, 1mo or 1y6mo. Months follow the calendar in UTC.")
    var duration: String?

    @Flag(help: "Advance to the next run of any job, and freeze the clock there.")
    var next = false

    @Option(help: ArgumentHelp("Advance to this date, such as 2026-01-01T09:00:00Z.", valueName: "date"))
    var to: String?

    @Flag(help: "Hold the clock at each run of a local executor until its worker reports the result.")
    var waitForWorkers = false

    @OptionGroup var remote: RemoteFlags

    func run() throws {
        var target: JSONObject
        switch (duration, next, to) {
        case (let duration?, false, nil): target = ["by": .string(duration)]
        case (nil, true, nil): target = ["next": 1]
        case (nil, false, let date?): target = ["to": .string(date)]
        default: throw CommandFailure.cannotStart("advance takes one of: a duration such as 1h, --next, --to DATE")
        }
        if waitForWorkers { target["waitForWorkers"] = true }
        let client = try remote.connect()
        // The warning is also printed if the advance is rejected because no job has a next run.
        defer { client.warnOfQuota() }
        let clock = try client.clock()
        let isFrozen = clock.isFrozen
        if try !isFrozen || !client.openWebhooks().pending.isEmpty {
            // The dry run rejects a wrong target while the clock is still untouched. It also waits for the webhooks of an
            // interrupted advance, which this one must not count.
            try client.callAndWait("POST", "clock/advance", .object(JSONObject(target.members + [("dryRun", true)])))
        }
        // The move begins with the freeze, so that an undo lets the clock run again.
        var path = "clock/advance?byJob=true&undoable=\(isFrozen)"
        if !isFrozen { try client.callAndWait("PUT", "clock?undoable=true", ["mode": "frozen"]) }
        if !isFrozen, !next { path += "&thenRate=\(clock.rate ?? 1)" }
        let result = try AdvanceResult(client, waitsForWorkers: waitForWorkers) {
            try Remote.Advance(from: client.callAndWait("POST", path, .object(target), showsClock: true))
        }
        var json = result.response.fields
        json["continued"] = .int(result.continued)
        json["retrying"] = .int(result.retrying)
        if !result.skipped.isEmpty { json["skipped"] = .array(result.skipped.map(\.json)) }
        let table = RunTable(result: result, client: client)
        let stopped = Self.lines(stopped: result.response.stopped)
        client.print(.object(json), or: table.lines + table.skipped + stopped + result.hints + table.totals)
        result.remarks.forEach(client.note)
        try Self.warnOfOtherClock(client)
        if try !client.clockHistory().canUndo {
            client.note(
                "This world is too large for the server to keep a copy, so 'undo' cannot take this advance back.")
        } else if result.failed > 0, result.hasFailedWebhooks {
            client.note(
                "After fixing the handler, use \(client.hint("resend --failed")), or go back with \(client.hint("undo"))."
            )
        }
        if !isFrozen {
            let state = next ? "is now frozen, until \(client.hint("clock run"))" : "runs on from there"
            client.note("The clock \(state); \(client.hint("undo")) takes this advance back.")
        }
    }

    private static func warnOfOtherClock(_ client: ControlClient) throws {
        guard let other = try client.call("GET", "clock/followers").optional("otherClock", as: Remote.OtherClock.self)
        else { return }
        client.note(
            "Warning: the clocks differ. At \(other.at) in the world, your application gave a job the date \(other.date), "
                + "probably by its own clock. To give it the world's, call scheduler0_mock.follow_clock() in Python, "
                + "or start it with 'node --import scheduler0-mock/clock'.")
    }

    /// On a terminal, many jobs with the same reason share a line.
    private static func lines(stopped: [Remote.StoppedJob]) -> [String] {
        guard Terminal.current != nil, stopped.count > 5 else {
            return stopped.map { "Job \($0.jobID) has no next run: \($0.reason)." }
        }
        return Dictionary(grouping: stopped) { $0.reason }.sorted { $0.key < $1.key }.map { reason, jobs in
            "\(PlainText.count(jobs.count, "job has", "jobs have")) no next run: \(reason)."
        }
    }
}
