import CivilTime
import MockCore
import Synchronization
import WireJSON

/// The webhooks of the runs that have had a failure. They are kept without their responses, and so outlast the delivery
/// log, which long error pages or many successes would fill.
final class FailedWebhooks: Sendable {
    private struct Run: Hashable {
        let job: JSON
        let at: Instant
        /// A manual run can have the time of another run, so its webhook identifies it.
        var manualWebhook: Delivery.ID?
    }

    let rows: BoundedLog<CompletedDelivery>
    /// The runs whose later webhooks belong in `rows`.
    private let runs = Mutex<Set<Run>>([])
    private let maximumRuns: Int

    init(in budget: LogBudget) { (rows, maximumRuns) = (BoundedLog(in: budget), 2 * budget.maximumRows) }

    private static func runs(of row: CompletedDelivery) -> [Run] {
        row.delivery.cause.jobs.map { Run(job: $0, at: row.delivery.cause.runAt) }
    }

    func add(_ row: CompletedDelivery) {
        guard !row.delivery.purpose.isCopy else { return }
        // A fault can repeat a run, whose second webhook may fail after the first has succeeded.
        let mayFail = !row.delivered.outcome.succeeded || !row.delivery.cause.faults.isEmpty
        guard mayFail || runs.withLock({ !$0.isEmpty && !$0.isDisjoint(with: Self.runs(of: row)) }) else { return }
        var short = CompletedDelivery(
            id: row.id, delivery: row.delivery, delivered: Delivered(outcome: row.delivered.outcome), took: row.took)
        short.generation = row.generation
        _ = rows.append(short, id: row.id)
        runs.withLock { runs in
            runs.formUnion(Self.runs(of: row))
            if runs.count > maximumRuns * max(1, row.delivery.cause.jobs.count) {
                runs = Set(rows.all.flatMap(Self.runs))
            }
        }
    }

    func clear() {
        rows.clear()
        runs.withLock { $0 = [] }
    }

    /// `GET /__admin/deliveries/failed`: the last webhook of each run that has ended, and that no webhook has got
    /// through for, not even a resent one. Undone runs and deleted jobs do not count.
    static func list(_ context: WorldCall, _ turn: WorldTurn) throws -> HandlerResult {
        let log = context.world.deliveries.failed.rows
        let all = log.all
        let rows = try select(from: all) { run in
            try turn.world.hasJob(run.job)
                && (run.manualWebhook != nil || !turn.world.isUnfinished(run: run.at, of: run.job))
        }
        var list: JSONObject = [
            "total": .int(Int64(rows.count)), "deliveries": .array(rows.map { .object($0.summary) }),
        ]
        let sendings = Dictionary(grouping: all.filter { $0.undoneBy == nil }, by: \.delivery.id).values
        let resent = sendings.compactMap { $0.dropFirst().first(where: \.delivered.outcome.succeeded) }
        let resentRuns = resent.sorted { $0.id < $1.id }.flatMap(runs)
        if !resent.isEmpty {
            list["resent"] = .array(resentRuns.map { ["jobId": $0.job, "at": .string($0.at.rfc3339())] })
        }
        if case let evicted = log.evicted(since: 0), evicted > 0 { list["evicted"] = .int(Int64(evicted)) }
        if all.allSatisfy(\.delivered.outcome.succeeded), try turn.world.hasFailedWebhookRuns() {
            list["unlogged"] = true
        }
        return .response(ControlResponse.json(.object(list)))
    }

    /// A webhook that several of these runs share is returned once. The oldest is first.
    private static func select(from rows: [CompletedDelivery], where counts: (Run) throws -> Bool) rethrows
        -> [CompletedDelivery]
    {
        // A resent webhook has the ID of its original.
        var originals: [Delivery.ID: CompletedDelivery] = [:]
        var last: [Run: CompletedDelivery] = [:]
        var succeeded: Set<Run> = []
        let undone = Set(rows.filter { $0.undoneBy != nil }.map(\.delivery.id))
        for row in rows where !undone.contains(row.delivery.id) {
            let original = originals[row.delivery.id] ?? row
            originals[row.delivery.id] = original
            for var run in runs(of: row) {
                if original.delivery.purpose == .request { run.manualWebhook = row.delivery.id }
                if original.id == row.id {
                    // After a restore, the same run happens again, and its earlier outcome does not count.
                    if last[run]?.generation != row.generation { succeeded.remove(run) }
                    last[run] = row
                }
                if row.delivered.outcome.succeeded, last[run]?.generation == original.generation {
                    succeeded.insert(run)
                }
            }
        }
        let failed = try last.filter { try !succeeded.contains($0.key) && counts($0.key) }
        return Set(failed.values.map(\.delivery.id)).compactMap { originals[$0] }.sorted { $0.id < $1.id }
    }
}
