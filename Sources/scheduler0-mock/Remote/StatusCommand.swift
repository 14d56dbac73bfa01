import ArgumentParser
import ContractReport
import WireJSON

/// `status`: how to connect to a running server, and what state it is in.
struct StatusCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "status", abstract: "Show how to connect, the clock, the profile, active faults and the quota.")

    @OptionGroup var remote: RemoteFlags

    private static let maximumLines = 5

    func run() throws {
        let client = try remote.connect()
        let url = SecretMask.masked(url: client.url)
        let login = try client.get("login", as: Remote.Login.self)
        let settings = try client.get("settings", as: Remote.Settings.self)
        let clock = try client.clock()
        let quota = try client.get("quota", as: Remote.Quota.self)
        let faults = try client.faults()
        let pending = try client.openWebhooks().pending
        let forwarding = try client.forwarding()
        let hosts = try client.webhookHosts()
        let notices = try client.get("jobs?limit=1", as: Remote.JobList.self).notices

        let json: JSON = [
            "url": .string(url), "login": login.json, "settings": settings.json, "clock": clock.json,
            "quota": quota.json, "faults": .array(faults.faults.map(\.json)), "pending": .array(pending.map(\.json)),
            "forwarding": forwarding.json, "notices": .array(notices.map(JSON.string)),
            "webhookHosts": hosts.map { .array($0.map(JSON.string)) } ?? .null,
        ]
        var rows = [["Web UI", url]] + Self.connection(url: url, login: login, settings: settings)
        rows += [["Clock", clock.description], ["Profile", settings.profile]]
        rows += Table.rows("Note", notices)
        rows += Table.rows("Forward to", Self.lines(forwarding: forwarding))
        if let hosts {
            rows.append(["Hosts", "webhooks reach only this machine and \(hosts.joined(separator: ", "))"])
        }
        rows += Table.rows("Flask", Self.flaskLines(settings))
        rows += Table.rows("Faults", faults.descriptions.isEmpty ? ["none"] : faults.descriptions)
        rows += Table.rows("Quota", QuotaCommand.lines(quota))
        rows += Table.rows("Webhooks", Self.lines(pending: pending))
        client.print(json, or: Table(rows: rows).lines())
        client.warnOfQuota()
    }

    private static func lines(forwarding: Remote.Forwarding) -> [String] {
        guard let base = forwarding.to else { return [] }
        return [base]
            + PlainText.abridged(
                forwarding.executors.map { "executor \($0.id) calls \($0.url)" }, to: Self.maximumLines)
    }

    private static func flaskLines(_ settings: Remote.Settings) -> [String] {
        settings.flask.map { name, value in "\(name) \(name == "flaskAuth" ? "is set" : value.printable)" }
    }

    private static func lines(pending: [Remote.PendingWebhook]) -> [String] {
        PlainText.abridged(
            pending.map { "\($0.jobIDs.webhookSubject): being handled by \($0.url) for \($0.waitingTime)" },
            to: Self.maximumLines)
    }

    /// What an application needs in order to connect.
    static func connection(url: String, login: Remote.Login, settings: Remote.Settings) -> [[String]] {
        var rows = [["Base URL", url]]
        if let key = login.apiKey {
            rows += [["API key", key], ["API secret", login.apiSecret ?? ""]]
        } else {
            rows.append(["API key", "none: the seed has no credential"])
        }
        return rows + [["Account ID", login.accountID?.description ?? ""], ["API level", settings.apiLevel]]
    }
}
