import ArgumentParser
import Synchronization

#if canImport(Glibc)
    import Glibc
#else
    import Darwin
#endif

/// The files that this run reads, which `OutputFile` does not replace.
enum InputPaths {
    /// The source of the arguments of `report`. Every other source is an option, such as `--har`.
    static let mergedReports = "report"

    private static let flags = [
        "seed-file", "profile-file", "database", "har", "baseline", "openapi", "check", "ca-file", "cert", "key",
        "tls-cert", "tls-key",
    ]
    private static let all = Mutex<[(path: String, source: String)]>([])

    /// Call this before anything can fail, because even a run that cannot start writes its reports.
    static func note(of command: any ParsableCommand, _ given: GivenOptions, _ environment: Environment) {
        func add(_ paths: some Sequence<String>, from source: String) {
            for path in paths { note(environment.expandingHome(path), from: source) }
        }
        for flag in flags {
            let variable = environment.variables[Environment.variable(for: flag)]
            add(given.values[flag] ?? variable.map { [$0] } ?? [], from: "--\(flag)")
        }
        add((command as? Contract)?.har ?? [], from: "--har")
        add((command as? ReportCommand)?.files ?? [], from: mergedReports)
    }

    static func note(_ path: String, from source: String) { all.withLock { $0.append((path, source)) } }

    /// A label such as `2049:131=--seed-file` for each file that exists. It tells a client nothing about the paths.
    static var labels: [String] {
        all.withLock { $0 }.compactMap { input in
            identity(of: input.path).flatMap { $0.contains("/") ? nil : "\($0)=\(input.source)" }
        }
    }

    /// The source of the file with this identity, among the `labels` of another process.
    static func source(of identity: String, in labels: [Substring]) -> Substring? {
        labels.first { $0.hasPrefix("\(identity)=") }?.dropFirst(identity.count + 1)
    }

    /// The sources that name this file, by any path.
    static func sources(of path: String) -> Set<String> {
        guard let file = identity(of: path) else { return [] }
        return Set(all.withLock { $0 }.filter { identity(of: $0.path) == file }.map(\.source))
    }

    /// The file need not exist yet. A pipe or a device has no identity, because writing to it replaces nothing.
    static func identity(of path: String) -> String? {
        var file = stat()
        if stat(path, &file) == 0 {
            return [S_IFREG, S_IFDIR].contains(file.st_mode & S_IFMT) ? "\(file.st_dev):\(file.st_ino)" : nil
        }
        guard path != ".", let name = path.split(separator: "/").last else { return nil }
        return identity(of: OutputFile.folder(of: path)).map { "\($0)/\(name)" }
    }
}
