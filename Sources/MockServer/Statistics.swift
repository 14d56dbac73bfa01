public import MockCore
import Synchronization

/// What a server has counted since its start.
public final class Statistics: Sendable {
    let requests = Atomic<Int>(0)
    let violations = Atomic<Int>(0)
    /// The report over all worlds, deleted ones included.
    package let liveReport = LiveReport()
    let unclaimed = UnclaimedReports()
    private let reported = Mutex<(differences: [Differences.Entry], hints: Set<String>)>(([], []))
    /// The worlds that ended with jobs stopped by the execution quota.
    let quotaStops = Atomic<Int>(0)

    init() {}

    /// Requests answered, those to the control API and to sinks included.
    public var requestsServed: Int { requests.load(ordering: .relaxed) }

    /// Contract violations of the OpenAPI document in answers of the API.
    public var contractViolations: Int { violations.load(ordering: .relaxed) }

    package var worldsStoppedByQuota: Int { quotaStops.load(ordering: .relaxed) }

    /// Where the real server would have done otherwise, over all worlds, in the order in which they were met.
    public var differences: [Differences.Entry] { reported.withLock(\.differences).filter { $0.count > 0 } }

    /// Answers those that were not there before.
    func add(_ news: [Differences.Entry]) -> [Difference] {
        reported.withLock { reported in
            var new: [Difference] = []
            for entry in news {
                if let index = reported.differences.firstIndex(where: { $0.difference.name == entry.difference.name }) {
                    reported.differences[index].count += entry.count
                } else {
                    reported.differences.append(entry)
                    new.append(entry.difference)
                }
            }
            return new
        }
    }

    /// Whether the hint is given for the first time.
    func isNew(_ hint: String) -> Bool { reported.withLock { $0.hints.insert(hint).inserted } }
}
