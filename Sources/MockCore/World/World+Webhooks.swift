package import CivilTime
import Scheduler0API
package import WireJSON

/// What the server has to know about a world's webhooks, beyond sending them.
extension World {
    /// The webhooks that the jobs created by this response's request will send within seconds.
    package func dueWebhooks(after response: HTTPResponse) throws -> [Delivery] {
        let jobs = response.notes.createdJobs
        guard !jobs.isEmpty else { return [] }
        return try engine.store.access { db in try DueWebhook(api: scheduler0, db: db).all(of: jobs) }
    }

    /// The highest `retryMax` among the delivery's jobs.
    package func retryMax(of delivery: Delivery) throws -> Int64 {
        try jobs(of: delivery).map { $0.retryMax }.max() ?? 0
    }

    /// Whether a job's run of that time has begun and not ended, as when it waits for a retry.
    package func isUnfinished(run: Instant, of job: JSON) throws -> Bool {
        try engine.store.access { db in
            try apis.contains { api in
                let schedules = Schedules(engine: engine, db: db, source: api.jobSource)
                let schedule = try api.jobNumber(job, db).flatMap(schedules.find)
                return schedule?.hasBegun == true && schedule?.runAt == run
            }
        }
    }

    /// Whether the fault `webhook-late` can apply to this delivery's run.
    package func isBeforeMidnight(_ delivery: Delivery) throws -> Bool {
        try jobs(of: delivery).contains { MidnightFault.midnight(after: delivery.cause.runAt, in: $0.timezone) != nil }
    }

    /// An empty webhook for each executor that has or had a job. It shows where that executor's webhooks go.
    package func webhookTargets(ofExecutor id: Int64? = nil) throws -> [Delivery] {
        let query = """
            SELECT \(StoredExecutor.columns) FROM executors
            WHERE id IN (SELECT executor_id FROM jobs WHERE executor_id = COALESCE(?, executor_id) LIMIT ?)
            """
        let executors = try engine.store.access { db in
            try db.all(query, [id, id == nil ? Int64.max : 1], StoredExecutor.init)
        }
        return executors.filter { $0.type == .webhookURL }.map {
            WebhookCall(executor: $0, api: scheduler0).delivery(id: 0, body: .null)
        }
    }

    /// Whether the webhooks of any executor, even a deleted one, go to the target of `PUT forwarding`.
    package var hasForwardedExecutor: Bool {
        webhookExecutors.contains { scheduler0.webhookDestination(of: $0).receiver.isHandler }
    }

    /// Whether this webhook would have gone to the target of `PUT forwarding`, if that had been given a path.
    package func missesHandler(_ delivery: Delivery) -> Bool {
        shared.forwarding != nil && delivery.receiver == .executor && delivery.cause.executorID == Forwarding.executorID
    }

    /// Whether all webhooks that are meant for this sink go to the target of `PUT forwarding` instead.
    package func isForwarded(sink name: String) -> Bool {
        let executors = webhookExecutors.filter { URLParts(engine.absolute($0.webhookURL)).sinkName == name[...] }
        return !executors.isEmpty && executors.allSatisfy { scheduler0.webhookDestination(of: $0).receiver.isHandler }
    }

    private var webhookExecutors: [StoredExecutor] {
        let query = "SELECT \(StoredExecutor.columns) FROM executors"
        let executors = engine.readForHint("the executors") { db in try db.all(query, [], StoredExecutor.init) }
        return (executors ?? []).filter { $0.type == .webhookURL }
    }

    /// Records the `Host` that a client used to reach this world. It survives a reset.
    package func noteAddress(host: String?) {
        if let host { engine.addresses.add(host: host) }
    }

    /// This world's URL for a client that sends this `Host`.
    package func url(at host: String?) -> String { engine.addresses.url(at: host) }

    /// Whether the sample executor exists. A forwarding's path and secret apply only to that executor.
    func hasSampleExecutor(_ db: Database) throws -> Bool {
        try db.count("SELECT COUNT(*) FROM executors WHERE id = ?", [Forwarding.executorID]) > 0
    }

    /// Warns of a `--forward-path` that has no executor to apply to.
    func checkForwardPath(_ db: Database) throws {
        guard options.forwardPath != nil, try !hasSampleExecutor(db) else { return }
        shared.hints.append(
            "--forward-path has no effect: there is no executor \(Forwarding.executorID), and others keep their own path"
        )
    }

    /// Replaces the forwarding that a recording had with that of `--forward-to`. The handler's path stays by default.
    package func forward(to base: String, path: String?) {
        options.forwardPath = path ?? shared.forwarding?.path ?? options.forwardPath
        (options.forwardTo, shared.forwarding) = (base, nil)
        var inEffect = scheduler0.options
        (inEffect.forwardTo, inEffect.forwardPath) = (base, options.forwardPath)
        use(inEffect)
    }

    /// The base URL of `PUT forwarding`, or else of `--forward-to`.
    package var forwardingBase: String? { shared.forwarding?.base ?? options.forwardTo }

    /// The jobs whose webhook has ended, but whose outcome is held until the other webhooks of the same instant end.
    /// `GET deliveries/pending` lists them.
    package var heldOutcomes: [JSON] {
        engine.heldOutcomes.flatMap { cause, succeeded -> [JSON] in
            let run = PastRun(at: cause.runAt, succeeded: succeeded, attempts: UInt8(clamping: cause.attempt))
            return cause.jobs.map { ["jobId": $0, "run": run.json] }
        }
    }

    /// Stores the held outcomes, so that the next start does not send their webhooks again. This gives up the fixed
    /// order of outcomes, so call it only after the world has served its last request.
    package func writeHeldOutcomes() throws { try engine.recordCompleted(awaitingOthers: false) }

    private func jobs(of delivery: Delivery) throws -> [StoredJob] {
        let ids = delivery.cause.jobs.compactMap(\.intValue)
        return try engine.store.access { db in
            try ids.compactMap { try StoredJob.find($0, in: db, evenDeleted: true) }
        }
    }
}
