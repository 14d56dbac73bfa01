import ArgumentParser
import ContractReport
import Logging
import MockCore
import MockServer
import Sockets
import WireJSON

/// `exec`: runs a command beside a server of its own.
struct Exec: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "exec",
        abstract: "Run a command against a fresh server on a free port, and report on its requests.",
        usage: "scheduler0-mock exec [options] -- command [arguments]",
        discussion: """
            The command finds the server in SCHEDULER0_BASE_URL, SCHEDULER0_API_KEY, SCHEDULER0_API_SECRET, \
            SCHEDULER0_ACCOUNT_ID, SCHEDULER0_USERNAME and SCHEDULER0_PASSWORD. The pytest plugin uses this server \
            and its settings.
            The exit code is the command's, or 128+n if signal n ended it. If the command succeeded, it is 1 for a \
            request that would do harm in production, a failed webhook, a missing handler, an unknown route, a \
            misspelt field or a failed Verdict option. It is 2 if nothing reached the mock, unless \
            --min-operations is 0.
            """)

    @OptionGroup var network: NetworkFlags

    @OptionGroup(title: "HTTPS")
    var https: TLSFlags

    @OptionGroup(title: "Worlds")
    var world: WorldFlags

    @OptionGroup(title: "Verdict")
    var verdict: VerdictFlags

    @OptionGroup(title: "Verdict")
    var strictMode: StrictFlag

    @OptionGroup var reports: ReportFlags

    @Option(
        help: ArgumentHelp("If the run fails, write a recording of each world here.", valueName: "directory"),
        completion: .directory)
    var save: String?

    @OptionGroup(title: "Log")
    var log: LogFlags

    @Argument(parsing: .postTerminator, help: ArgumentHelp("The command to run, after --.", valueName: "command"))
    var command: [String] = []

    func run() throws {
        guard !command.isEmpty else {
            throw CommandFailure.cannotStart("exec needs a command: scheduler0-mock exec -- command")
        }
        ChildProcess.prepareSignals()
        DescriptorLimit.raise()
        let environment = Environment.ofProcess
        var options = ServerOptions(
            world: try world.options(environment), logger: try log.logger(environment, default: .warning))
        options.port = 0
        options.world.useDefaultOfTests()
        if let line = options.world.assumeLevel(for: command.first, environment) {
            Standard.error.write("scheduler0-mock exec: \(line)\n")
        }
        try network.apply(to: &options, environment)
        try https.apply(to: &options, environment)
        let folder = try RecordingFolder(save, environment)
        if folder != nil { options.instruments.archive = RecordingArchive() }
        let destinations = try reports.destinations(environment)
        let api = try verdict.api.given(environment)
        var report = try LiveReport.emptyReport(of: api ?? .standard)
        try verdict.apply(to: &report, environment)
        if options.world.strictContract { report.severities[.response] = .violation }
        let isStrict = try strictMode.choice(environment)
        if isStrict == true { report.applyStrictMode() }
        report.failsOnGraveFindings = isStrict != false
        options.instruments.report = report

        let server = try waitFor { [options] in try await MockServer.startForCommand(options) }
        let result = Result {
            var variables = try ExecEnvironment.variables(server, options, environment)
            let accepted = report.acceptedDifferences.sorted()
            variables["SCHEDULER0_EXEC"] =
                try Self.pluginInstructions(
                    server, world, options.world, environment, api: api, accepting: accepted,
                    isStrict: strictMode.strict
                )
                .text
            return try CommandTrust.with(options, variables) {
                try ChildProcess(command: command, environment: $0).wait()
            }
        }
        try waitFor { try await server.stop() }
        let exitCode = try result.get()

        report = server.statistics.liveReport.report ?? report
        if exitCode != 0 {
            report.checks.append(Check(name: "exited with code \(exitCode)", scenario: "command", outcome: .failed))
            report.isInterrupted = StopRequest.latest != nil || exitCode == Interruptible.exitCode
            report.countStrictFailures()
        }
        let isUnused = exitCode == 0 && server.statistics.requestsServed == 0 && isStrict != false
        if isUnused, report.operationGate.minimum == nil {
            report.incompleteness = "the command sent no request to the mock; if that is meant, add --min-operations 0"
        }
        Standard.error.write(
            RunSummary(report).text(
                prefix: "scheduler0-mock exec: ", showsCoverage: !destinations.isEmpty || report.hasMinimum))
        if case let worlds = server.statistics.worldsStoppedByQuota, worlds > 0 {
            Standard.error.write(
                "scheduler0-mock exec: the execution quota stopped jobs in \(PlainText.count(worlds, "world", "worlds")); "
                    + "--execution-quota unlimited lifts it\n")
        }
        let written = Result { try ReportFlags.write(report, to: destinations, environment) }
        let saved = Result {
            if report.hasFailed, let archive = options.instruments.archive { try folder?.save(archive) }
        }
        var isFileMissing = false
        for case .failure(let error) in [written, saved] {
            isFileMissing = true
            Standard.error.write("scheduler0-mock exec: \((error as? CommandFailure)?.message ?? "\(error)")\n")
        }
        if isFileMissing, exitCode == 0 { throw CommandFailure.exit(2) }
        if report.hasFailed { throw CommandFailure.exit(exitCode == 0 ? 1 : exitCode) }
        if let gap = report.incompleteness { throw CommandFailure.cannotStart("exec: \(gap)") }
    }

    /// Tells the pytest plugin to use this server, and which of its own defaults not to apply.
    static func pluginInstructions(
        _ server: RunningServer, _ world: WorldFlags, _ options: WorldOptions, _ environment: Environment,
        api: APIName?, accepting differences: [String] = [], isStrict: Bool = false
    ) throws(CommandFailure) -> JSON {
        var seed: JSON = [:]
        if case .document(let document, _) = options.seed { seed = document }
        let mode = try environment.value(world.clock, "clock")
        let now = try environment.value(world.now, "now")
        let command = CommandLine.ownArguments(without: ["--report", "--save", "--min-coverage", "--min-operations"])
        let read = environment.variables.filter { $0.key.hasPrefix(Environment.prefix) }.sorted { $0.key < $1.key }
        let variables = JSONObject(read.map { (key: $0.key, value: JSON.string($0.value)) })
        return [
            "variables": .object(variables),
            "command": .array(command.map(JSON.string)),
            "url": .string(server.baseURL), "settings": options.chosenSettings,
            "apiLevel": options.chosenSettings["apiLevel"] ?? seed["settings"]?["apiLevel"] ?? .null,
            "profile": options.chosenSettings["profile"] ?? seed["settings"]?["profile"] ?? .null,
            "clock": .bool(mode == .real || now != nil || seed["clock"] != nil),
            "api": api.map { .string($0.rawValue) } ?? .null,
            "acceptDifferences": .array(differences.map(JSON.string)), "strict": .bool(isStrict),
        ]
    }
}
