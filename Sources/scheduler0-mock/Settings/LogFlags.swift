import ArgumentParser
import Logging
import MockServer

/// The options of the log on standard error.
struct LogFlags: ParsableArguments {
    @Option(help: "Minimum log level. (default: info)")
    var logLevel: Logger.Level?

    @Option(help: "Log format. (default: text)")
    var logFormat: LineLogHandler.Format?

    /// - Parameter level: The level to use if neither the option nor its variable is set.
    func logger(_ environment: Environment, default level: Logger.Level = .info) throws(CommandFailure) -> Logger {
        let level = try environment.value(logLevel, "log-level") ?? level
        let format = try environment.value(logFormat, "log-format") ?? .text
        return Logger(label: "scheduler0-mock") { _ in LineLogHandler(level: level, format: format) }
    }
}
