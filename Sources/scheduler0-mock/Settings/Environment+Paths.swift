#if canImport(FoundationEssentials)
    import FoundationEssentials
#else
    import Foundation
#endif

extension Environment {
    /// The value of an option that names a file or a folder, or that of its variable.
    func path(_ given: String?, _ flag: String) throws(CommandFailure) -> String? {
        try value(given, flag).map(expandingHome)
    }

    /// A shell leaves the `~` in `--option=~/file` and in quotes, and so does a CI system in a variable.
    func expandingHome(_ path: String) -> String {
        guard path == "~" || path.hasPrefix("~/") else { return path }
        let home = variables["HOME"].flatMap { $0.isEmpty ? nil : $0 }
        return (home ?? FileManager.default.homeDirectoryForCurrentUser.path) + path.dropFirst()
    }
}
