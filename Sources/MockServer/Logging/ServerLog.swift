import ContractReport
import Logging
import MockCore
import Synchronization
import WireJSON

/// Writes one world's webhooks, differences, hints and failures to the server's log.
struct ServerLog: WorldObserver {
    private static let maximumNamedJobs = 20

    private let name: WorldName
    private let logger: Logger
    private let statistics: Statistics
    private let repeats = Repeats()

    init(of name: WorldName, logger: Logger, statistics: Statistics) {
        self.name = name
        self.logger = logger
        self.statistics = statistics
    }

    private var metadata: Logger.Metadata { ["world": "\(name)"] }

    private func metadata(jobs: [JSON]) -> Logger.Metadata {
        var metadata = self.metadata
        if !jobs.isEmpty { metadata["job"] = .string(jobs.map(\.plainText).joined(separator: ",")) }
        return metadata
    }

    func didFail(_ run: FailedRun) {
        guard
            let line = repeats.line(
                "run \(run.isSkipped ? "not started" : "failed"): \(run.reason)", times: Int(run.count))
        else { return }
        logger.warning("\(line)", metadata: metadata(jobs: [run.job]))
    }

    func didDrop(jobs: [String]) {
        var names = jobs.prefix(Self.maximumNamedJobs).joined(separator: ", ")
        if jobs.count > Self.maximumNamedJobs { names += " and \(jobs.count - Self.maximumNamedJobs) more" }
        let count = PlainText.count(jobs.count, "job", "jobs")
        logger.warning("removed \(count) whose last run did not start: \(names)", metadata: metadata)
    }

    func didComplete(_ completed: CompletedDelivery, in turn: ObservedTurn) {
        let delivery = completed.delivery
        let outcome = completed.delivered.outcome
        let isRoutine = outcome.succeeded || delivery.isForContractSuite
        let routineLevel: Logger.Level = turn.world.isClockFrozen ? .debug : .info
        if isRoutine, routineLevel < logger.logLevel { return }
        let fault = delivery.cause.faults.isEmpty ? "" : " (fault \(delivery.cause.faults.joined(separator: ", ")))"
        let result = "webhook \(delivery.method) \(completed.maskedURL): \(outcome)\(fault)"
        let line = result + (completed.delivered.redirectNote.map { " (\($0))" } ?? "")
        // A login page's URL can be new each time.
        let key = result + (completed.delivered.redirects.isEmpty ? "" : " (redirected)")
        let metadata = metadata(jobs: delivery.cause.jobs)
        if isRoutine {
            logger.log(level: routineLevel, "\(line)", metadata: metadata)
        } else if let line = repeats.line(line, key: key) {
            logger.warning("\(line)", metadata: metadata)
        }
    }

    /// Logs each difference once per server, however many worlds and requests trigger it.
    func didMeet(_ differences: [Differences.Entry]) {
        for entry in differences where entry.difference.isReproduced {
            if let quirk = Quirk(name: entry.difference.name) { Self.explain(quirk, in: name, to: logger, statistics) }
        }
        for difference in statistics.add(differences.filter { !$0.difference.isReproduced }) {
            logger.warning(
                "differs from the real server (\(difference.name)): \(difference.sentence). \(difference.instead)",
                metadata: metadata)
        }
    }

    /// Logs a reproduced quirk once per server. It is a notice, so that `exec` prints nothing about it.
    static func explain(_ quirk: Quirk, in world: WorldName, to logger: Logger, _ statistics: Statistics) {
        guard logger.logLevel <= .notice, statistics.isNew(quirk.name) else { return }
        logger.notice(
            "as on the real server, \(quirk.explanation) \(quirk.facts.instead)", metadata: ["world": "\(world)"])
    }

    func willStop(isDeleted: Bool, in turn: ObservedTurn) {
        if turn.world.quotaNotice != nil { statistics.quotaStops.add(1, ordering: .relaxed) }
    }

    func didAdvise(_ hint: String) { if statistics.isNew(hint) { logger.warning("\(hint)") } }

    func didFailInternally(_ error: String) { logger.error("\(error)", metadata: metadata) }
}
