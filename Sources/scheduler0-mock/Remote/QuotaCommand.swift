import ArgumentParser
import ContractReport
import MockCore
import WireJSON

/// `quota`: shows or sets the execution quota of a running server.
struct QuotaCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "quota", abstract: "Show the execution quota, or set it and restart the jobs that it stopped.",
        usage: "scheduler0-mock quota [<runs> | unlimited] [options]")

    @Argument(help: ArgumentHelp("The runs that each account has now and every month.", valueName: "runs"))
    var runs: QuotaArgument?

    @OptionGroup var remote: RemoteFlags

    func run() throws {
        let client = try remote.connect()
        let before = try client.call("GET", "quota")
        if let quota = runs?.quota { try client.call("PUT", "settings", ["executionQuota": quota.json]) }
        let after = try client.call("GET", "quota")
        let restarted = Int(before.number("stoppedJobs") - after.number("stoppedJobs"))
        let note = restarted > 0 ? ["Restarted \(PlainText.count(restarted, "job", "jobs"))."] : []
        client.print(after, or: Self.lines(after).map { "Quota: \($0)" } + note)
        client.warnOfQuota()
    }

    static func lines(_ quota: JSON) -> [String] {
        guard quota["executionQuota"] != "unlimited" else { return ["unlimited"] }
        let lines = quota.rows("accounts").map { account in
            let runs = PlainText.count(Int(account.number("remaining")), "run", "runs")
            return "account \(account.shown("accountId")) has \(runs) left"
        }
        return lines.isEmpty ? ["no account has one"] : lines
    }
}

extension ControlClient {
    /// Says on standard error if the quota has stopped jobs. A server of an earlier release does not report that.
    func warnOfQuota() {
        guard let message = (try? call("GET", "quota"))?.shown("message"), !message.isEmpty else { return }
        note("\(message) 'scheduler0-mock quota unlimited' lifts it and restarts them.")
    }
}
