import ArgumentParser
import ContractReport
import WireJSON

/// `export`: copies an account of any Scheduler0 server into a seed.
struct ExportCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "export", abstract: "Print a seed with the projects, executors and jobs of a cluster's account.",
        discussion: """
            Sends GET requests only and copies no credential. In the copy, api-key / api-secret authenticates, \
            and webhooks go to built-in sinks unless the server runs with --forward-to.
            """)

    @OptionGroup var source: ContractTargetFlags

    @Flag(help: "Copy the data of jobs and the commands of executors with the secrets in them.")
    var keepData = false

    func run() throws {
        let keepsData = try Environment.ofProcess.isSet(keepData, "keep-data")
        let reader = try AccountReader(source.target(.ofProcess))
        let seed = try waitFor {
            let (projects, executors, jobs) = try await reader.read()
            return ExportedSeed(
                account: reader.account, projects: projects, executors: executors, jobs: jobs, keepsData: keepsData)
        }
        for note in seed.notes { Standard.error.write("note: \(PlainText.oneLine(note))\n") }
        guard Standard.output.write(seed.json.prettyPrinted() + "\n") else {
            throw CommandFailure.cannotStart("the seed could not be written to standard output")
        }
    }
}
