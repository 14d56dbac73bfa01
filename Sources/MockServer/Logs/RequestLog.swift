import ContractReport
import MockCore
import OpenAPIContract
import WireJSON

/// What clients sent to the APIs of one world, and the control calls that read it. `ServedWorld.log` adds the rows.
struct RequestLog {
    let rows: BoundedLog<RequestRow>

    init(in budget: LogBudget) { rows = BoundedLog(in: budget) }

    static func list(_ context: WorldCall, _ actor: isolated WorldActor) async -> HTTPResponse {
        await context.world.requests.rows.searching(context.parameters, in: actor) { turn, isFound in
            page(context, turn, isFound)
        }
    }

    private static func page(_ context: WorldCall, _ turn: WorldTurn, _ isFound: (RequestRow) -> Bool) -> HandlerResult
    {
        let rows = context.world.requests.rows
        let filters = context.parameters
        var warning: String?
        do throws(ControlError) { try turn.world.checkRequestFilter(filters) } catch {
            // Requests to unknown paths are logged too, and a test may look or wait for one.
            if !rows.all.contains(where: { $0.passes(filters) }) { warning = "\(error.error) (\(error.hint))" }
        }
        return rows.list(
            as: "requests", filters, warning: warning,
            where: { isFound($0) && $0.passes(filters) }, \.summary)
    }

    static func find(_ context: WorldCall, _ turn: WorldTurn) throws -> HandlerResult {
        let row = try context.world.requests.rows.row(context.parameters, kind: "request", path: "requests")
        return .response(ControlResponse.json(row.whole))
    }

    /// Exports the log as HAR. Masking a whole log is slow, so it runs outside the world's actor.
    static func archive(_ context: WorldCall, _ actor: isolated WorldActor) async -> HTTPResponse {
        await LongWork.run {
            let writer = HARWriter(creator: "scheduler0-mock", version: mockServerVersion)
            return ControlResponse.json(writer.json(context.world.requests.rows.all.map(\.recorded)))
        }
    }

    static func clear(_ context: WorldCall, _ turn: WorldTurn) -> HandlerResult {
        context.world.requests.rows.clear()
        return .response(ControlResponse.done)
    }
}

extension RequestRow {
    fileprivate func passes(_ filters: ControlValues) -> Bool {
        if let method = filters.text("method"), call.sentMethod != method.uppercased() { return false }
        if let path = filters.text("path"), !isAt(path) { return false }
        if let wanted = filters.text("operation"), operation != wanted { return false }
        if let wanted = filters.number("status"), status != Int(wanted) { return false }
        return true
    }
}
