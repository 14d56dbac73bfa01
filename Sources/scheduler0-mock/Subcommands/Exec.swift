import ArgumentParser
import Logging
import MockCore
import MockServer
import Sockets

/// `exec`: runs a command beside a server of its own.
struct Exec: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "exec",
        abstract: "Run a command beside a fresh server on a free port.",
        usage: "scheduler0-mock exec [options] -- command [arguments]",
        discussion: """
            The command finds the server in SCHEDULER0_BASE_URL, SCHEDULER0_API_KEY, SCHEDULER0_API_SECRET,
            SCHEDULER0_ACCOUNT_ID, SCHEDULER0_USERNAME and SCHEDULER0_PASSWORD.
            Its exit code is the command's; 128+n when signal n ended it. With --strict-contract it is 1 when the
            command succeeded and an answer broke the OpenAPI document.
            """)

    @OptionGroup(title: "Worlds")
    var world: WorldFlags

    @Flag(help: "Exit 1 when the command succeeded and the real server would have done otherwise somewhere.")
    var failOnDifferences = false

    @OptionGroup(title: "Log")
    var log: LogFlags

    @Argument(parsing: .postTerminator, help: ArgumentHelp("What to run, after --.", valueName: "command"))
    var command: [String] = []

    func run() throws {
        guard !command.isEmpty else {
            throw CommandFailure.cannotStart("exec has nothing to run: write scheduler0-mock exec -- command")
        }
        ChildProcess.prepareSignals()
        DescriptorLimit.raise()
        let environment = Environment.ofProcess
        var options = ServerOptions(
            world: try world.options(environment), logger: try log.logger(environment, default: .warning))
        options.port = 0
        let fails = try environment.isSet(failOnDifferences, "fail-on-differences")
        let exitCode = try Self.run(command, options, environment, failsOnDifferences: fails)
        if exitCode != 0 { throw CommandFailure.exit(exitCode) }
    }

    private static func run(
        _ command: [String], _ options: ServerOptions, _ environment: Environment, failsOnDifferences: Bool
    ) throws -> Int32 {
        let server = try waitFor { try await MockServer.startForCommand(options) }
        let result = Result { () throws -> Int32 in
            try ChildProcess(
                command: command,
                environment: ExecEnvironment.variables(server, options.world, environment)
            ).wait()
        }
        try waitFor { try await server.stop() }
        let exitCode = try result.get()
        let requests = server.statistics.requestsServed
        let violations = server.statistics.contractViolations
        Standard.error.write(
            "scheduler0-mock exec: \(requests) requests served, \(violations) contract violations\n")
        let differences = server.statistics.differences
        if !differences.isEmpty { Standard.error.write(report(differences)) }
        let isBroken = options.world.strictContract && violations > 0 || failsOnDifferences && !differences.isEmpty
        return exitCode == 0 && isBroken ? 1 : exitCode
    }

    /// What would have been red in production, for whoever has just seen green.
    private static func report(_ differences: [Differences.Entry]) -> String {
        let lines = differences.map { entry in
            """
              \(entry.difference.name) (\(entry.count)): \(entry.difference.sentence)
                \(entry.difference.instead)

            """
        }
        return "scheduler0-mock exec: the real server would have done otherwise:\n" + lines.joined()
    }
}
