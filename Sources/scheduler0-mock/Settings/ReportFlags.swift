import ArgumentParser
import ContractReport
import Synchronization

#if canImport(FoundationEssentials)
    import FoundationEssentials
#else
    import Foundation
#endif

/// The option that says where reports go; `contract` and `proxy` share it.
struct ReportFlags: ParsableArguments {
    @Option(
        name: .customLong("report"),
        help: ArgumentHelp(
            "Write the report: junit=FILE, json=FILE, html=FILE, text=FILE (- for standard output) or github. Repeatable.",
            valueName: "format=file"), completion: .file())
    var texts: [String] = []

    private static let written = Atomic(false)

    /// Whether this process has reached the point of writing its reports.
    static var hasWritten: Bool { written.load(ordering: .relaxed) }

    /// Where reports go. In the environment several are separated by commas.
    func destinations(_ environment: Environment, createsFolders: Bool = true) throws(CommandFailure)
        -> [ReportDestination]
    {
        var destinations: [ReportDestination] = []
        for text in try environment.list(texts, "report") {
            do {
                destinations.append(try ReportDestination(parsing: text))
            } catch {
                throw .cannotStart("--report: \(error)")
            }
        }
        for destination in destinations {
            try Self.file(of: destination, environment)?.prepare(createsFolder: createsFolders)
        }
        return destinations
    }

    /// Returns nil for standard output. A merged JSON report may replace one of its parts, because it contains that.
    static func file(of destination: ReportDestination, _ environment: Environment) -> OutputFile? {
        guard let path = destination.path.map(environment.expandingHome) else { return nil }
        let updates: Set = destination.format == .json ? [InputPaths.mergedReports] : []
        return OutputFile(path: path, option: "--report", updates: updates)
    }

    /// Writes `report` to every destination, even if one of the report files cannot be written.
    static func write(
        _ report: Report, to destinations: [ReportDestination], _ environment: Environment
    ) throws(CommandFailure) {
        written.store(true, ordering: .relaxed)
        let byFile = Dictionary(grouping: destinations) { file(of: $0, environment)?.identity }
        for (identity, sharing) in byFile where identity != nil && Set(sharing.map(\.format)).count > 1 {
            if let path = sharing.first?.path {
                Standard.error.write("scheduler0-mock: --report names \(path) twice; only the last format stays\n")
            }
        }
        var failures: [String] = []
        for destination in destinations {
            let text = destination.format.render(report)
            if let file = file(of: destination, environment) {
                do { try file.write(text) } catch { failures.append(error.message ?? file.path) }
            } else if destination.format != .github {
                Standard.output.write(text)
            } else {
                // These lines are meant as commands. Users' text in them is escaped already.
                // A command must begin a line, and another program's output may have left one open.
                Standard.output.write(Array("\n\(text)".utf8))
            }
            guard destination.format == .github, let path = environment.variables["GITHUB_STEP_SUMMARY"], !path.isEmpty
            else { continue }
            try append(GitHubReport(report).stepSummary, to: path)
        }
        guard failures.isEmpty else { throw .cannotStart(failures.joined(separator: "; ")) }
    }

    /// Other steps of the same job write to the file too.
    private static func append(_ text: String, to path: String) throws(CommandFailure) {
        let url = URL(fileURLWithPath: path)
        do {
            let before = FileManager.default.fileExists(atPath: path) ? try Data(contentsOf: url) : Data()
            // Markdown needs a blank line after the HTML with which an earlier report ends.
            try (before + Data((before.isEmpty ? text : "\n\n\(text)").utf8)).write(to: url)
        } catch {
            throw .cannotStart("the step summary \(path) cannot be written")
        }
    }
}
