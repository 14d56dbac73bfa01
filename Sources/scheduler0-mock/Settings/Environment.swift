import ArgumentParser
import HTTPSyntax
import MockCore
import MockServer

#if canImport(Glibc)
    import Glibc
#else
    import Darwin
#endif

/// Resolves settings. A flag overrides its environment variable, which overrides the default.
struct Environment: Sendable {
    static let prefix = MockVariables.prefix
    /// Reads `environ` directly, because using Foundation's `ProcessInfo` would raise the server's resident memory.
    static var ofProcess: Environment {
        let entries = sequence(first: environ) { $0 + 1 }.prefix { $0.pointee != nil }.compactMap(\.pointee)
        let pairs = entries.map {
            String(cString: $0).utf8.split(separator: UInt8(ascii: "="), maxSplits: 1, omittingEmptySubsequences: false)
        }
        let variables = pairs.filter { $0.count == 2 }.map { (String(Substring($0[0])), String(Substring($0[1]))) }
        return Environment(variables: Dictionary(variables) { first, _ in first })
    }

    let variables: [String: String]

    /// `SCHEDULER0_MOCK_LEASE_TTL` for `lease-ttl`.
    static func variable(for flag: String) -> String {
        prefix + flag.uppercased().replacing("-", with: "_")
    }

    /// The flag's value, or its variable's; nil when neither is given. An empty variable counts as not given.
    func value<Value: ExpressibleByArgument>(
        _ given: Value?, _ flag: String
    ) throws(CommandFailure) -> Value? {
        if let given { return given }
        let name = Self.variable(for: flag)
        guard let text = variables[name], !text.isEmpty, !isServiceLink(name) else { return nil }
        if let value = Value(argument: text) { return value }
        throw .cannotStart("\(name): '\(text)' is not valid\(Self.choices(of: Value.self))")
    }

    /// The values of a repeatable flag, or else those of its variable, in which commas separate them.
    func list(_ given: [String], _ flag: String) throws(CommandFailure) -> [String] {
        guard given.isEmpty else { return given }
        return Self.items(of: try value(nil, flag) ?? "")
    }

    /// Splits a list at its commas, and drops the white space around each item.
    static func items(of list: String) -> [String] {
        list.split { $0 == "," }.map(\.trimmed).filter { !$0.isEmpty }
    }

    /// The URL at which `serve` listens under these variables. Commands use it if they are given no other.
    var localServerURL: String {
        var host = ListenHost(argument: variables[Self.variable(for: "host")] ?? "").name
        if ["", "0.0.0.0", "::"].contains(host) { host = host == "::" ? "::1" : "127.0.0.1" }
        var port = 7070
        do {
            if let given: Port = try value(nil, "port"), given.number > 0 { port = given.number }
        } catch {
            Standard.error.write("scheduler0-mock: warning: \(error.message ?? ""); using port \(port)\n")
        }
        return host.contains(":") ? "http://[\(host)]:\(port)" : "http://\(host):\(port)"
    }

    /// Whether a boolean flag is given, or its variable says so: `1`, `true`, `yes`; `0`, `false`, `no`.
    func isSet(_ given: Bool, _ flag: String) throws(CommandFailure) -> Bool {
        if given { return true }
        let name = Self.variable(for: flag)
        switch variables[name]?.lowercased() {
        case nil, "", "0", "false", "no": return false
        case "1", "true", "yes": return true
        case let text?: throw .cannotStart("\(name): '\(text)' is not one of 1, true, yes, 0, false, no")
        }
    }

    /// Rejects an unknown variable with the mock's prefix, because whoever set it expects it to have an effect.
    ///
    /// - Parameter help: Returns the help texts, from which the names of all options are read.
    func check(against help: () -> [String]) throws(CommandFailure) {
        let names = variables.keys.filter { $0.hasPrefix(Self.prefix) && !isServiceLink($0) }.sorted()
        if names.allSatisfy(Self.ofTestPackages.contains) { return }
        let flags = help().flatMap { $0.matches(of: /--([a-z][a-z0-9-]+)/).map { Self.variable(for: String($0.1)) } }
        let known = Set(flags + Self.ofTestPackages)
        for name in names where !known.contains(name) {
            let guess = Spelling.nearest(to: name, among: known).map { "; did you mean \($0)?" } ?? ""
            throw .cannotStart("unknown environment variable \(name)\(guess)")
        }
    }

    private func isServiceLink(_ name: String) -> Bool { MockVariables.isServiceLink(name, variables[name] ?? "") }

    private static let ofTestPackages = ["BINARY", "FAIL_ON_UNUSED", "KEEP_VARIABLES", "STRICT", "SYNC_TIME", "TOKEN"]
        .map { prefix + $0 }

    private static func choices<Value: ExpressibleByArgument>(of type: Value.Type) -> String {
        let values = type.allValueStrings
        return values.isEmpty ? ValueExamples.hint(for: type) : " (choose one of \(values.joined(separator: ", ")))"
    }
}
