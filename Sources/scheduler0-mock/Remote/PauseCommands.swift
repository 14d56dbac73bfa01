import ArgumentParser
import WireJSON

/// `pause`: makes jobs of a running server inactive.
struct PauseCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "pause", abstract: "Make jobs inactive.",
        discussion: "If one of the IDs is unknown, no job is paused.")

    @OptionGroup var target: JobArguments

    func run() throws { try target.setStatus("inactive") }
}

/// `resume`: makes jobs of a running server active again.
struct ResumeCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "resume", abstract: "Make jobs active again and print their next runs.",
        discussion: "If one of the IDs is unknown, no job is resumed.")

    @OptionGroup var target: JobArguments

    func run() throws { try target.setStatus("active") }
}

extension JobArguments {
    fileprivate func setStatus(_ status: JSON) throws {
        let (client, paths) = try paths(otherwise: "no job was changed")
        try client.forEach(paths, listedAs: jobs.count > 1 ? "jobs" : nil) { path in
            let row = try Remote.Job(from: client.call("PUT", path, ["status": status]))
            var line = "Job \(row.id) is \(ListedJob(row).status)."
            if status == "active" { line += " Next run: \(ListedJob(row).noNextRun ?? row.next?.description ?? "")" }
            return SingleResult(json: row.json, lines: Terminal.fitted(line))
        }
    }
}
