import MockServer
import WireJSON

#if canImport(FoundationEssentials)
    import FoundationEssentials
#else
    import Foundation
#endif

/// The directory of `--save`.
final class RecordingFolder {
    private let path: String
    private var used: Set<String> = []

    /// Creates the directory, so that a wrong path shows before the run rather than after it.
    init?(_ given: String?, _ environment: Environment) throws(CommandFailure) {
        guard let path = try environment.path(given, "save") else { return nil }
        try? FileManager.default.createDirectory(atPath: path, withIntermediateDirectories: true)
        guard !path.isEmpty, FileManager.default.isWritableFile(atPath: "\(path)/.") else {
            throw .cannotStart("--save: '\(path)' is not a writable directory")
        }
        self.path = path
    }

    /// Returns the path of the file. Names that look alike get a number, and so does a recording that would replace
    /// an input of this run, or an incomplete one that would replace any file.
    func save(_ recording: Recording, as name: String) throws(CommandFailure) -> String {
        let words = name.split { !($0.isASCII && ($0.isLetter || $0.isNumber || $0 == "_")) }
        let stem = words.isEmpty ? "world" : String(words.joined(separator: "-").prefix(150))
        var unique = stem
        var number = 1
        let json = recording.json
        let isWhole = json["incomplete"]?.stringValue == nil
        func mustKeep(_ file: OutputFile) -> Bool {
            !isWhole && file.hasContents || !InputPaths.sources(of: file.path).isEmpty
        }
        while !used.insert(unique.lowercased()).inserted || mustKeep(file(unique)) {
            number += 1
            unique = "\(stem)-\(number)"
        }
        try file(unique).write(json.prettyPrinted() + "\n")
        return file(unique).path
    }

    private func file(_ stem: String) -> OutputFile {
        OutputFile(path: "\(path)\(path.hasSuffix("/") ? "" : "/")\(stem).json", option: "--save")
    }

    /// Saves the recording of every world of a failed command, and prints each path.
    func save(_ archive: RecordingArchive) throws(CommandFailure) {
        for recording in archive.recordings.sorted(by: { $0.world < $1.world }) {
            let note = recording.incomplete.map { " (incomplete: \($0))" } ?? ""
            Standard.error.write("scheduler0-mock: saved \(try save(recording, as: recording.world))\(note)\n")
        }
        guard archive.omitted > 0 else { return }
        Standard.error.write(
            "scheduler0-mock: \(archive.omitted) deleted worlds were not saved: over the memory limit\n")
    }
}
