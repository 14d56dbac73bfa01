import ArgumentParser
import CivilTime
import ContractReport
import Logging
import MockCore
import MockServer
import Sockets
import SweepPlanner

/// `sweep`: reruns a passing command under production events.
struct Sweep: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "sweep",
        abstract: "Rerun passing tests under lost responses, duplicate webhooks and awkward dates.",
        usage: "scheduler0-mock sweep [options] -- command [arguments]",
        discussion: """
            A variant is one rerun with one injected event.
            The command finds the server as it does under exec. Give each test its own world, or reset between tests.
            Exit codes: 0 no findings, 1 findings, 2 the command fails without any variant, or none can be tried.
            """)

    @Flag(help: "Also try every fault at every call and run, and fail on risks.")
    var all = false

    @Option(help: ArgumentHelp("Maximum variants per test. (default: 200)", valueName: "count"))
    var budget: Count?

    @Option(
        help: ArgumentHelp(
            "Time limit of each run. (default: 10s plus five times the passing run)", valueName: "seconds|duration"))
    var timeout: TimeLimit?

    @Option(help: ArgumentHelp("Accept a known finding, such as webhook-twice. Repeatable.", valueName: "cause"))
    var accept: [String] = []

    @Option(help: ArgumentHelp("Do not try this cause, such as daylight-saving. Repeatable.", valueName: "cause"))
    var skip: [String] = []

    @Flag(name: .shortAndLong, help: "Print every command, and list what was reported or skipped.")
    var verbose = false

    @Flag(help: "Explain the rules that a JSON report names.")
    var rules = false

    @Option(help: ArgumentHelp("Run once under this variant, and exit with the command's exit code.", valueName: "id"))
    var variant: String?

    @Option(name: .customLong("world"), help: ArgumentHelp("Apply --variant to this world only.", valueName: "name"))
    var onlyWorld: String?

    @Option(name: .customLong("test"), help: ArgumentHelp("Apply --variant to this test only.", valueName: "name"))
    var onlyTest: String?

    @Option(
        help: ArgumentHelp("Write a recording of each finding to this directory.", valueName: "directory"),
        completion: .directory)
    var save: String?

    @OptionGroup var api: APIFlags

    @OptionGroup var reports: ReportFlags

    @OptionGroup var network: NetworkFlags

    @OptionGroup(title: "HTTPS")
    var https: TLSFlags

    @OptionGroup(title: "Worlds")
    var world: WorldFlags

    @OptionGroup(title: "Log")
    var log: LogFlags

    @Argument(parsing: .postTerminator, help: ArgumentHelp("The command to run, after --.", valueName: "command"))
    var command: [String] = []

    func run() throws {
        if rules {
            guard command.isEmpty else { throw CommandFailure.cannotStart("--rules runs no command; leave one out") }
            Standard.output.write(RulesPage.markdown)
            return
        }
        guard !command.isEmpty else {
            throw CommandFailure.cannotStart("sweep needs a command: scheduler0-mock sweep -- command")
        }
        ChildProcess.prepareSignals()
        DescriptorLimit.raise()
        let environment = Environment.ofProcess
        var options = ServerOptions(
            world: try world.options(environment), logger: try log.logger(environment, default: .error))
        options.port = 0
        options.world.useDefaultOfTests()
        try network.apply(to: &options, environment)
        try https.apply(to: &options, environment)
        let folder = try RecordingFolder(save, environment)
        var runner = SweepRunner(
            command: command, flags: world, options: options, environment: environment, keepsRecordings: folder != nil)
        runner.api = try api.given(environment)
        runner.limit = try environment.value(timeout, "timeout")?.duration
        do {
            if let id = try environment.value(variant, "variant") {
                return try reproduce(Variant(id: id, .builtIn), runner, folder)
            }
            guard onlyWorld == nil else { throw SweepError("--world needs --variant") }
            guard onlyTest == nil else { throw SweepError("--test needs --variant") }
            try withTemporaryFolder { path in
                runner.outputFile = "\(path)/output"
                try sweep(runner, folder, environment)
            }
        } catch let error as SweepError {
            throw CommandFailure.cannotStart(error.description)
        }
    }

    private func sweep(_ runner: SweepRunner, _ folder: RecordingFolder?, _ environment: Environment) throws {
        func causes(_ given: [String], _ option: String) throws -> [String] {
            try environment.list(given, option).flatMap(Environment.items)
        }
        let accepted = try causes(accept, "accept")
        let skipped = try causes(skip, "skip")
        try FaultCatalogue.builtIn.validate(accepted: accepted, skipped: skipped)
        let destinations = try reports.destinations(environment)
        let api = runner.api ?? .standard
        let document = try api.contract
        var report = Report(
            kind: .tests, target: "sweep of \(command[0])", document: document, coverage: Coverage(of: document))
        report.checkedAPI = api
        let all = try environment.isSet(self.all, "all")
        var commandSweep = try CommandSweep(runner, skipping: Causes(skipped), saving: folder)
        let tests = try commandSweep.results(
            all: all, budget: try environment.value(budget, "budget")?.number ?? Plan.defaultBudget,
            accept: accepted,
            hasProfileFile: try world.profileFile.read(environment) != nil)
        let note = "API calls without the header X-Mock-Caller: test count as the application's."
        let style = SummaryStyle(
            acceptOption: "--accept", isVerbose: try environment.isSet(verbose, "verbose"),
            width: Terminal.current?.width, notes: commandSweep.warnings + [note])
        let summary = SweepSummary(tests, style: style, all: all, .builtIn)
        let terminal = destinations.contains { $0.path == nil } ? Standard.error : Standard.output
        terminal.write((summary.lines + [""]).joined(separator: "\n"))
        report.notes = commandSweep.warnings + [note, summary.conclusion]
        report.sweepRows = summary.rows.map {
            SweepRow(
                test: $0.test, variant: $0.variant, outcome: $0.outcome, text: $0.text, command: $0.command,
                rule: $0.rule)
        }
        for each in summary.findings {
            report.add(
                Finding(
                    .sweep, cause: each.cause, message: each.message, advice: each.advice,
                    severity: each.isAccepted ? .accepted : .violation, source: each.test))
        }
        if let problem = summary.problem { report.checks = [Check(name: problem, scenario: "sweep", outcome: .failed)] }
        try ReportFlags.write(report, to: destinations, environment)
        if summary.problem != nil { throw CommandFailure.exit(2) }
        if summary.findings.contains(where: { !$0.isAccepted }) { throw CommandFailure.exit(1) }
    }

    private func reproduce(_ variant: Variant, _ runner: SweepRunner, _ folder: RecordingFolder?) throws {
        guard !all, budget == nil, accept.isEmpty, skip.isEmpty, reports.texts.isEmpty else {
            throw SweepError(
                "--variant runs the command once; leave out --all, --budget, --accept, --skip and --report")
        }
        guard onlyWorld == nil || onlyTest == nil else { throw SweepError("give either --world or --test") }
        let selector = onlyTest.map(TestSelector.named) ?? onlyWorld.map { TestSelector.world(WorldSelector($0)) }
        var run = try runner.run(variant, in: selector)
        var violation: String? { run.uses.lazy.compactMap(\.trace.violation).first }
        // A race condition does not occur in every run, so `webhook-overlap` is tried up to ten times.
        for _ in 1..<(variant == .test(.webhookOverlap) ? 10 : 1) where run.exitCode == 0 {
            run = try runner.run(variant, in: selector)
        }
        if run.exitCode != 0 || violation != nil, let recordings = run.recordings { try folder?.save(recordings) }
        guard let code = run.exitCode else { throw CommandFailure.checkFailed("the command exceeded --timeout") }
        guard code == 0 else { throw CommandFailure.exit(code) }
        if let violation { throw CommandFailure.checkFailed(violation) }
        guard run.uses.contains(where: \.trace.isApplied) else {
            throw SweepError(
                "the command passed, but \(variant.id) never occurred; check --variant, --world and --test")
        }
    }
}
