import ArgumentParser
import ContractReport

/// The options that decide whether a test run passes; `exec` and `report` share them.
struct VerdictFlags: ParsableArguments {
    @Flag(help: "Exit 1 if the real server would have behaved differently.")
    var failOnDifferences = false

    @Flag(help: "Exit 1 if a request violated the OpenAPI document.")
    var strictRequests = false

    @OptionGroup var ignored: IgnoredInputFlags

    @Option(
        help: ArgumentHelp("Exit 1 if coverage of the documented response statuses is lower.", valueName: "percent"))
    var minCoverage: Percentage?

    func apply(to report: inout Report, _ environment: Environment) throws(CommandFailure) {
        if try environment.isSet(failOnDifferences, "fail-on-differences") {
            report.severities[.difference] = .violation
        }
        if try environment.isSet(strictRequests, "strict-requests") {
            report.severities[.request] = .violation
            report.severities[.route] = .violation
        }
        if try ignored.fails(environment) { report.severities[.ignored] = .violation }
        report.minimumCoverage = try environment.value(minCoverage, "min-coverage")?.number
    }
}

/// The option that makes ignored input a failure.
struct IgnoredInputFlags: ParsableArguments {
    @Flag(help: "Exit 1 if a request had a body field or query parameter that the server ignores.")
    var failOnIgnored = false

    func fails(_ environment: Environment) throws(CommandFailure) -> Bool {
        try environment.isSet(failOnIgnored, "fail-on-ignored")
    }
}
