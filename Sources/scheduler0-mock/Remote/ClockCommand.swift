import ArgumentParser
import CivilTime
import ContractReport
import WireJSON

/// `clock`: shows or sets the clock of a running server.
struct ClockCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "clock", abstract: "Show the clock, freeze it, let it run on, or return it to real time.",
        usage: "scheduler0-mock clock [freeze [<date>] | run | real] [options]")

    enum Action: String, CaseIterable, ExpressibleByArgument { case freeze, run, real }

    @Argument(help: "How to set the clock.")
    var action: Action?

    @Argument(help: "The date to freeze at, such as 2026-01-01T09:00:00Z. (default: the clock's current time)")
    var date: String?

    @OptionGroup var remote: RemoteFlags

    func run() throws {
        guard date == nil || action == .freeze else {
            throw CommandFailure.cannotStart("only 'clock freeze' takes a date")
        }
        let client = try remote.connect()
        var clock = try client.clock()
        // A clock that runs already is left as it is.
        if let action, action != .run || clock.isFrozen {
            let mode = action == .freeze ? "frozen" : action == .run ? "ticking" : "real"
            let setting: JSON = ["mode": .string(mode), "now": date.map(JSON.string) ?? .null]
            clock = try Remote.Clock(
                from: client.callAndWait("PUT", date == nil ? "clock" : "clock?undoable=true", setting))
        }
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
