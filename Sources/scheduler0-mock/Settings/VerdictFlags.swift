import ArgumentParser
import ContractReport
import MockCore
import MockServer

/// The options that decide whether a test run passes; `exec` and `report` share them.
struct VerdictFlags: ParsableArguments {
    @OptionGroup var api: APIFlags

    @Flag(help: "Exit 1 if the real server would have behaved differently.")
    var failOnDifferences = false

    @Option(help: ArgumentHelp("Do not fail on the finding of this name. Repeatable.", valueName: "name"))
    var acceptDifference: [String] = []

    @Flag(help: "Exit 1 if a request violated the OpenAPI document.")
    var strictRequests = false

    @Flag(help: "Exit 1 for an old path, an unknown route, a lost write, a rejected job or a missing webhook handler.")
    var failOnHazards = false

    @OptionGroup var ignored: IgnoredInputFlags

    @Option(
        help: ArgumentHelp("Exit 1 if coverage of the documented response statuses is lower.", valueName: "percent"))
    var minCoverage: Percentage?

    @Option(help: ArgumentHelp("Exit 1 if a smaller share of the API's operations was called.", valueName: "percent"))
    var minOperations: Percentage?

    @Option(help: ArgumentHelp("Leave this operation out of --min-operations. Repeatable.", valueName: "id"))
    var skipOperation: [String] = []

    func apply(to report: inout Report, _ environment: Environment) throws(CommandFailure) {
        if try environment.isSet(failOnDifferences, "fail-on-differences") {
            report.severities[.difference] = .violation
        }
        if try environment.isSet(strictRequests, "strict-requests") {
            report.severities[.request] = .violation
            report.severities[.route] = .violation
        }
        if try environment.isSet(failOnHazards, "fail-on-hazards") {
            report.severities[.hazard] = .violation
            report.severities[.route] = .violation
        }
        if try ignored.fails(environment) { report.severities[.ignored] = .violation }
        report.minimumCoverage = try environment.value(minCoverage, "min-coverage")?.number
        report.operationGate.minimum = try environment.value(minOperations, "min-operations")?.number
        report.operationGate.skipped = try NameList(
            option: "skip-operation", noun: "operation", known: report.coverage.rows.map(\.operationID),
            hint: "scheduler0-mock routes\(report.api.map { " --api \($0)" } ?? "") lists them"
        ).read(skipOperation, environment)
        report.acceptedDifferences = try NameList(
            option: "accept-difference", noun: "difference", known: LiveReport.acceptableNames,
            hint: LiveReport.hintAtAcceptableNames
        ).read(acceptDifference, environment)
    }
}

/// A repeatable option whose values are names from a fixed list. One value may have several, separated by commas.
private struct NameList {
    let option: String
    let noun: String
    let known: [String]
    /// Says where to find the names.
    let hint: String

    func read(_ values: [String], _ environment: Environment) throws(CommandFailure) -> Set<String> {
        let listed: String = try environment.value(nil, option) ?? ""
        let given = values.isEmpty ? [listed] : values
        let names = given.flatMap { $0.split { $0 == "," || $0.isWhitespace } }.map(String.init)
        for name in names where !known.contains(name) {
            let guess = Spelling.nearest(to: name, among: known).map { "did you mean \($0)? " } ?? ""
            throw .cannotStart("--\(option): unknown \(noun) \(name); \(guess)\(hint)")
        }
        return Set(names)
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

/// `exec --strict`.
struct StrictFlag: ParsableArguments {
    @Flag(
        help: """
            Exit 1 for what strict mode fails a test for: a difference from the real server, or a request or response \
            that violates the OpenAPI document. A test may switch it off.
            """)
    var strict = false

    /// This is nil unless the option or its variable switches strict mode on or off.
    func choice(_ environment: Environment) throws(CommandFailure) -> Bool? {
        let hasVariable = environment.variables[Environment.variable(for: "strict")]?.isEmpty == false
        return strict || hasVariable ? try environment.isSet(strict, "strict") : nil
    }
}
