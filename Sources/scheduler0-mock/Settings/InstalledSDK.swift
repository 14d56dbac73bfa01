import MockCore
import WireJSON

#if canImport(FoundationEssentials)
    import FoundationEssentials
#else
    import Foundation
#endif

/// The official Python SDK in the user's environment. Its versions send the same prompt, and expect different responses.
struct InstalledSDK {
    let version: String

    var level: APILevel { version.hasPrefix("1.0.") ? .v1_0 : .v1_2 }

    /// Looks in the environment of the command's program, in `VIRTUAL_ENV`, and beside this program.
    init?(for command: String?, _ environment: Environment) {
        let own = URL(filePath: ProgramFile(CommandLine.arguments[0])?.path ?? "/").resolvingSymlinksInPath().path
        let programs = [command.flatMap(ProgramFile.init)?.path, own].map { path in
            // A wheel has the program inside its package, and any other program is in `bin`.
            path.flatMap { $0.firstMatch(of: /^(.*)\/(?:lib\/python.*|bin\/[^\/]+)$/) }.map { String($0.1) }
        }
        let roots = [programs[0], environment.variables["VIRTUAL_ENV"], programs[1]].compactMap(\.self)
        guard let found = roots.compactMap(Self.version).first else { return nil }
        version = found
    }

    private static func version(in root: String) -> String? {
        func names(in folder: String) -> [String] {
            (try? FileManager.default.contentsOfDirectory(atPath: folder)) ?? []
        }
        let packages = names(in: "\(root)/lib").filter { $0.hasPrefix("python") }.sorted().flatMap {
            names(in: "\(root)/lib/\($0)/site-packages")
        }
        let (prefix, suffix) = ("scheduler0-", ".dist-info")
        let found = packages.first { $0.hasPrefix(prefix) && $0.hasSuffix(suffix) }
        return found.map { String($0.dropFirst(prefix.count).dropLast(suffix.count)) }
    }
}

extension WorldOptions {
    /// Takes the API level from the installed SDK, unless an option or the seed has chosen one. Returns a line that
    /// says so.
    mutating func assumeLevel(for command: String? = nil, _ environment: Environment) -> String? {
        if case .document(let seed, _) = seed, seed["settings"]?["apiLevel"] != nil { return nil }
        guard assumesLevel, let sdk = InstalledSDK(for: command, environment) else { return nil }
        apiLevel = sdk.level
        return "API level \(sdk.level.rawValue), for the installed Python SDK \(sdk.version)"
    }
}
