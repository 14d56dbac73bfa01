import ArgumentParser
import WireJSON

/// `delete`: deletes jobs of a running server.
struct DeleteCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "delete", abstract: "Delete jobs.",
        discussion: "If one of the IDs is unknown, no job is deleted.")

    @OptionGroup var target: JobArguments

    func run() throws {
        let (client, ids) = try target.checked(otherwise: "no job was deleted")
        var deleted: [Remote.JobID] = []
        // A job can end while the others are being deleted, so the result is printed also after an error.
        defer {
            client.print(["deleted": .array(deleted.map(\.json))], or: deleted.map { "Job \($0) is deleted." })
        }
        for id in ids {
            try client.call("DELETE", JobArguments.path(id.text))
            deleted.append(id)
        }
    }
}
