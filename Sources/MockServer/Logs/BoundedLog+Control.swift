import MockCore
import WireJSON

/// What the control calls of both logs have in common.
extension BoundedLog {
    /// One page of the rows that pass, under the field `name`; a wait if there are fewer than were asked for.
    func list(
        as name: String, _ parameters: ControlValues, where passes: (Row) -> Bool, _ summary: (Row) -> JSONObject
    ) -> HandlerResult {
        let query = ListQuery(parameters)
        let page = page(since: query.since, limit: query.limit, atLeast: query.atLeast, where: passes)
        let rows = page.rows.map { JSON.object(summary($0)) }
        return query.result(total: page.total, ["total": .int(Int64(page.total)), name: .array(rows)])
    }

    /// The row that the path names.
    func row(_ parameters: ControlValues, kind: String, path: String) throws(ControlError) -> Row {
        let id = parameters.number("id") ?? 0
        guard let row = find(id) else {
            throw ControlError(
                status: 404, error: "\(kind) \(id) does not exist",
                hint: "old entries are evicted; GET /__admin/\(path) lists those remaining")
        }
        return row
    }
}
