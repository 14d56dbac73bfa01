import ArgumentParser
import ContractReport
import Logging
import MockCore
import MockServer
import Scheduler0MockUserInput
import SweepPlanner
import WireJSON

/// `replay`: rebuilds a world from its recording.
struct Replay: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "replay",
        abstract: "Rebuild a world from a recording, without the application.",
        discussion: """
            No outside address is called: webhooks get the responses in the recording. With --serve --forward-to, later \
            webhooks go to your application.
            Every step runs, and each difference is listed. In a recording of an older release, an added field or a \
            reworded message of the control API is only noted.
            Exit codes: 0 every response matches, 1 one differs, 2 the recording is damaged or incomplete.
            """)

    @Argument(help: "A file from save, --save, --scheduler0-mock-save or GET /__admin/recording.", completion: .file())
    var file: String

    @Option(help: ArgumentHelp("Stop before this step; steps are numbered from 1.", valueName: "step"))
    var until: Count?

    @Flag(help: "Print the numbered steps instead of replaying them.")
    var list = false

    @Flag(help: "Keep the world open in the web UI until interrupted.")
    var serve = false

    @Option(help: "The address for --serve to listen on. (default: 127.0.0.1)")
    var host: ListenHost?

    @Option(help: "The port for --serve. (default: any free port)")
    var port: Port?

    @OptionGroup(title: "After the replay, with --serve")
    var network: NetworkFlags

    @OptionGroup(title: "Log")
    var log: LogFlags

    func run() throws {
        let environment = Environment.ofProcess
        let (recording, json) = try read()
        if try environment.isSet(list, "list") {
            Standard.output.write(try StepList.lines(of: json).map { $0 + "\n" }.joined())
            if let reason = recording.incomplete { Standard.error.write("It is incomplete, because \(reason).\n") }
            return
        }
        let count = try stepCount(of: recording, until: environment.value(until, "until")?.number)
        let serves = try environment.isSet(serve, "serve")
        var options = ServerOptions(world: WorldOptions(), logger: try log.logger(environment, default: .error))
        options.port = try serves ? environment.value(port, "port")?.number ?? 0 : 0
        if serves, let host = try environment.value(host, "host") {
            options.host = host.name
            // The variable that opens `serve` to the network must not open a replay without the same protection.
            try options.limitAccess(environment)
        }
        guard serves || network.forwardTo == nil else { throw CommandFailure.cannotStart("--forward-to needs --serve") }
        if serves { try network.apply(to: &options, environment) }
        let (target, path) = (options.world.forwardTo, options.world.forwardPath)
        let verdict = try Self.replay(recording, steps: count, options) { server, verdict in
            for line in Self.lines(verdict, recording, count) { Standard.output.write(PlainText.oneLine(line) + "\n") }
            if let target { try await server.handOver(to: target, path: path) }
            if serves { try await Self.serve(server) } else { try await server.stop() }
        }
        if !verdict.differences.isEmpty { throw CommandFailure.exit(1) }
    }

    private func read() throws(CommandFailure) -> (Recording, JSON) {
        do {
            let json = try InputFile(path: Environment.ofProcess.expandingHome(file), kind: .recording).json()
            return (try Recording(json), json)
        } catch {
            throw .cannotStart(error is RecordingError ? "cannot replay \(file): \(error)" : "\(error)")
        }
    }

    private func stepCount(of recording: Recording, until: Int?) throws(CommandFailure) -> Int {
        let total = recording.stepCount
        if let reason = recording.incomplete, until ?? .max > total {
            let advice = total > 0 ? "; --until \(total) replays the steps it has" : ""
            throw .cannotStart("cannot replay \(file): the recording is incomplete, because \(reason)\(advice)")
        }
        guard let until else { return total }
        guard until <= total + 1 else { throw .cannotStart("--until \(until): \(file) has \(counted(total, "step"))") }
        return until - 1
    }

    /// Replays in a server of its own, which `finish` has to stop.
    static func replay(
        _ recording: Recording, steps: Int, _ options: ServerOptions,
        finish: @escaping @Sendable (RunningServer, ReplayVerdict) async throws -> Void
    ) throws -> ReplayVerdict {
        try withTemporaryFolder { folder in
            var options = options
            options.instruments.replay = recording
            options.world.backupDirectory = folder
            return try waitFor { [options] in
                let server = try await MockServer.startForCommand(options)
                let verdict = try await server.replay(recording, steps: steps)
                try await finish(server, verdict)
                return verdict
            }
        }
    }

    private static func serve(_ server: RunningServer) async throws {
        StopRequest.handle { _ in _ = Task { try await server.stop() } }
        Standard.output.write("scheduler0-mock listening on \(server.baseURL)\n")
        try await server.waitUntilStopped()
    }

    private static func lines(_ verdict: ReplayVerdict, _ recording: Recording, _ count: Int) -> [String] {
        let notes = verdict.notes.map { "Note: \($0)" }
        let differences = verdict.differences.enumerated().map { index, difference in
            "\(index == 0 ? "First difference" : "Difference") at \(difference)"
        }
        let gaps = verdict.unansweredWebhooks(inFirst: count).map {
            "The recording ends before the handler responded to \($0)."
        }
        var result = "Replayed \(count) of \(counted(recording.stepCount, "step"))"
        if differences.isEmpty {
            result += notes.isEmpty ? ": every response matches." : ". The recording differs only as noted."
        } else {
            result += ": \(counted(differences.count, "difference"))."
        }
        if recording.release != mockServerVersion, !(notes + differences).isEmpty {
            result += " It was recorded by \(recording.release), and this is \(mockServerVersion)."
        }
        return notes + differences + gaps + [result]
    }
}
