import CivilTime
import ContractReport
import MockCore
import OpenAPIContract
import WireJSON

/// What happened in a world: the calls of the control API that no world has to be asked for.
extension WorldActor {
    /// nil for all other calls.
    func recorded(_ call: ControlCall) -> HandlerResult? {
        let document = world.document.contract
        switch call.operation.id {
        case "listRequests":
            do throws(ControlError) { try world.checkRequestFilter(call.parameters) } catch {
                // Requests to unknown paths are logged too, and a test may look or wait for one.
                let isWaiting = call.parameters.number("atLeast") ?? 0 > 0 && !call.parameters.has("operation")
                guard isWaiting || requests.all.contains(where: { Self.passes($0, call.parameters) }) else {
                    return .response(error.response)
                }
            }
            return list(requests, "requests", call.parameters, { Self.passes($0, call.parameters) }) {
                .object($0.summary)
            }
        case "getRequest": return find(requests, call.parameters, "request") { $0.whole(document) }
        case "getRequestsAsHAR":
            let archive = HARWriter(creator: "scheduler0-mock", version: mockServerVersion)
            return .response(ControlResponse.json(archive.json(requests.all.map(\.recorded))))
        case "forgetRequests":
            requests.clear()
            return .response(ControlResponse.done)
        case "listDeliveries": return listDeliveries(call.parameters)
        case "getDelivery": return find(sent, call.parameters, "delivery", \.whole)
        default: return nil
        }
    }

    private static func passes(_ row: RequestRow, _ filters: ControlValues) -> Bool {
        if let method = filters.text("method"), row.call.sentMethod != method.uppercased() { return false }
        if let path = filters.text("path"), !row.isAt(path) { return false }
        if let operation = filters.text("operation"), row.operation != operation { return false }
        if let status = filters.number("status"), row.status != Int(status) { return false }
        return true
    }

    /// `near` chooses among the runs of one job; what was asked for then is that run, with all its attempts.
    private func listDeliveries(_ filters: ControlValues) -> HandlerResult {
        let hidden = watch?.repeatedRows ?? []
        guard let near = filters.instant("near") else {
            return list(sent, "deliveries", filters, { $0.passes(filters) && !hidden.contains($0.id) }) {
                .object($0.summary)
            }
        }
        guard filters.has("job") else {
            return .response(
                ControlError(status: 400, error: "near needs a job", hint: "as in ?job=7&near=2026-01-01T09:00:00Z")
                    .response)
        }
        let runs = sent.all.filter { $0.passes(filters) }.map(\.delivery.cause.runAt)
        let run = runs.min { abs(($0 - near).milliseconds) < abs(($1 - near).milliseconds) }
        return list(sent, "deliveries", filters, { $0.passes(filters) && $0.delivery.cause.runAt == run }) {
            .object($0.summary)
        }
    }

    private func list<Row>(
        _ record: BoundedLog<Row>, _ name: String, _ parameters: ControlValues, _ passes: (Row) -> Bool,
        _ json: (Row) -> JSON
    ) -> HandlerResult {
        let query = ListQuery(parameters)
        let page = record.page(since: query.since, limit: query.limit, atLeast: query.atLeast, where: passes)
        return query.answer(
            total: page.total, ["total": .int(Int64(page.total)), name: .array(page.rows.map(json))])
    }

    private func find<Row>(
        _ record: BoundedLog<Row>, _ parameters: ControlValues, _ what: String, _ json: (Row) -> JSON
    ) -> HandlerResult {
        let id = parameters.number("id") ?? 0
        guard let row = record.find(id) else {
            return .response(
                ControlError(
                    status: 404, error: "\(what) \(id) does not exist",
                    hint: "old entries are evicted; the same path without the ID lists those remaining"
                ).response)
        }
        return .response(ControlResponse.json(json(row)))
    }

    /// An empty record; ids go on.
    func forget() {
        requests.clear()
        sent.clear()
    }

    /// A request was written down while somebody waited for it, or one that has met differences.
    func logHasGrown(_ id: Int64, _ differences: [Difference]) {
        world.note(request: id, of: differences)
        polls.worldChanged()
    }
}
