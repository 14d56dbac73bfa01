import CivilTime
import Scheduler0API
import WireJSON

/// The fault `webhook-early`, which sends a new job's webhook before the response to `POST /jobs`.
struct EarlyWebhookFault: FaultEffect {
    static let conditions: [FaultCondition] = [.job, .executor]

    /// Whether a sweep has injected the fault. If so, the delivery log must still look as the test expects.
    let isInjected: Bool
}

/// Finds a new job's webhook that can overtake the response to `POST /jobs`. It changes nothing.
struct DueWebhook {
    /// A run that is due within this time can overtake the response, because a slow response or commit can take as
    /// long.
    static let dueWithin = Span.seconds(10)

    let api: Scheduler0
    let db: Database

    /// Returns the first webhook of each job that is due soon and whose executor does not aggregate. Each has the ID 0.
    func all(of jobs: [Int64]) throws -> [Delivery] {
        guard api.options.deliveries == .live, !api.hasScripts else { return [] }
        let source = JobRuns(api: api, db: db)
        return try jobs.compactMap { job in
            guard let run = try source.find(job), run.job.isActive, run.job.executorType == .webhookURL,
                !run.job.aggregates, run.dueAt <= api.engine.clock.now + Self.dueWithin
            else { return nil }
            var delivery = try source.delivery(0, of: [run])
            // A sink receives its webhook as soon as the run begins, so it must not be sent a second time.
            if run.hasBegun, delivery.isForSink { return nil }
            delivery.cause.jobs = [.int(job)]
            delivery.cause.runAt = run.dueAt
            return delivery
        }
    }
}
