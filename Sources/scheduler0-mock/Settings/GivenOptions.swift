import ArgumentParser
import WireJSON

/// Finds options on a parsed command line that would have no effect.
struct GivenOptions {
    private static let ofHAR: Set = [
        "har", "base-url", "url", "strict-requests", "fail-on-ignored", "min-coverage", "baseline", "write-baseline",
        "openapi", "api", "flask-prefix",
        "report", "profile", "profile-file",
    ]

    /// The values given for each option name. For a flag, the values are whatever follows it.
    private(set) var values: [String: Set<String>] = [:]

    init(_ arguments: [String]) {
        let own = arguments.prefix { $0 != "--" }
        for (word, next) in zip(own, Array(own.dropFirst()) + [""]) where word.hasPrefix("--") {
            let parts = word.dropFirst(2).split(separator: "=", maxSplits: 1, omittingEmptySubsequences: false)
            values[String(parts[0]), default: []].insert(parts.count > 1 ? String(parts[1]) : next)
        }
    }

    func check(for command: any ParsableCommand, _ environment: Environment) throws {
        try warnOfRepeats(type(of: command))
        if let name = values["quirk"]?.intersection(values["no-quirk"] ?? []).min() {
            throw CommandFailure.cannotStart("\(name) is given to both --quirk and --no-quirk")
        }
        if values["no-admin"] != nil { warn(["admin-token"], "with --no-admin") }
        if command is Replay, values["list"] != nil { warn(["until", "serve", "host", "port"], "with --list") }
        guard command is Contract else { return }
        if values["list"] != nil { return warn(values.keys.filter { $0 != "list" }, "with --list") }
        guard try environment.value(values["har"]?.first, "har") != nil else {
            return warn(["strict-requests", "fail-on-ignored", "flask-prefix"], "without --har")
        }
        if let name = Set(values.keys).subtracting(Self.ofHAR).min() {
            throw CommandFailure.cannotStart("--\(name) has no effect with --har, which sends no requests")
        }
    }

    private func warn(_ names: [String], _ condition: String) {
        for name in names.sorted() where values[name] != nil {
            Standard.error.write("scheduler0-mock: warning: --\(name) has no effect \(condition)\n")
        }
    }

    /// ArgumentParser keeps only the last value of an option that takes one. Wrapper scripts override defaults this way.
    private func warnOfRepeats(_ command: any ParsableCommand.Type) throws {
        let hasTwoURLs = ["url", "base-url", "target"].count { values[$0] != nil } > 1
        guard hasTwoURLs || values.values.contains(where: { $0.count > 1 }) else { return }
        for option in try JSON.parse(command._dumpHelp())["command"]?["arguments"]?.arrayValue ?? [] {
            let names = (option["names"]?.arrayValue ?? []).compactMap { $0["name"]?.stringValue }
            guard option["kind"] == "option", option["isRepeating"] == false, let name = names.first,
                Set(names.flatMap { values[$0] ?? [] }).count > 1
            else { continue }
            Standard.error.write("scheduler0-mock: warning: --\(name) is given twice; using the last value\n")
        }
    }
}
