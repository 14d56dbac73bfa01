import ArgumentParser
import ContractReport
import WireJSON

/// `status`: how to connect to a running server, and what state it is in.
struct StatusCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "status", abstract: "Show how to connect, the clock, the profile, active faults and the quota.")

    @OptionGroup var remote: RemoteFlags

    func run() throws {
        let client = try remote.connect()
        let url = SecretMask.shown(url: client.url)
        var status: JSONObject = ["url": .string(url)]
        for part in ["login", "settings", "clock", "quota"] { status[part] = try client.call("GET", part) }
        status["faults"] = try client.call("GET", "faults")["faults"]
        status["pending"] = .array(client.pendingWebhooks)
        status["forwarding"] = client.forwarding
        status["notices"] = .array(try client.call("GET", "jobs?limit=1").rows("notices"))
        client.print(.object(status), or: Table(rows: Self.rows(.object(status), url: url)).lines())
        client.warnOfQuota()
    }

    private static func rows(_ status: JSON, url: String) -> [[String]] {
        let settings = status["settings"] ?? .null
        let faults = FaultsOff.descriptions(status)
        return [["Web UI", url]] + connection(url: url, login: status["login"] ?? .null, settings: settings)
            + [["Clock", ClockCommand.description(status["clock"] ?? .null)], ["Profile", settings.shown("profile")]]
            + Table.rows("Note", status.rows("notices").compactMap(\.stringValue))
            + Table.rows("Forward to", lines(forwarding: status["forwarding"] ?? .null))
            + Table.rows("Flask", flaskLines(settings))
            + Table.rows("Faults", faults.isEmpty ? ["none"] : faults)
            + Table.rows("Quota", QuotaCommand.lines(status["quota"] ?? .null))
            + Table.rows("Webhooks", lines(pending: status.rows("pending")))
    }

    private static func lines(forwarding: JSON) -> [String] {
        guard !forwarding.shown("to").isEmpty else { return [] }
        let executors = forwarding.rows("executors").map { "executor \($0.shown("id")) calls \($0.shown("url"))" }
        return [forwarding.shown("to")] + shortened(executors)
    }

    /// The server lists only the Flask-APScheduler settings that differ from their defaults.
    private static func flaskLines(_ settings: JSON) -> [String] {
        let names = (settings.objectValue ?? [:]).map(\.key).filter { $0.hasPrefix("flask") }
        return names.map { "\($0) \($0 == "flaskAuth" ? "is set" : settings.shown($0))" }
    }

    private static func lines(pending: [JSON]) -> [String] {
        shortened(pending.map { "\($0.webhookSubject): being handled by \($0.shown("url")) for \($0.waitingTime)" })
    }

    private static func shortened(_ lines: [String], to limit: Int = 5) -> [String] {
        lines.count > limit ? lines.prefix(limit) + ["and \(lines.count - limit) more"] : lines
    }

    /// What an application needs, from the responses of `GET login` and `GET settings`.
    static func connection(url: String, login: JSON, settings: JSON) -> [[String]] {
        let credential =
            login.shown("apiKey").isEmpty
            ? [["API key", "none: the seed has no credential"]]
            : [["API key", login.shown("apiKey")], ["API secret", login.shown("apiSecret")]]
        return [["Base URL", url]] + credential
            + [["Account ID", login.shown("accountId")], ["API level", settings.shown("apiLevel")]]
    }
}
