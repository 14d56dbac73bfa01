import ArgumentParser
import ContractReport
import MockCore
import MockServer
import Scheduler0MockUserInput
import WireJSON

/// `report`: merges the JSON reports of the parts of a test run. The pytest plugin ends a run with it.
struct ReportCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "report",
        abstract: "Merge JSON reports of test runs, such as CI shards, and give one verdict.",
        discussion: """
            Reads what exec --report json=FILE, pytest --scheduler0-mock-report json=FILE and GET /__admin/report \
            write. A file may hold an array of reports. A failure in any report fails the run; coverage is combined.
            All runs must have checked the same API, which need not be named again.
            Without --min-coverage or --min-operations, the highest such minimum of the reports applies.
            Exit codes: 0 passed, 1 failed, 2 invalid options or files.
            """)

    @Argument(help: ArgumentHelp("The reports to merge.", valueName: "file"), completion: .file())
    var files: [String]

    @OptionGroup(title: "Verdict")
    var verdict: VerdictFlags

    @OptionGroup var reports: ReportFlags

    @Flag(help: "Validate the options and files, and write nothing.")
    var dryRun = false

    func run() throws {
        let environment = Environment.ofProcess
        let isDryRun = try environment.isSet(dryRun, "dry-run")
        let destinations = try reports.destinations(environment, createsFolders: !isDryRun)
        let inputs = try files.map { (path: $0, parts: try Self.parts(in: environment.expandingHome($0))) }
        let named = inputs.flatMap(\.parts).compactMap { $0["api"]?.stringValue }.first
        let api = try verdict.api.given(environment) ?? named.flatMap(APIName.init(rawValue:)) ?? .standard
        var report = try LiveReport.emptyReport(of: api)
        report.severities = [:]
        try verdict.apply(to: &report, environment)
        let givenMinimum = report.minimumCoverage
        let givenOperations = report.operationGate.minimum
        var reasons: [String] = []
        for (path, parts) in inputs {
            let earlierChecks = report.checks.count
            for part in parts {
                do { try report.merge(part) } catch { throw CommandFailure.cannotStart("report: \(path): \(error)") }
            }
            // The pytest plugin pipes its report in, and pytest has already said why it failed.
            if path == "/dev/stdin" { continue }
            reasons += report.checks.dropFirst(earlierChecks).map { "\(path): \($0.fullName)" }
            if parts.contains(where: { $0["interrupted"] == true }) { reasons.append("\(path): interrupted") }
        }
        if isDryRun { return }
        report.countStrictFailures()
        report.minimumCoverage = givenMinimum ?? report.minimumCoverage
        report.operationGate.minimum = givenOperations ?? report.operationGate.minimum
        Standard.error.write(
            RunSummary(report).text(
                prefix: "scheduler0-mock: ", showsCoverage: !destinations.isEmpty || report.hasMinimum))
        for reason in reasons { Standard.error.write("scheduler0-mock: \(PlainText.oneLine(reason))\n") }
        try ReportFlags.write(report, to: destinations, environment)
        if report.hasFailed || report.isInterrupted { throw CommandFailure.exit(1) }
    }

    private static func parts(in path: String) throws(CommandFailure) -> [JSON] {
        do {
            let json = try InputFile(path: path, kind: .report).json()
            return json.arrayValue ?? [json]
        } catch {
            throw .cannotStart("report: \(error)")
        }
    }
}
