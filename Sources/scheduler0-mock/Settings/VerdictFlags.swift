import ArgumentParser
import ContractReport
import MockCore

/// The options that decide whether a test run passes; `exec` and `report` share them.
struct VerdictFlags: ParsableArguments {
    @Flag(help: "Exit 1 if the real server would have behaved differently.")
    var failOnDifferences = false

    @Option(help: ArgumentHelp("Do not fail on this difference from the real server. Repeatable.", valueName: "name"))
    var acceptDifference: [String] = []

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
        report.acceptedDifferences = Set(try acceptedDifferences(environment))
    }

    /// In the environment the names are separated by commas.
    func acceptedDifferences(_ environment: Environment) throws(CommandFailure) -> [String] {
        let listed: String = try environment.value(nil, "accept-difference") ?? ""
        let given = acceptDifference.isEmpty ? [listed] : acceptDifference
        let names = given.flatMap { $0.split { $0 == "," || $0.isWhitespace } }.map(String.init)
        for name in names where !Difference.names.contains(name) {
            let guess = Spelling.nearest(to: name, among: Difference.names).map { "did you mean \($0)? " }
            throw .cannotStart(
                "--accept-difference: unknown difference \(name); \(guess ?? "")scheduler0-mock differences lists them")
        }
        return names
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
