import ArgumentParser
import WireJSON

/// `undo`: restores a world of a running server to its state before the clock was moved.
struct UndoCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "undo", abstract: "Go back to before the last move of the clock.",
        discussion: """
            A move is an advance, 'clock freeze DATE', or a move in the web UI. Repeat the command to go further back. \
            Exits 2 if jobs, other data, settings or faults have changed since.
            """)

    @Flag(help: "Go back to before the first move since the clock was last running.")
    var all = false

    @Flag(help: "Discard what has changed since.")
    var force = false

    @OptionGroup var remote: RemoteFlags

    func run() throws {
        let client = try remote.connect(refusingNewWorld: "nothing was undone")
        let result = try Remote.Undo(
            from: client.callAndWait("POST", "clock/undo", ["all": .bool(all), "force": .bool(force)]))
        var lines = ["Undone. \(ClockCommand.line(result.clock))"] + result.discarded.map { "Discarded: \($0)." }
        if !result.discarded.isEmpty { lines.append("A new row may get the ID of a discarded one.") }
        lines.append("The undone runs will happen again, so your application will see the same webhook keys again.")
        if all, let first = try client.clockHistory().firstTime {
            lines.append(
                "Moves from before the clock last ran remain; \(client.hint("undo --all")) returns to \(first).")
        }
        client.print(result.json, or: lines.flatMap(Terminal.fitted))
    }
}
