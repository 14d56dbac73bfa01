package import CivilTime

/// Decides from a restarted node's dumps whether it is quiet, so that queueing its jobs again ends nothing.
///
/// The schedule queue omits a job while it is being called, and does not say whether a job recurs. Shorter windows than
/// these have ended real nodes. Observed: observed 12 (G1 to G3).
package struct NodeActivity {
    package enum Obstacle: Equatable, Sendable {
        case newJobs
        case job(Int64, dueAt: Instant)
        case shortWatch
    }

    /// The jobs of a queue row of this age are taken to be idle.
    static let idleAge = Span.seconds(60)
    private static let longestCall = Span.seconds(30)
    private static let longestCure = Span.seconds(60)

    private var watchedSince: Instant?
    private var times: [Int64: Set<Instant>] = [:]
    private var recurring: Set<Int64> = []

    package init() {}

    /// Remembers one reading of the schedule queue, in which a job can occur twice.
    package mutating func note(_ queue: [(job: Int64, time: Instant)], at now: Instant) {
        watchedSince = watchedSince ?? now
        for (job, time) in queue where times[job]?.allSatisfy({ $0 < time }) == true { recurring.insert(job) }
        for (job, time) in queue where !recurring.contains(job) { times[job, default: []].insert(time) }
    }

    /// Why the node is not quiet, or nil if it is. If the schedule queue was never read, only the newest row counts.
    package func obstacle(newestRow: Instant?, at now: Instant) -> Obstacle? {
        if let newestRow, now - newestRow < Self.idleAge { return .newJobs }
        let window = (now - Self.longestCall)...(now + Self.longestCure)
        let due = times.filter { !recurring.contains($0.key) }.compactMap { job, times in
            times.filter(window.contains).max().map { (time: $0, job: job) }
        }
        if let last = due.max(by: <) { return .job(last.job, dueAt: last.time) }
        // The `Date` header has whole seconds, so a difference of 30 can stand for little more than 29.
        return watchedSince.map { now - $0 <= Self.longestCall } == true ? .shortWatch : nil
    }
}
