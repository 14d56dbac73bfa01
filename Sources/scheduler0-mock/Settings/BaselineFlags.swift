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

    @Flag(help: "Update the --baseline file with this run's violations and exit 0, unless the run met an outage.")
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
        if let outage = report.outage {
            Standard.error.write("scheduler0-mock: \(path) was not written, because \(outage)\n")
            return false
        }
        let old = try Self.existing(at: path)
        for entry in old.gone(from: report) {
            Standard.error.write("scheduler0-mock: removed, because it no longer occurs: \(entry)\n")
        }
        let baseline = old.rewritten(with: report)
        try OutputFile(path: path, option: "--baseline").write(baseline.text)
        Standard.error.write("scheduler0-mock: wrote \(path); accepted causes: \(baseline.count)\n")
        return true
    }

    /// Reads the file that is about to be rewritten. One that is no baseline is copied, because it may have notes.
    private static func existing(at path: String) throws(CommandFailure) -> Baseline {
        guard OutputFile(path: path, option: "--baseline").hasContents,
            let bytes = FileManager.default.contents(atPath: path)
        else { return Baseline() }
        do {
            return try Baseline(InputFile(path: path, kind: .baseline))
        } catch {
            try OutputFile(path: "\(path).bak", option: "--baseline").write(String(decoding: bytes, as: UTF8.self))
            Standard.error.write("scheduler0-mock: --baseline: \(error); the old file is kept as \(path).bak\n")
            return Baseline()
        }
    }
}
