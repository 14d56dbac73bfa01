import ArgumentParser
import ContractReport
import Logging
import MockCore
import MockServer
import Scheduler0MockUserInput
import WireJSON

/// `save`: writes the recording of a world of a running server.
struct SaveCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "save", abstract: "Write the world's recording to a file, for example for a bug report.",
        discussion: "Secrets are replaced by stand-ins. Read the file with 'scheduler0-mock replay'.")

    @Argument(help: "The file to write; - for standard output.", completion: .file())
    var file: String

    @OptionGroup var remote: RemoteFlags

    private var output: OutputFile { OutputFile(path: Environment.ofProcess.expandingHome(file), option: "save") }

    func run() throws {
        let replacesFile = file != "-" && output.hasContents
        let client = try remote.connect(missingWorld: .refuse(replacesFile ? "\(file) was not replaced" : nil))
        let remedy = "\(client.hint("reset")) starts a new one from the seed; repeat the steps and save again."
        let (response, inputs) = try waitFor { try await client.recording() }
        if replacesFile, let source = output.identity.flatMap({ InputPaths.source(of: $0, in: inputs) }) {
            try output.checkReplaceable()
            throw CommandFailure.cannotStart(
                "save: \(file) was not replaced: it is the server's \(source). Choose another name.")
        }
        let recording = try Remote.RecordingSummary(from: response)
        let steps = recording.stepCount
        if let reason = recording.incomplete, replacesFile {
            let otherName = steps > 0 ? " To save the steps that it has, choose another name." : ""
            throw CommandFailure.cannotStart(
                "save: \(file) was not replaced: the new recording is incomplete, because \(reason). "
                    + remedy + otherName)
        }
        let old: JSON? = replacesFile ? try? InputFile(path: output.path, kind: .recording).json() : .none
        if let old, RecordedActivity(recording.json).isPoorer(than: RecordedActivity(old)) {
            throw CommandFailure.cannotStart(
                "save: \(file) was not replaced: nothing has happened in this world since its recording began, as at a "
                    + "start or a reset. Check --url and --world, or choose another name.")
        }
        // The replay may take long, so a file that replaces no recording is written first.
        lazy var problem = Self.problem(of: recording.json, interruption: old == .none ? "skips this" : "saves nothing")
        if let old, let problem, Self.problem(of: old, interruption: "saves nothing") == nil {
            throw CommandFailure.cannotStart(
                "save: \(file) was not replaced. \(problem). To save it anyway, choose another name.")
        }
        try write(recording.json.prettyPrinted() + "\n")
        if file != "-" {
            client.print(
                [
                    "file": .string(file), "steps": .int(steps),
                    "incomplete": recording.incomplete.map(JSON.string) ?? .null,
                ],
                or: ["Saved \(PlainText.count(Int(steps), "step", "steps")) to \(PlainText.oneLine(file))."])
        }
        if let omitted = recording.start?.omittedSteps {
            client.note("The recording has the latest steps. It begins with the state after the first \(omitted).")
        }
        if let problem { client.note("\(problem). \(remedy)") }
    }

    private func write(_ text: String) throws(CommandFailure) {
        if file == "-" {
            // Escaping is for a terminal. In a file it would change what is replayed.
            let output = Standard.output
            let isWritten = output.isTerminal ? output.write(text) : output.write(Array(text.utf8))
            guard isWritten else { throw .cannotStart("save: standard output cannot be written") }
        } else {
            try output.prepare()
            try output.write(text)
        }
    }

    /// Returns why the recording does not replay, or nil if it does. It is replayed now, while the user can still
    /// repeat the steps. `interruption` says what Ctrl-C does meanwhile.
    private static func problem(of saved: JSON, interruption: String) -> String? {
        if let reason = saved["incomplete"]?.stringValue { return "The recording is incomplete, because \(reason)" }
        var options = ServerOptions(
            world: WorldOptions(), logger: Logger(label: "save") { _ in SwiftLogNoOpLogHandler() })
        options.port = 0
        let notice = Task {
            try await Task.sleep(for: .seconds(2))
            if Standard.error.isTerminal { Standard.error.write("Checking that it replays; Ctrl-C \(interruption).\n") }
        }
        defer { notice.cancel() }
        do {
            let recording = try Recording(saved)
            let verdict = try Replay.replay(recording, steps: recording.stepCount, options) { server, _ in
                try await server.stop()
            }
            return verdict.differences.first.map { "The recording does not replay past \($0)" }
        } catch {
            return "The recording does not replay: \((error as? CommandFailure)?.message ?? "\(error)")"
        }
    }
}
