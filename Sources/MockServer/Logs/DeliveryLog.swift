import CivilTime
import MockCore
import WireJSON

/// The webhooks that one world has sent, and the control calls that read and resend them.
struct DeliveryLog: WorldObserver {
    let rows: BoundedLog<CompletedDelivery>

    let failed: FailedWebhooks

    init(in budget: LogBudget) { (rows, failed) = (BoundedLog(in: budget), FailedWebhooks(in: budget)) }

    func didComplete(_ delivery: CompletedDelivery, in turn: ObservedTurn) {
        var row = delivery
        row.generation = turn.generation
        _ = rows.append(row, id: row.id)
        failed.add(row)
    }

    /// Only the log gets a webhook that an undo has abandoned, because it has neither failed nor succeeded.
    func addAbandoned(_ delivery: Delivery, after took: Duration, of webhooks: ScheduledWebhooks) {
        let id = webhooks.numbers.next()
        webhooks.numbers.close(id)
        let row = CompletedDelivery(id: id, delivery: delivery, delivered: Delivered(outcome: .cancelled), took: took)
        _ = rows.append(row, id: id)
    }

    /// Marks the webhooks that an undo or a redo has taken back. Those that it has brought back lose their mark.
    ///
    /// - Parameter reset: The last row before the reset that it crosses. Even a later resend is then taken back.
    func mark(_ reversal: Reversal, after reset: Int64?) {
        for log in [rows, failed.rows] {
            log.changeAll { row in
                if row.undoneBy == reversal.takenBack {
                    row.undoneBy = nil
                } else if row.undoneBy == nil, reversal.webhooks.contains(row.delivery.id) || row.id > reset ?? .max {
                    row.undoneBy = reversal.number
                }
            }
        }
    }

    static func list(_ context: WorldCall, _ actor: isolated WorldActor) async -> HTTPResponse {
        await context.world.deliveries.rows.searching(context.parameters, in: actor) { turn, isFound in
            try page(context, turn, isFound)
        }
    }

    /// The parameter `near` selects the job's run that is closest to that instant, with all its attempts.
    private static func page(
        _ context: WorldCall, _ turn: WorldTurn, _ isFound: (CompletedDelivery) -> Bool
    ) throws -> HandlerResult {
        let rows = context.world.deliveries.rows
        let filters = context.parameters
        func passes(_ row: CompletedDelivery) -> Bool { isFound(row) && row.passes(filters) }
        guard let near = filters.instant("near") else {
            let hidden = context.world.sweep.addedDeliveries
            // A client that follows the log with `since` must not skip a delivery that is still under way.
            let isFollowing =
                filters.has("since") && ListQuery(filters).atLeast == 0
                && !["job", "executor", "outcome", "search"].contains(where: filters.has)
            let end = isFollowing ? turn.deliveryNumbers.firstOpen ?? .max : .max
            return rows.list(
                as: "deliveries", filters, where: { $0.id < end && passes($0) && !hidden.contains($0.id) }, \.summary)
        }
        guard filters.has("job") else {
            throw ControlError(status: 400, error: "near needs a job", hint: "as in ?job=7&near=2026-01-01T09:00:00Z")
        }
        let runs = rows.all.filter(passes).map(\.delivery.cause.runAt)
        let run = runs.min { abs(($0 - near).milliseconds) < abs(($1 - near).milliseconds) }
        return rows.list(
            as: "deliveries", filters, where: { passes($0) && $0.delivery.cause.runAt == run }, \.summary)
    }

    static func find(_ context: WorldCall, _ turn: WorldTurn) throws -> HandlerResult {
        .response(ControlResponse.json(try row(context).whole))
    }

    /// Sends a webhook of the log once more, and returns its new row.
    static func sendAgain(_ context: WorldCall, _ actor: isolated WorldActor) async -> HTTPResponse {
        let delivery: Delivery
        do {
            let earlier =
                try context.world.deliveries.failed.rows.find(context.parameters.number("id") ?? 0) ?? row(context)
            delivery = try actor.turn.world.resending(earlier.delivery)
        } catch { return .control(error: error) }
        let completed = await actor.deliverNow(delivery)
        guard completed.id != 0 else { return ControlError.superseded.response }
        actor.worldChanged()
        return ControlResponse.json(.object(completed.summary))
    }

    private static func row(_ context: WorldCall) throws(ControlError) -> CompletedDelivery {
        try context.world.deliveries.rows.row(context.parameters, kind: "delivery", path: "deliveries")
    }
}
