import ArgumentParser
import OpenAPIContract
import WireJSON

/// `pause`: makes a job of a running server inactive.
struct PauseCommand: ParsableCommand {
    static let configuration = CommandConfiguration(commandName: "pause", abstract: "Make a job inactive.")

    @OptionGroup var target: JobTarget

    func run() throws { try target.setStatus("inactive") }
}

/// `resume`: makes a job of a running server active again.
struct ResumeCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "resume", abstract: "Make a job active again and print its next run.")

    @OptionGroup var target: JobTarget

    func run() throws { try target.setStatus("active") }
}

/// The arguments of `pause` and `resume`.
struct JobTarget: ParsableArguments {
    @Argument(help: "The job's ID, as 'scheduler0-mock jobs' lists it.")
    var job: String

    @OptionGroup var remote: RemoteFlags

    fileprivate func setStatus(_ status: JSON) throws {
        let client = try remote.connect()
        let row = try Remote.Job(from: client.call("PUT", "jobs/\(PercentEncoding.segment(job))", ["status": status]))
        var line = "Job \(row.id) is \(ListedJob(row).status)."
        if status == "active" { line += " Next run: \(ListedJob(row).noNextRun ?? row.next?.description ?? "")" }
        client.print(row.json, or: Terminal.fitted(line))
    }
}
