import ArgumentParser
import CScheduler0Library
import MockServer

/// Runs the command and exits with 0 for success, 1 for a failed check, or 2 for a usage error or a failure to start.
@main
enum Main {
    static func main() {
        use_own_name_service()
        let_memory_grow()
        StopRequest.listen()
        let arguments = Array(CommandLine.arguments.dropFirst())
        if arguments.first.map({ $0 == "serve" || $0.hasPrefix("-") }) ?? true { MockServer.prepare() }
        StopRequest.end(withCode: outcome(of: arguments))
    }

    private static func run(_ parsed: any ParsableCommand, _ arguments: [String]) throws {
        var command = parsed
        let given = GivenOptions(arguments)
        InputPaths.note(of: command, given, .ofProcess)
        do {
            try Environment.ofProcess.check {
                Scheduler0Mock.configuration.subcommands.map {
                    Scheduler0Mock.helpMessage(for: $0, includeHidden: true)
                }
            }
            try given.check(for: command, .ofProcess)
            try command.run()
        } catch {
            // If this fails too, the first error is the one to show. It may be about `--report` itself.
            try? (command as? any ReportingCommand)?.reportEarlyEnd(error, .ofProcess)
            throw error
        }
    }

    private static func outcome(of arguments: [String]) -> Int32 {
        do {
            try Scheduler0Mock.checkSubcommand(in: arguments[...])
            try run(Scheduler0Mock.command(for: arguments), arguments)
            return 0
        } catch let failure as CommandFailure {
            if let message = failure.message { Standard.error.write("scheduler0-mock: \(message)\n") }
            return failure.exitCode
        } catch {
            let code = Scheduler0Mock.exitCode(for: error)
            let message = ValueExamples.adding(to: Scheduler0Mock.fullMessage(for: error))
            let text = OptionSpelling.correcting(message, subcommand: arguments.first)
            // Help and the version are not errors, so they go to standard output.
            if !text.isEmpty { (code.isSuccess ? Standard.output : Standard.error).write("\(text)\n") }
            return code == .validationFailure ? 2 : code.rawValue
        }
    }
}
