import ArgumentParser
import WireJSON

/// `undo`: restores a world of a running server to its state before the clock was moved or it was reset.
struct UndoCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "undo", abstract: "Go back to before the last move of the clock or reset.",
        discussion: """
            A move is an advance, 'clock freeze DATE', or a move in the web UI. Repeat the command to go further back. \
            Exits 2 after a later write, unless your application made it while it handled a webhook.
            """)

    @Flag(help: "Go back to before the first move since the clock last showed the real time.")
    var all = false

    @Flag(help: "Discard the later writes. 'redo' brings them back.")
    var force = false

    @OptionGroup var remote: RemoteFlags

    func run() throws {
        let client = try remote.connect(missingWorld: .refuse("nothing was undone"))
        let result = try Remote.Undo(
            from: client.callAndWait("POST", "clock/undo", ["all": .bool(all), "force": .bool(force)]))
        let opening = result.wasReset ? "The reset is undone." : "Undone."
        var lines = ["\(opening) \(ClockCommand.line(result.clock))"] + Self.lines(ofWritesIn: result)
        let history = try client.clockHistory()
        if !result.discarded.isEmpty, history.canRedo {
            lines.append("\(client.hint("redo")) brings everything back, until the next move, reset or restart.")
        }
        if !result.wasReset {
            lines.append("The undone runs will happen again, so your application will see the same webhook keys again.")
        }
        if all, !result.wasReset, !history.endsWithReset, let first = history.firstTime {
            lines.append(
                "Moves from before the clock last showed the real time remain; \(client.hint("undo --all")) returns to \(first)."
            )
        }
        client.print(result.json, or: lines.flatMap(Terminal.fitted))
    }

    static func lines(ofWritesIn result: Remote.Undo) -> [String] {
        [("Taken back from your application", result.takenBack), ("Discarded", result.discarded)]
            .filter { !$1.isEmpty }.map { "\($0): \($1.joined(separator: ", "))." }
    }
}
