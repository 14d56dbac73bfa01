import MockCore
import WireJSON

/// What the control operations of the request log and the delivery log have in common.
extension BoundedLog {
    /// Returns a page of matching rows in the field `name`, or a wait if there are fewer than `atLeast` asks for.
    func list(
        as name: String, _ parameters: ControlValues, warning: String? = nil, where passes: (Row) -> Bool,
        _ summary: (Row) -> JSONObject
    ) -> HandlerResult {
        let query = ListQuery(parameters)
        let page = page(since: query.since, limit: query.limit, atLeast: query.atLeast, where: passes)
        let rows = page.rows.map { JSON.object(summary($0)) }
        var list: JSONObject = ["total": .int(Int64(page.total)), name: .array(rows)]
        let evicted = evicted(since: query.since ?? 0)
        if evicted > 0 { list["evicted"] = .int(Int64(evicted)) }
        if let warning { list["warning"] = .string(warning) }
        return query.result(total: page.total, .object(list))
    }

    /// Returns the row whose ID is in the request's path, or throws a 404.
    func row(_ parameters: ControlValues, kind: String, path: String) throws(ControlError) -> Row {
        let id = parameters.number("id") ?? 0
        guard let row = find(id) else {
            let wasEvicted = id > 0 && evicted(since: id - 1) > 0
            let reason = wasEvicted ? "old entries are evicted" : "a restart or a reset empties the log"
            throw ControlError(
                status: 404, error: "\(kind) \(id) does not exist",
                hint: "\(reason); GET /__admin/\(path) lists those remaining")
        }
        return row
    }
}
