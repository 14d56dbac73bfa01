import ArgumentParser
import ContractReport
import ContractSuite
import HTTPSyntax
import MockCore
import MockServer
import Scheduler0MockUserInput

/// `contract`: checks a server, or recorded traffic, against the contract.
struct Contract: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "contract",
        abstract: "Check a server, or recorded traffic, against the contract.",
        discussion: """
            The URL and credentials are also read from SCHEDULER0_BASE_URL, SCHEDULER0_API_KEY, SCHEDULER0_API_SECRET, \
            SCHEDULER0_ACCOUNT_ID, SCHEDULER0_USERNAME and SCHEDULER0_PASSWORD, which `exec` sets for its command. \
            They give no login if --base-url names another server.
            With --har, --base-url selects the requests to check.
            By default the suite stays in the given account, sends no prompt, and creates no job on a single node. It \
            lists the checks that it skipped. Against this mock it needs only a login, and works in a temporary world.
            Violations with the same cause are reported as one finding. Those in a baseline do not fail the run.
            Exit codes: 0 no violations, 1 violations, 2 nothing or no job could be checked, 130 interrupted.
            """)

    @OptionGroup(title: "Server")
    var server: ContractTargetFlags

    @Option(
        parsing: .upToNextOption,
        help: ArgumentHelp(
            "Check recorded traffic (one or more HAR 1.2 files) instead of a server.", valueName: "file"),
        completion: .file()
    )
    var har: [String] = []

    @Flag(help: "With --har: also fail on requests that violate the OpenAPI document.")
    var strictRequests = false

    @OptionGroup var ignored: IgnoredInputFlags

    @Option(
        help: ArgumentHelp(
            "Run only these scenarios (comma-separated names or prefixes). See --list.", valueName: "names"))
    var only: String?

    @Option(
        help: ArgumentHelp(
            "Skip these scenarios (comma-separated names or prefixes).", valueName: "names"))
    var except: String?

    @Flag(help: "List the scenarios and exit.")
    var list = false

    @Flag(help: "Stop after the first failure.")
    var failFast = false

    @OptionGroup var pace: PaceFlags

    @OptionGroup var webhooks: WebhookFlags

    @Option(help: ArgumentHelp("Seed for scenario order and test data. (default: 0)", valueName: "number"))
    var seed: UInt64?

    @Flag(
        help: """
            The cluster is for testing, and nobody needs it meanwhile: also create jobs, send prompts \
            and, without --account-id, work in accounts of the suite's own, which cannot be deleted.
            """)
    var testCluster = false

    @Flag(help: "Create no job, and give a verdict on the rest. This is for a cluster that is in use.")
    var noJobs = false

    @Flag(help: "Let jobs run in your own account, which spends some of its executions.")
    var runJobs = false

    @Flag(
        help: """
            Only for a cluster that can be thrown away: also rotate secrets, restore a backup, exhaust quotas, crash \
            request handlers, and finally end the node. With --account-id, nothing that changes the cluster is sent. \
            Implies --test-cluster.
            """)
    var mayHarm = false

    @Option(
        help: ArgumentHelp(
            "Exit 1 if coverage of the reachable documented responses is lower.", valueName: "percent"))
    var minCoverage: Percentage?

    @Option(
        help: """
            Validate against the API documentation (documented), or also accept and list the real server's known \
            deviations (server). (default: documented, or for this mock the quirks that it has on)
            """)
    var profile: SuiteOptions.Profile?

    @OptionGroup var profileFile: ProfileFileFlags

    @OptionGroup var baseline: BaselineFlags

    @OptionGroup var document: DocumentFlags

    @OptionGroup var reports: ReportFlags

    func run() throws {
        if list { return Self.printScenarios() }
        let environment = Environment.ofProcess
        let destinations = try reports.destinations(environment)
        if let path = try environment.path(har.first, "har") {
            _ = try webhooks.listen(environment, isNeeded: false)
            return try check(har: path, destinations, environment)
        }
        if case let api = try document.api.chosen(environment), api != .standard {
            throw CommandFailure.cannotStart(
                "contract: the suite has no scenarios for \(api.title); to check a running application, send its "
                    + "traffic through 'scheduler0-mock proxy --api \(api.rawValue) --target URL', or pass --har FILE")
        }
        let target = try server.target(environment)
        let (contract, source) = try document.document(environment)
        var options = try options(environment)
        let receiver = try webhooks.listen(environment, isNeeded: options.selects("webhooks"))
        defer { withExtendedLifetime(receiver) {} }
        options.inbox = receiver?.inbox
        let suite = Suite(
            target: target, options: options, document: contract, source: source,
            builtInDocument: try APIDocument.forCommand().contract, wall: { WallClock().now })
        let (report, isInterrupted) = try Interruptible.run { progress in
            do throws(CouldNotRun) {
                return try await suite.run(progress: progress)
            } catch {
                throw CommandFailure.cannotStart("contract: \(error)")
            }
        }
        // These notes are printed in full, because the terminal report shortens long ones.
        for note in report.notes where note.hasPrefix(Suite.leftoverPrefix) {
            Standard.error.write("scheduler0-mock: contract: \(note)\n")
        }
        try conclude(report, destinations, environment, isInterrupted: isInterrupted)
    }

    private static func printScenarios() {
        let width = Suite.scenarios.map(\.name.count).max() ?? 0
        for scenario in Suite.scenarios {
            let gap = String(repeating: " ", count: width - scenario.name.count + 2)
            Standard.output.write("\(scenario.name)\(gap)\(scenario.summary)\n")
        }
    }

    private func options(_ environment: Environment) throws(CommandFailure) -> SuiteOptions {
        var options = try pace.options(environment)
        let names: String? = try environment.value(only, "only")
        options.only = (names ?? "").split(separator: ",").map { $0.filter { $0 != " " } }
        let others: String? = try environment.value(except, "except")
        options.except = (others ?? "").split(separator: ",").map { $0.filter { $0 != " " } }
        options.baseline = try baseline.known(environment)
        let expected = try expectedBehaviour(environment)
        (options.profile, options.quirks, options.guardsRestartedNode) = expected
        let (chosen, file) = (try environment.value(profile, "profile"), try profileFile.read(environment))
        options.takesMocksQuirks = chosen == nil && file == nil
        options.inform = { ProgressLine.print("contract: \($0)") }
        options.failsFast = try environment.isSet(failFast, "fail-fast")
        if let value = try environment.value(seed, "seed") { options.seed = value }
        options.minimumCoverage = try environment.value(minCoverage, "min-coverage")?.number
        options.isTestCluster = try environment.isSet(testCluster, "test-cluster")
        options.mayHarm = try environment.isSet(mayHarm, "may-harm")
        options.runsJobs = try environment.isSet(runJobs, "run-jobs")
        options.leavesJobsOut = try environment.isSet(noJobs, "no-jobs")
        if options.leavesJobsOut, options.runsJobs || options.mayHarm {
            throw .cannotStart("--no-jobs contradicts \(options.runsJobs ? "--run-jobs" : "--may-harm"); choose one")
        }
        // A terminal shows each check on a line that is overwritten.
        if !Standard.error.isTerminal {
            options.announce = { Standard.error.write("scheduler0-mock: contract: \($0)\n") }
        }
        return options
    }

    /// `--profile` takes precedence over the profile file's; quirks named in the file take precedence over both.
    private func expectedBehaviour(
        _ environment: Environment
    ) throws(CommandFailure) -> (profile: SuiteOptions.Profile, quirks: [String: Bool], mayRequeue: Bool) {
        let file = try profileFile.read(environment)
        let chosen = try environment.value(profile, "profile") ?? (file?.profile == .server ? .server : .documented)
        return (chosen, file?.quirks ?? [:], file?.guardsRestartedNode ?? true)
    }

    /// Prints the report unless `--report` uses standard output, writes the requested files, and throws if the run
    /// failed.
    private func conclude(
        _ report: Report, _ destinations: [ReportDestination], _ environment: Environment, isInterrupted: Bool = false
    ) throws(CommandFailure) {
        let isTaken = destinations.contains { $0.path == nil && $0.format != .github }
        if !isTaken {
            Standard.output.write(TerminalReport(report, .screen, usesColors: Colour.isOn).text)
        }
        // The terminal has shown the violations that a new baseline accepts. The report files are for CI, so they must
        // agree with the exit code.
        var result = report
        if !isInterrupted, try baseline.write(report, environment) { result.acceptBreaches() }
        try ReportFlags.write(result, to: destinations, environment)
        if isInterrupted { throw .exit(Interruptible.exitCode) }
        if result.hasFailed { throw .checkFailed("contract: \(TerminalReport(report).verdict)") }
        if result.incompleteness != nil { throw .cannotStart("contract: \(TerminalReport(result).verdict)") }
    }

    // MARK: - Recorded traffic

    private func check(
        har path: String, _ destinations: [ReportDestination], _ environment: Environment
    ) throws {
        let (contract, source) = try document.document(environment)
        let expected = try expectedBehaviour(environment)
        var options = HARCheck.Options()
        options.location = try document.location(environment)
        if let text = server.baseURL {
            let url = try BaseURL(text, option: "--base-url")
            (options.hosts, options.basePath) = ([URLParts(url.origin).hostAndPort ?? ""], url.path)
        }
        options.knownDeviations = KnownDeviation.ofExchanges { expected.quirks[$0] ?? (expected.profile == .server) }
        options.strictRequests = try environment.isSet(strictRequests, "strict-requests")
        options.failsOnIgnored = try ignored.fails(environment)
        options.minimumCoverage = try environment.value(minCoverage, "min-coverage")?.number
        options.baseline = try baseline.known(environment)
        let check = HARCheck(document: contract, source: source, options: options)
        var report: Report
        do {
            report = try check.report(of: InputFile(path: path, kind: .har), addingTo: nil)
            for path in har.dropFirst().map(environment.expandingHome) {
                report = try check.report(of: InputFile(path: path, kind: .har), addingTo: report)
            }
        } catch {
            throw CommandFailure.cannotStart("--har: \(error)")
        }
        try conclude(report, destinations, environment)
    }
}
