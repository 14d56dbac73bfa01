import ArgumentParser
import ContractReport
import WireJSON

#if canImport(FoundationEssentials)
    import FoundationEssentials
#else
    import Foundation
#endif

/// `save`: writes the recording of a world of a running server.
struct SaveCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "save", abstract: "Write the world's recording to a file, for example for a bug report.",
        discussion: "Secrets are replaced by stand-ins. Read the file with 'scheduler0-mock replay'.")

    @Argument(help: "The file to write; - for standard output.", completion: .file())
    var file: String

    @OptionGroup var remote: RemoteFlags

    func run() throws {
        let client = try remote.connect()
        let recording = try client.call("GET", "recording"), text = recording.prettyPrinted() + "\n"
        if !recording.shown("incomplete").isEmpty {
            client.note(
                "The recording is incomplete, because \(recording.shown("incomplete")). "
                    + "'scheduler0-mock reset' starts a new one.")
        }
        guard file != "-" else {
            Standard.output.write(text)
            return
        }
        let url = URL(fileURLWithPath: file)
        do {
            try? FileManager.default.createDirectory(
                at: url.deletingLastPathComponent(), withIntermediateDirectories: true)
            try Data(text.utf8).write(to: url)
        } catch {
            throw CommandFailure.cannotStart("cannot write \(file)")
        }
        let steps = recording.number("stepCount")
        client.print(
            ["file": .string(file), "steps": .int(steps), "incomplete": recording["incomplete"] ?? .null],
            or: ["Saved \(PlainText.count(Int(steps), "step", "steps")) to \(PlainText.oneLine(file))."])
    }
}
