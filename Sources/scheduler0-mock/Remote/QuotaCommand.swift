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
        let before = try client.get("quota", as: Remote.Quota.self)
        if let quota = runs?.quota { try client.call("PUT", "settings", ["executionQuota": quota.json]) }
        let after = try client.get("quota", as: Remote.Quota.self)
        let restarted = Int(before.stoppedJobs - after.stoppedJobs)
        let note = restarted > 0 ? ["Restarted \(PlainText.count(restarted, "job", "jobs"))."] : []
        client.print(after.json, or: Self.lines(after).map { "Quota: \($0)" } + note)
        client.warnOfQuota()
    }

    static func lines(_ quota: Remote.Quota) -> [String] {
        guard !quota.isUnlimited else { return ["unlimited"] }
        let lines = quota.accounts.map { account in
            let runs = account.remaining.map { PlainText.count(Int($0), "run", "runs") } ?? "unlimited runs"
            return "account \(account.accountID) has \(runs) left"
        }
        return lines.isEmpty ? ["no account has one"] : lines
    }
}

extension ControlClient {
    /// Says on standard error if the quota has stopped jobs.
    func warnOfQuota() {
        do {
            guard let message = try get("quota", as: Remote.Quota.self).message else { return }
            note("\(message) \(hint("quota unlimited")) lifts it and restarts them.")
        } catch CommandFailure.noServer {
            // The server has stopped during the command, so its quota no longer matters.
        } catch {
            note("The quota could not be checked: \((error as? CommandFailure)?.message ?? "\(error)")")
        }
    }
}
