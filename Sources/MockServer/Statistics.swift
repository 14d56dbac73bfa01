import ContractReport
package import MockCore
import Synchronization

/// What a server has counted since its start.
public final class Statistics: Sendable {
    let requests = Atomic<Int>(0)
    let violations = Atomic<Int>(0)
    /// The report over all worlds, deleted ones included.
    package let liveReport = LiveReport()
    let unclaimed = UnclaimedReports()
    let redirectedWrites = RedirectedWrites()
    private let reported = Mutex<(differences: [Differences.Entry], hints: Set<String>)>(([], []))
    private let hosts = Mutex<Set<UnlistedHost>>([])
    /// The worlds that ended with jobs stopped by the execution quota.
    let quotaStops = Atomic<Int>(0)

    init() {}

    /// The number of requests served, including those to the control API and to sinks.
    public var requestsServed: Int { requests.load(ordering: .relaxed) }

    /// The number of violations of the OpenAPI documents in the server's own responses.
    public var contractViolations: Int { violations.load(ordering: .relaxed) }

    package var worldsStoppedByQuota: Int { quotaStops.load(ordering: .relaxed) }

    /// The differences from the real server in all worlds, in the order in which they first occurred.
    package var differences: [Differences.Entry] { differencesByAdvice.mergedByName }

    var differencesByAdvice: [Differences.Entry] { reported.withLock(\.differences).filter { $0.count > 0 } }

    /// Adds the counts, and returns the differences that have occurred for the first time.
    func add(_ news: [Differences.Entry]) -> [Difference] {
        reported.withLock { reported in
            var new: [Difference] = []
            for entry in news {
                if let index = reported.differences.firstIndex(where: {
                    $0.difference.isCounted(with: entry.difference)
                }) {
                    reported.differences[index].count += entry.count
                } else {
                    reported.differences.append(entry)
                    new.append(entry.difference)
                }
            }
            return new
        }
    }

    var unlistedHosts: Set<UnlistedHost> { hosts.withLock(\.self) }

    func add(_ host: UnlistedHost) { hosts.withLock { _ = $0.insert(host) } }

    /// Whether the hint is given for the first time.
    func isNew(_ hint: String) -> Bool { reported.withLock { $0.hints.insert(hint).inserted } }
}
