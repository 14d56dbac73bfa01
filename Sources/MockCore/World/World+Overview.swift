package import CivilTime
package import WireJSON

/// A job that has no next run.
package struct IdleJob: Sendable {
    package let id: JSON
    package let spec: String
    package let reason: String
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

    package func idleJobs(amongFirst count: Int) -> [IdleJob] {
        let jobs = engine.readForHint("the idle jobs") { db in
            try apis.flatMap { try $0.listJobs(limit: Int64(count), db).jobs }
        }
        return (jobs ?? []).prefix(count).compactMap { job in
            job.reason.map { IdleJob(id: job.id, spec: job.spec, reason: job.blockedBy ?? $0) }
        }
    }

    package var activeFaults: [ActiveFault] { engine.faults.active }

    /// The first difference of each name that has occurred.
    package var differences: [Difference] { shared.differences.entries.map(\.difference) }
}
