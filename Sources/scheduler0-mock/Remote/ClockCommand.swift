import ArgumentParser
import CivilTime
import ContractReport
import WireJSON

/// `clock`: shows or sets the clock of a running server.
struct ClockCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "clock", abstract: "Show the clock, freeze it, or return it to real time.",
        usage: "scheduler0-mock clock [freeze [<date>] | real] [options]")

    enum Action: String, CaseIterable, ExpressibleByArgument { case freeze, real }

    @Argument(help: "How to set the clock.")
    var action: Action?

    @Argument(help: "The date to freeze at, such as 2026-01-01T09:00:00Z. (default: the clock's current time)")
    var date: String?

    @OptionGroup var remote: RemoteFlags

    func run() throws {
        guard date == nil || action == .freeze else {
            throw CommandFailure.cannotStart("'clock real' takes no date; use 'clock freeze DATE'")
        }
        let client = try remote.connect()
        let setting: JSON = ["mode": action == .real ? "real" : "frozen", "now": date.map(JSON.string) ?? .null]
        let path = date == nil ? "clock" : "clock?undoable=true"
        let clock = try action == nil ? client.clock() : Remote.Clock(from: client.callAndWait("PUT", path, setting))
        let next = clock.nextDue.map { "Next run: \($0)" } ?? "No run is planned."
        try client.print(
            clock.json,
            or: [Self.line(clock), next]
                + Self.note(onJobs: client.get("jobs", as: Remote.JobList.self).jobs, aheadOf: clock, client))
        client.warnOfQuota()
    }

    static func line(_ clock: Remote.Clock) -> String { "Clock: \(clock)" }

    /// Explains next runs that are far away because the clock was set back.
    static func note(onJobs jobs: [Remote.Job], aheadOf clock: Remote.Clock, _ client: ControlClient) throws -> [String]
    {
        let ahead = jobs.compactMap { $0.last?.at.instant }.filter { $0 > clock.now.instant }
        guard let latest = ahead.max() else { return [] }
        var remedy = "\(client.hint("reset")) starts again from the seed"
        if let first = try client.clockHistory().firstTime, first.instant < latest {
            remedy = "\(client.hint("undo --all")) takes back the moves since \(first)"
        }
        return [
            "\(PlainText.count(ahead.count, "job", "jobs")) already ran up to \(latest) before the clock was set back. "
                + "Runs are not repeated; \(remedy)."
        ]
    }
}
