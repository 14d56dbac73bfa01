import Scheduler0API
package import WireJSON

extension World {
    /// Copies a webhook for resending. It has the same body, with the executor's present URL, method and secret, the
    /// current time and the faults that apply now. If the executor is gone, the webhook keeps its own.
    package func resending(_ delivery: Delivery) throws -> Delivery {
        let query = "SELECT \(StoredExecutor.columns) FROM executors WHERE id = ? AND date_deleted IS NULL"
        let executor = try engine.store.access { try $0.first(query, [delivery.cause.executorID], StoredExecutor.init) }
        guard let executor, executor.type == .webhookURL else { return again(delivery, at: engine.clock.latest) }
        var copy = WebhookCall(executor: executor, api: scheduler0)
            .delivery(id: delivery.id, body: (try? JSON.parse(delivery.body)) ?? .null)
        (copy.body, copy.cause) = (delivery.body, delivery.cause)
        return again(copy, at: engine.clock.latest)
    }

    package func hasJob(_ id: JSON) throws -> Bool {
        try engine.store.access { db in try apis.contains { try $0.jobNumber(id, db) != nil } }
    }

    /// Whether the execution log has a run of a job with a webhook executor, of which no attempt has succeeded.
    package func hasFailedWebhookRuns() throws -> Bool {
        let query = """
            SELECT 1 FROM executions JOIN jobs ON jobs.id = job_id JOIN executors ON executors.id = executor_id
            WHERE state > 0 AND jobs.date_deleted IS NULL AND executors.type = ?
            GROUP BY job_id, last_execution HAVING MAX(state = ?) = 0 LIMIT 1
            """
        return try engine.store.access { db in
            try db.count(query, [ExecutorType.webhookURL.rawValue, Outcome.success.rawValue]) > 0
        }
    }
}
