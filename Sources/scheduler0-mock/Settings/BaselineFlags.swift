import ArgumentParser
import ContractReport
import Scheduler0MockUserInput

#if canImport(FoundationEssentials)
    import FoundationEssentials
#else
    import Foundation
#endif

/// The options about contract violations that are accepted.
struct BaselineFlags: ParsableArguments {
    @Option(
        name: .customLong("baseline"),
        help: ArgumentHelp("Accept the violations in this file; only new ones fail the run.", valueName: "file"),
        completion: .file())
    var path: String?

    @Flag(help: "Write this run's violations to the --baseline file and exit 0.")
    var writeBaseline = false

    /// Reads the accepted violations. Returns nil if no file is given, or if this run writes a new one.
    func known(_ environment: Environment) throws(CommandFailure) -> Baseline? {
        let isWritten = try environment.isSet(writeBaseline, "write-baseline")
        guard let path = try environment.path(path, "baseline") else {
            guard !isWritten else { throw .cannotStart("--write-baseline needs the file: --baseline FILE") }
            return nil
        }
        guard !isWritten else {
            try OutputFile(path: path, option: "--baseline").prepare()
            return nil
        }
        guard FileManager.default.fileExists(atPath: path) else {
            throw .cannotStart("--baseline: \(path) cannot be read; --write-baseline creates it")
        }
        do {
            return try Baseline(InputFile(path: path, kind: .baseline))
        } catch {
            throw .cannotStart("--baseline: \(error)")
        }
    }

    /// Writes the file if `--write-baseline` is set, and returns whether it did.
    func write(_ report: Report, _ environment: Environment) throws(CommandFailure) -> Bool {
        guard try environment.isSet(writeBaseline, "write-baseline"),
            let path = try environment.path(path, "baseline")
        else { return false }
        let baseline = Baseline(of: report)
        try OutputFile(path: path, option: "--baseline").write(baseline.text)
        Standard.error.write("scheduler0-mock: wrote \(path); accepted causes: \(baseline.count)\n")
        return true
    }
}
