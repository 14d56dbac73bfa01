import ArgumentParser
import OpenAPIContract
import WireJSON

/// `delete`: deletes jobs of a running server.
struct DeleteCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "delete", abstract: "Delete jobs.",
        discussion: "If one of the IDs is unknown, no job is deleted.")

    @Argument(help: ArgumentHelp("A job's ID, as 'scheduler0-mock jobs' lists it.", valueName: "job"))
    var jobs: [String]

    @OptionGroup var remote: RemoteFlags

    func run() throws {
        let client = try remote.connect(refusingNewWorld: "no job was deleted")
        var ids: [Remote.JobID] = []
        for job in jobs {
            let id = try client.call("GET", "\(Self.path(job))/schedule").required("jobId", as: Remote.JobID.self)
            if !ids.contains(id) { ids.append(id) }
        }
        var deleted: [Remote.JobID] = []
        // A job can end while the others are being deleted, so the result is printed also after an error.
        defer {
            client.print(["deleted": .array(deleted.map(\.json))], or: deleted.map { "Job \($0) is deleted." })
        }
        for id in ids {
            try client.call("DELETE", Self.path(id.text))
            deleted.append(id)
        }
    }

    private static func path(_ job: String) -> String { "jobs/\(PercentEncoding.segment(job))" }
}
