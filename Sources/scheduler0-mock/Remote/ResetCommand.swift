import ArgumentParser
import ContractReport
import WireJSON

/// `reset`: returns a world of a running server to its seed.
struct ResetCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "reset", abstract: "Discard the world's data and load its seed again.",
        discussion:
            "The seed file is read again. If it is invalid, nothing changes. 'undo' takes a reset back. A named world that does not exist is created."
    )

    @OptionGroup var remote: RemoteFlags

    func run() throws {
        let client = try remote.connect(missingWorld: .create)
        var line = "Reset to the seed."
        let result = try Remote.SeedReload(from: client.call("POST", "seed/reload"))
        for warning in result.warnings { client.note("Warning: \(warning)") }
        if !result.isReloaded, result.seedFile != nil { client.note(result.message) }
        // Only a terminal gets the file's name, because scripts may compare the piped line.
        if result.isReloaded, Terminal.current != nil { line = result.message }
        if try !client.clockHistory().canUndo {
            client.note(
                "This world was too large for the server to keep a copy, so 'undo' cannot take this reset back.")
        } else if Terminal.current != nil {
            client.note("\(client.hint("undo")) takes this reset back.")
        }
        let clock = try client.clock()
        client.print(["clock": clock.json], or: [line, ClockCommand.line(clock)])
    }
}
