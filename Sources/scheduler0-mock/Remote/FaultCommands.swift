import ArgumentParser
import CivilTime
import ContractReport
import OpenAPIContract
import WireJSON

/// `faults on`: switches a fault on in a running server.
struct FaultsOn: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "on", abstract: "Switch a fault on in a running server.",
        discussion: "Example: scheduler0-mock faults on status status=503 times=1 path=/jobs")

    @Argument(help: "The fault's name, as 'scheduler0-mock faults' lists it.")
    var name: String

    @Argument(help: ArgumentHelp("A parameter or a filter. Values are JSON or plain text.", valueName: "key=value"))
    var parameters: [String] = []

    @OptionGroup var remote: RemoteFlags

    /// The fields of `where`, which may be given with or without the prefix `where.`.
    private static let filters = ["method", "path", "operation", "job", "executor", "task"]

    func run() throws {
        var body = JSONObject()
        var filter = JSONObject()
        for parameter in parameters {
            let parts = parameter.split(separator: "=", maxSplits: 1, omittingEmptySubsequences: false).map(String.init)
            guard parts.count == 2 else {
                throw CommandFailure.cannotStart("'\(parameter)' is not key=value; write for example status=503")
            }
            let value = (try? JSON.parse(parts[1])) ?? .string(parts[1])
            if parts[0].hasPrefix("where.") || Self.filters.contains(parts[0]) {
                try Self.set(String(parts[0].trimmingPrefix("where.")), to: value, in: &filter)
            } else {
                try Self.set(parts[0], to: value, in: &body)
            }
        }
        if !filter.isEmpty { try Self.set("where", to: .object(filter), in: &body) }
        let client = try remote.connect()
        let replaced = try client.faults().faults.first { $0.name == name && $0.timesLeft != 0 }
        let fault = try Remote.Fault(from: client.call("PUT", "faults/\(PercentEncoding.segment(name))", .object(body)))
        try client.print(fault.json, or: FaultsOff.lines(client.faults()))
        if let replaced {
            let entry = fault.json["fault"]?.stringValue ?? name
            client.note(
                "This has replaced '\(replaced.description)'. To have both, give one a name of its own: "
                    + "\(client.hint("faults on NAME fault=\(entry) …")).")
        }
        if let span = fault.duration.flatMap(Span.init(iso8601:)), try client.clock().isFrozen {
            let seconds = "\(span.milliseconds / 1000 + (span.milliseconds % 1000).signum())s"
            client.note(
                "The fault lasts \(seconds) of world time, and the clock is frozen. "
                    + "\(client.hint("advance \(seconds)")) ends it.")
        }
    }

    private static func set(_ key: String, to value: JSON, in object: inout JSONObject) throws {
        guard !object.keys.contains(key) else { throw CommandFailure.cannotStart("'\(key)' is given twice") }
        object.append(key, value)
    }
}

/// `faults off`: switches one fault off, or all.
struct FaultsOff: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "off", abstract: "Switch a fault off in a running server, or all faults.")

    @Argument(help: "The fault's name. (default: all faults)")
    var name: String?

    @OptionGroup var remote: RemoteFlags

    func run() throws {
        let client = try remote.connect()
        try client.call("DELETE", name.map { "faults/\(PercentEncoding.segment($0))" } ?? "faults")
        let list = try client.faults()
        let ended = list.descriptions.isEmpty ? nil : name.map { "Fault off: \(PlainText.oneLine($0))" }
        client.print(list.json, or: [ended].compactMap(\.self) + Self.lines(list))
    }

    fileprivate static func lines(_ list: Remote.FaultList) -> [String] {
        let lines = list.descriptions.map { "Fault on: \($0)" }
        return lines.isEmpty ? ["No fault is on."] : lines
    }
}
