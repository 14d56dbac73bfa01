import Foundation
package import Testing

extension Trait where Self == ConditionTrait {
    /// Skips a test, with the reason, unless each program is installed. A program is a path, or a name on the `PATH`.
    package static func needs(_ programs: String...) -> ConditionTrait {
        let missing = programs.filter { !isInstalled($0) }
        return .enabled(if: missing.isEmpty, "needs \(missing.joined(separator: " and ")); `make test-all` installs it")
    }

    /// Skips, in the debug build, a test that sends thousands of requests and cannot be sampled.
    package static var needsOptimisation: ConditionTrait {
        #if DEBUG
            .disabled("sends thousands of requests, so `make test-all` runs it on the release build")
        #else
            .enabled(if: true)
        #endif
    }
}

private func isInstalled(_ program: String) -> Bool {
    let folders = ProcessInfo.processInfo.environment["PATH"]?.split(separator: ":") ?? []
    let paths = program.hasPrefix("/") ? [program] : folders.map { "\($0)/\(program)" }
    return paths.contains(where: FileManager.default.isExecutableFile)
}
