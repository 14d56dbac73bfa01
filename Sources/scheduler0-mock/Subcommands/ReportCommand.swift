import ArgumentParser
import ContractReport
import MockServer
import UserInput
import WireJSON

/// `report`: merges the JSON reports of the parts of a test run. The pytest plugin ends a run with it.
struct ReportCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "report",
        abstract: "Merge JSON reports of test runs, such as CI shards, and give one verdict.",
        discussion: """
            Reads what exec --report json=FILE, pytest --scheduler0-mock-report json=FILE and GET /__admin/report \
            write. A file may hold an array of reports. A failure in any report fails the run; coverage is combined.
            Without --min-coverage, the highest minimum of the reports applies to the combined coverage.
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
        var report = try LiveReport.emptyReport()
        report.severities = [:]
        try verdict.apply(to: &report, environment)
        let givenMinimum = report.minimumCoverage
        for path in files {
            do {
                let json = try InputFile(path: path, kind: .report).json()
                for part in json.arrayValue ?? [json] { try report.merge(part) }
            } catch let error as Report.MergeError {
                throw CommandFailure.cannotStart("report: \(path): \(error)")
            } catch {
                throw CommandFailure.cannotStart("report: \(error)")
            }
        }
        if isDryRun { return }
        report.countStrictFailures()
        report.minimumCoverage = givenMinimum ?? report.minimumCoverage
        Standard.error.write(
            RunSummary(report).text(
                prefix: "scheduler0-mock: ", showsCoverage: !destinations.isEmpty || report.minimumCoverage != nil))
        try ReportFlags.write(report, to: destinations, environment)
        if report.hasFailed || report.isInterrupted { throw CommandFailure.exit(1) }
    }
}
