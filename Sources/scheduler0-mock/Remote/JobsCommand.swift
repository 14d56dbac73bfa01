import ArgumentParser
import CivilTime
import ContractReport
import WireJSON

/// `jobs`: the jobs of a running server.
struct JobsCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "jobs",
        abstract: "List the jobs with their schedules, next runs and last outcomes, or describe one.")

    @Argument(help: "A job to describe: its data, executor, next runs, last runs and their responses.")
    var id: String?

    @OptionGroup var filter: JobFilter

    @OptionGroup var remote: RemoteFlags

    func validate() throws {
        guard id == nil || filter.isEmpty else { throw ValidationError("give either a job's ID or filters, not both") }
    }

    func run() throws {
        let client = try remote.connect()
        if let id {
            let job = try ListedJob(Self.job(id, client), open: client.openWebhooks())
            let description = try JobDescription(job, client)
            client.print(description.json, or: description.lines)
        } else {
            let list = try client.jobList()
            let open = try client.openWebhooks()
            let resent: [Remote.ResentRun] = try client.call("GET", "deliveries/failed").optional("resent") ?? []
            let jobs = list.jobs.map { ListedJob($0, open: open, resent: resent) }.filter(filter.matches)
            let total = list.total
            var json: JSONObject = ["total": .int(total), "jobs": .array(jobs.map(\.row.json))]
            if !open.pending.isEmpty { json["pending"] = .array(open.pending.map(\.json)) }
            if !open.held.isEmpty { json["held"] = .array(open.held.map(\.json)) }
            try client.print(.object(json), or: lines(jobs, of: total, client))
        }
        client.warnOfQuota()
    }

    private static func job(_ id: String, _ client: ControlClient) throws -> Remote.Job {
        do { return try client.job(id) } catch CommandFailure.cannotStart(let text) where text.hasSuffix("lists them") {
            throw CommandFailure.cannotStart("\(text), and --search finds text")
        }
    }

    private func lines(_ jobs: [ListedJob], of total: Int64, _ client: ControlClient) throws -> [String] {
        let clock = try client.clock()
        guard !jobs.isEmpty else { return [total == 0 ? "No jobs." : "No job matches."] }
        let isTerminal = Terminal.current != nil
        let isLong = jobs.count > Terminal.maximumRows
        let now = clock.now.instant
        var table = Table(header: ["ID", "DATA", "SCHEDULE", "NEXT RUN", "LAST RUN"])
        table.rows += jobs.map { isTerminal ? $0.terminalCells(now: now, isOneLine: isLong) : $0.pipedCells }
        var notes: [String] = []
        if total > (isTerminal ? jobs.count : ControlClient.maximumRows) {
            notes.append("Showing \(jobs.count) of \(total) jobs.")
        }
        if isTerminal, isLong, filter.isEmpty {
            notes += [Self.totals(jobs), "Filter with --outcome, --status or --search; 'jobs ID' describes one."]
        }
        if isTerminal { notes.append(ClockCommand.line(clock)) }
        notes += try ClockCommand.note(onJobs: jobs.map(\.row), aheadOf: clock, client)
        return table.lines() + notes.flatMap(Terminal.fitted)
    }

    private static func totals(_ jobs: [ListedJob]) -> String {
        let counts: KeyValuePairs<String, Int> = [
            "jobs": jobs.count, "failed": jobs.count(where: { $0.last?.hasFailed == true }),
            "running": jobs.count(where: \.isRunning), "retrying": jobs.count(where: \.isRetrying),
            "inactive": jobs.count(where: { $0.status == "inactive" }),
        ]
        return counts.filter { $0.value > 0 }.map { "\($0.value) \($0.key)" }.joined(separator: ", ") + "."
    }
}
