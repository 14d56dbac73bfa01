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
        let clock = try action == nil ? client.call("GET", "clock") : client.callAndWait("PUT", "clock", setting)
        let next = clock.date("nextDue")
        try client.print(
            clock,
            or: [Self.line(clock), next.isEmpty ? "No run is planned." : "Next run: \(next)"]
                + Self.note(onJobs: client.call("GET", "jobs").rows("jobs"), aheadOf: clock))
        client.warnOfQuota()
    }

    static func line(_ clock: JSON) -> String { "Clock: \(description(clock))" }

    static func description(_ clock: JSON) -> String {
        let rate = clock["mode"] == "ticking" ? " at \(clock.number("rate"))x" : ""
        return "\(clock.date("now")) (\(clock.shown("mode"))\(rate))"
    }

    /// Explains next runs that are far away because the clock was set back.
    static func note(onJobs jobs: [JSON], aheadOf clock: JSON) -> [String] {
        let now = clock.instant("now") ?? .epoch
        let ahead = jobs.compactMap { $0["last"]?.instant("at") }.filter { $0 > now }
        guard let latest = ahead.max() else { return [] }
        return [
            "\(PlainText.count(ahead.count, "job", "jobs")) already ran up to \(latest) before the clock was set back. "
                + "Runs are not repeated; 'scheduler0-mock reset' starts again from the seed."
        ]
    }
}
