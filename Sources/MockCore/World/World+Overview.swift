package import CivilTime
import WireJSON

/// A job of a test that starts after the real present, while the world's clock is far behind that.
package struct UnreachableJob: Sendable, CustomStringConvertible {
    let id: JSON
    let start: Instant
    let worldTime: Instant

    package var description: String {
        "job \(id.stringValue ?? id.text) starts at \(start), after the real present, but the world's clock got only to "
            + "\(worldTime), and no job ran"
    }
}

/// The state that the report of a failed test describes.
extension World {
    package var clockMode: String {
        switch engine.clock.mode {
        case .real: "real"
        case .frozen: "frozen"
        case .ticking: "ticking"
        }
    }

    package var clockSetting: WorldClock.Mode { engine.clock.mode }

    /// When the next run of any job is due.
    package var nextRun: Instant? { engine.readForHint("the next run") { db in try engine.agenda.firstRun(db)?.at } }

    /// When the jobs of these webhooks run next after them, or else the time of the webhooks' own run.
    package func nextRun(after deliveries: [Delivery]) -> Instant? {
        let runs = engine.readForHint("the next run") { db in
            try deliveries.flatMap(\.cause.jobs).compactMap(\.intValue).compactMap {
                try scheduler0.nextRuns(of: $0, count: 2, db).runs.last
            }
        }
        return runs?.min()
    }

    /// A job that the application has probably scheduled by the real clock, so that no advance could reach it.
    ///
    /// The world's year is a constant, so that a test with fixed dates cannot begin to fail as real time passes.
    package func unreachableJob(wall: Instant) -> UnreachableJob? {
        let endOf2026 = Instant(seconds: 1_798_761_600)
        guard engine.sinceLoad.hasAdvanced, !engine.sinceLoad.hasRunJob, engine.clock.latest < min(endOf2026, wall)
        else { return nil }
        return engine.readForHint("the jobs' starts") { db -> UnreachableJob? in
            for api in apis {
                for job in try Schedules(engine: engine, db: db, source: api.jobSource).plannedSinceLoad(after: wall) {
                    guard let start = try api.start(of: job, db), start > wall,
                        let summary = try api.summaries(of: [job], db).first, summary.isActive
                    else { continue }
                    return UnreachableJob(id: summary.id, start: start, worldTime: engine.clock.latest)
                }
            }
            return nil
        }
    }

    /// A line for each of the first jobs, with its schedule, its next run or why it has none, and its last run.
    package func describeJobs(first count: Int) -> [String] {
        let jobs = engine.readForHint("the jobs") { db in
            try apis.flatMap { try $0.listJobs(limit: Int64(count), db).jobs }
        }
        return (jobs ?? []).prefix(count).map { job in
            let schedule = job.spec.isEmpty ? "one-time" : "`\(job.spec)` (\(job.words), \(job.timezone))"
            let next = job.next.map { "next run \($0.rfc3339())" } ?? job.blockedBy ?? job.reason ?? "no next run"
            let last = job.last.map { "; last run \($0.at.rfc3339())" } ?? ""
            return "job \(job.id.stringValue ?? job.id.text), \(schedule): \(next)\(last)"
        }
    }

    package var activeFaults: [ActiveFault] { engine.faults.active }

    /// The first difference of each name that has occurred.
    package var differences: [Difference] { shared.differences.entries.map(\.difference) }
}
