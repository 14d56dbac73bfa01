import CivilTime
import Scheduler0API
import WireJSON

/// What a sweep needs in order to send a new job's webhook before its time. It changes nothing.
struct DueWebhook {
    let api: Scheduler0
    let db: Database

    func newestJobID() throws -> Int64 { try db.count("SELECT COALESCE(MAX(id), 0) FROM jobs") }

    /// The first webhook of the first job after `jobID` that is due within `span` and travels alone.
    func first(after jobID: Int64, within span: Span) throws -> Delivery? {
        guard api.options.deliveries == .live, !api.hasScripts else { return nil }
        let source = JobRuns(api: api, db: db)
        let newer = try db.all("SELECT id FROM jobs WHERE id > ? ORDER BY id LIMIT 100", [jobID]) { $0[0] as Int64 }
        for job in newer {
            guard let run = try source.find(job), run.job.isActive, run.job.executorType == .webhookURL,
                !run.job.aggregates, run.dueAt <= api.engine.clock.now + span
            else { continue }
            var delivery = try source.delivery(0, of: [run])
            delivery.cause.jobs = [.int(job)]
            delivery.cause.runAt = run.dueAt
            return delivery
        }
        return nil
    }
}
