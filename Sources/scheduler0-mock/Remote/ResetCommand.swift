import ArgumentParser
import WireJSON

/// `reset`: returns a world of a running server to its seed.
struct ResetCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "reset", abstract: "Discard the world's data and load its seed again.")

    @OptionGroup var remote: RemoteFlags

    func run() throws {
        let client = try remote.connect()
        try client.call("POST", "reset")
        let clock = try client.call("GET", "clock")
        client.print(["clock": clock], or: ["Reset to the seed.", ClockCommand.line(clock)])
    }
}
