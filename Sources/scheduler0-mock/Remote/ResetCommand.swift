import ArgumentParser
import ContractReport
import WireJSON

/// `reset`: returns a world of a running server to its seed.
struct ResetCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "reset", abstract: "Discard the world's data and load its seed again.",
        discussion: "The seed file is read again. If it is invalid, nothing changes.")

    @OptionGroup var remote: RemoteFlags

    func run() throws {
        let client = try remote.connect()
        let result = try client.call("POST", client.isOlderServer ? "reset" : "seed/reload")
        for warning in result.rows("warnings") { client.note("Warning: \(warning.stringValue ?? "")") }
        let clock = try client.call("GET", "clock")
        let isSkipped = result["reloaded"] == false && !result.shown("seedFile").isEmpty
        if isSkipped { client.note(result.shown("message")) }
        // Only a terminal gets the file's name, because scripts may compare the piped line.
        let namesFile = Terminal.current != nil && result["reloaded"] == true
        let line = namesFile ? result.shown("message") : "Reset to the seed."
        client.print(["clock": clock], or: [line, ClockCommand.line(clock)])
    }
}
