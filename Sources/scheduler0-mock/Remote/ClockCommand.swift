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
        let clock = try action == nil ? client.clock() : Remote.Clock(from: client.callAndWait("PUT", "clock", setting))
        let next = clock.nextDue.map { "Next run: \($0)" } ?? "No run is planned."
        try client.print(
            clock.json,
            or: [Self.line(clock), next]
                + Self.note(onJobs: client.get("jobs", as: Remote.JobList.self).jobs, aheadOf: clock))
        client.warnOfQuota()
    }

    static func line(_ clock: Remote.Clock) -> String { "Clock: \(clock)" }

    /// Explains next runs that are far away because the clock was set back.
    static func note(onJobs jobs: [Remote.Job], aheadOf clock: Remote.Clock) -> [String] {
        let ahead = jobs.compactMap { $0.last?.at.instant }.filter { $0 > clock.now.instant }
        guard let latest = ahead.max() else { return [] }
        return [
            "\(PlainText.count(ahead.count, "job", "jobs")) already ran up to \(latest) before the clock was set back. "
                + "Runs are not repeated; 'scheduler0-mock reset' starts again from the seed."
        ]
    }
}
