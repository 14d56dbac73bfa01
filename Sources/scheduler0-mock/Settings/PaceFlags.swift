import ArgumentParser
import ContractSuite
import MockServer

/// The options of `contract` and `calibrate` that set how fast requests are sent and how long they may take.
struct PaceFlags: ParsableArguments {
    @Option(
        help: ArgumentHelp(
            "The longest wait for a response or a run that is due. An async task gets at least 60. (default: 60)",
            valueName: "seconds"))
    var timeout: Seconds?

    @Option(help: ArgumentHelp("Maximum number of requests per second.", valueName: "number"))
    var rate: Rate?

    @Option(
        help: ArgumentHelp(
            "Give up when Retry-After would delay one request for longer than this. (default: 15)",
            valueName: "seconds"))
    var maxWait: Seconds?

    func options(_ environment: Environment) throws(CommandFailure) -> SuiteOptions {
        var options = SuiteOptions()
        options.userAgent = "scheduler0-mock/\(mockServerVersion)"
        options.rate = try environment.value(rate, "rate")?.number
        if let value = try environment.value(timeout, "timeout") { options.timeout = value.duration }
        if let value = try environment.value(maxWait, "max-wait") { options.maximumWait = value.duration }
        return options
    }
}
