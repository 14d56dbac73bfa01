import CivilTime
import MockCore
import WireJSON

/// `GET /__admin/deliveries/failed`: the last webhook of each run that has ended, and that no webhook has got through
/// for, not even a resent one. A fault's copies and undone runs do not count.
enum FailedWebhooks {
    private struct Run: Hashable {
        let job: JSON
        let at: Instant
        /// A manual run can have the time of another run, so its webhook identifies it.
        let manualWebhook: Delivery.ID?
    }

    static func list(_ context: WorldCall, _ turn: WorldTurn) throws -> HandlerResult {
        let log = context.world.deliveries.rows
        let rows = try select(from: log.all) { job, run in try turn.world.isUnfinished(run: run, of: job) }
        var list: JSONObject = [
            "total": .int(Int64(rows.count)), "deliveries": .array(rows.map { .object($0.summary) }),
        ]
        if case let evicted = log.evicted(since: 0), evicted > 0 { list["evicted"] = .int(Int64(evicted)) }
        return .response(ControlResponse.json(.object(list)))
    }

    /// A webhook that several of these runs share is returned once. The oldest is first.
    private static func select(from rows: [CompletedDelivery], isUnfinished: (JSON, Instant) throws -> Bool) rethrows
        -> [CompletedDelivery]
    {
        // A resent webhook has the ID of its original.
        var originals: [Delivery.ID: CompletedDelivery] = [:]
        var last: [Run: Delivery.ID] = [:]
        var succeeded: Set<Run> = []
        let undone = Set(rows.filter(\.isUndone).map(\.delivery.id))
        for row in rows where !row.delivery.isCopy && !undone.contains(row.delivery.id) {
            let id = row.delivery.id
            let original = originals[id] ?? row
            originals[id] = original
            for job in row.delivery.cause.jobs {
                let run = Run(
                    job: job, at: row.delivery.cause.runAt, manualWebhook: original.delivery.isManual ? id : nil)
                if original.id == row.id { last[run] = id }
                if row.delivered.outcome.succeeded { succeeded.insert(run) }
            }
        }
        let failed = try last.filter { run, _ in
            try !succeeded.contains(run) && (run.manualWebhook != nil || !isUnfinished(run.job, run.at))
        }
        return Set(failed.values).compactMap { originals[$0] }.sorted { $0.id < $1.id }
    }
}
