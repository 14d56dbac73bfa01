import ContractReport
import MockCore
import OpenAPIContract
import WireJSON

/// What clients sent to the APIs of one world, and the control calls that read it. `ServedWorld.log` adds the rows.
struct RequestLog: WorldObserver {
    let rows: BoundedLog<RequestRow>

    init(in budget: LogBudget) { rows = BoundedLog(in: budget) }

    func didReset(in turn: WorldTurn) { rows.clear() }

    static func list(_ context: WorldCall, _ turn: WorldTurn) throws -> HandlerResult {
        let rows = context.world.requests.rows, filters = context.parameters
        var warning: String?
        do throws(ControlError) { try turn.world.checkRequestFilter(filters) } catch {
            // Requests to unknown paths are logged too, and a test may look or wait for one.
            if !rows.all.contains(where: { $0.passes(filters) }) { warning = "\(error.error) (\(error.hint))" }
        }
        let search = try LogSearch(filters)
        var tasks: [String: String] = [:]
        for job in search.jobs { tasks[job] = try Int64(job).flatMap(turn.world.task(creating:)) }
        return rows.list(
            as: "requests", filters, warning: warning,
            where: { $0.passes(filters) && search.matches($0, tasks: tasks) }, \.summary)
    }

    static func find(_ context: WorldCall, _ turn: WorldTurn) throws -> HandlerResult {
        let row = try context.world.requests.rows.row(context.parameters, kind: "request", path: "requests")
        return .response(ControlResponse.json(row.whole(turn.world.document.contract)))
    }

    static func archive(_ context: WorldCall, _ turn: WorldTurn) -> HandlerResult {
        let writer = HARWriter(creator: "scheduler0-mock", version: mockServerVersion)
        return .response(ControlResponse.json(writer.json(context.world.requests.rows.all.map(\.recorded))))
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
