import ArgumentParser
import CivilTime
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
        let fault = try client.call("PUT", "faults/\(PercentEncoding.segment(name))", .object(body))
        try client.print(fault, or: FaultsOff.lines(client.call("GET", "faults")))
        if let span = fault["for"]?.stringValue.flatMap(Span.init(iso8601:)),
            try client.call("GET", "clock")["mode"] == "frozen"
        {
            let seconds = "\(span.milliseconds / 1000 + (span.milliseconds % 1000).signum())s"
            client.note(
                "The fault lasts \(seconds) of world time, and the clock is frozen. "
                    + "'scheduler0-mock advance \(seconds)' ends it.")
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
        let list = try client.call("GET", "faults")
        client.print(list, or: Self.lines(list))
    }

    fileprivate static func lines(_ list: JSON) -> [String] {
        let lines = descriptions(list).map { "Fault on: \($0)" }
        return lines.isEmpty ? ["No fault is on."] : lines
    }

    /// The name and parameters of each fault that can still apply.
    static func descriptions(_ list: JSON) -> [String] {
        let bookkeeping = ["name", "fault", "since", "matched", "applied", "left"]
        return list.rows("faults").filter { $0["left"] != 0 }.map { fault in
            let keys = (fault.objectValue?.keys ?? []).filter { !bookkeeping.contains($0) && !fault.shown($0).isEmpty }
            return fault.shown("name") + keys.map { " \($0)=\(fault.shown($0))" }.joined()
        }
    }
}
