import CivilTime
import Scheduler0API
import WireJSON

/// The fault `webhook-early`.
struct EarlyWebhookFault: FaultEffect {
    static let conditions: [FaultCondition] = [.job, .executor]

    /// Whether a sweep has switched it on. The test then has to see the delivery log that it expects.
    let isInjected: Bool
}

/// Finds a new job's webhook that can overtake the response to `POST /jobs`. It changes nothing.
struct DueWebhook {
    /// A slow response or commit can take this long.
    static let dueWithin = Span.seconds(10)

    let api: Scheduler0
    let db: Database

    /// The first webhook of each of these jobs that is due soon and is sent alone. Their IDs are 0.
    func all(of jobs: [Int64]) throws -> [Delivery] {
        guard api.options.deliveries == .live, !api.hasScripts else { return [] }
        let source = JobRuns(api: api, db: db)
        return try jobs.compactMap { job in
            guard let run = try source.find(job), run.job.isActive, run.job.executorType == .webhookURL,
                !run.job.aggregates, run.dueAt <= api.engine.clock.now + Self.dueWithin
            else { return nil }
            var delivery = try source.delivery(0, of: [run])
            // A sink gets a webhook at the moment when its run begins.
            if run.hasBegun, delivery.isForSink { return nil }
            delivery.cause.jobs = [.int(job)]
            delivery.cause.runAt = run.dueAt
            return delivery
        }
    }
}
