import ArgumentParser
import MockServer

/// The command `scheduler0-mock`. This is the only list of its subcommands. Each sets `commandName`, because deriving
/// the name from the type would add some milliseconds to every start.
struct Scheduler0Mock: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "scheduler0-mock",
        abstract: "A stateful mock server of the Scheduler0 REST API.",
        discussion: """
            A world is an isolated copy of the mock, with its own data and clock; a seed is its initial data.
            Options can also be set as environment variables: SCHEDULER0_MOCK_PORT for --port, and so on.
            Exit codes: 0 success, 1 a check failed, 2 invalid usage or input, or the server cannot start.
            """,
        version: mockServerVersion,
        groupedSubcommands: [
            CommandGroup(name: "Server", subcommands: [Serve.self, Wait.self, Healthcheck.self]),
            CommandGroup(name: "Testing", subcommands: [Exec.self, Sweep.self, Replay.self, ReportCommand.self]),
            CommandGroup(
                name: "Local development",
                subcommands: [
                    StatusCommand.self, JobsCommand.self, AdvanceCommand.self, UndoCommand.self, RedoCommand.self,
                    ClockCommand.self,
                    RunCommand.self, ResendCommand.self, PauseCommand.self, ResumeCommand.self, DeleteCommand.self,
                    FaultList.self, QuotaCommand.self, TailCommand.self, ResetCommand.self, SaveCommand.self,
                ]),
            CommandGroup(
                name: "Real cluster", subcommands: [Contract.self, Proxy.self, Calibrate.self, ExportCommand.self]),
            CommandGroup(
                name: "Reference",
                subcommands: [Prompt.self, CronCommand.self, OpenAPI.self, Routes.self, DifferenceList.self]),
        ],
        defaultSubcommand: Serve.self)

    /// Tries the named subcommand alone first. To parse from the root, ArgumentParser builds that subcommand's options
    /// and those of `serve` several times, which is half of a debug build's start. Help and errors come from the root,
    /// because they show the whole command line.
    static func command(for arguments: [String]) throws -> any ParsableCommand {
        let named = configuration.subcommands.first { $0.configuration.commandName == arguments.first }
        if let named, let command = try? named.parseAsRoot(Array(arguments.dropFirst())), type(of: command) == named {
            return command
        }
        return try parseAsRoot(arguments)
    }
}
