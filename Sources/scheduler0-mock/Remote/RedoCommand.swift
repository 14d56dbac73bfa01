import ArgumentParser
import WireJSON

/// `redo`: restores a world of a running server to its state before the last `undo`.
struct RedoCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "redo", abstract: "Take back the last undo.",
        discussion: "It works until the next move of the clock, reset or restart. Exits 2 after a later write.")

    @Flag(help: "Discard the later writes. Another 'undo' brings them back.")
    var force = false

    @OptionGroup var remote: RemoteFlags

    func run() throws {
        let client = try remote.connect(missingWorld: .refuse("nothing was redone"))
        let result = try Remote.Undo(from: client.callAndWait("POST", "clock/redo", ["force": .bool(force)]))
        let lines = ["Redone. \(ClockCommand.line(result.clock))"] + UndoCommand.lines(ofWritesIn: result)
        client.print(result.json, or: lines.flatMap(Terminal.fitted))
    }
}
