import WireJSON

extension Differences {
    /// Marks the quirks of unset dates that show in a response. Many rules write such dates, so they are found here.
    func markUnsetDates(in response: HTTPResponse) {
        guard case .json(let body) = response.body else { return }
        let unset = JSON.string(WrittenDate.unset)
        if quirks.contains(.zeroDates), body.hasField(where: { $1 == unset }) { meets(.zeroDates) }
        if quirks.contains(.lastExecutionUnset),
            body.hasField(where: { $0 == "lastExecutionDate" && ($1 == unset || $1.isNull) })
        {
            meets(.lastExecutionUnset)
        }
    }
}

extension JSON {
    /// Looks no deeper than the rows of a list.
    fileprivate func hasField(depth: Int = 4, where matches: (String, JSON) -> Bool) -> Bool {
        guard depth > 0 else { return false }
        switch self {
        case .array(let rows): return rows.contains { $0.hasField(depth: depth - 1, where: matches) }
        case .object(let fields):
            return fields.contains { matches($0.key, $0.value) || $0.value.hasField(depth: depth - 1, where: matches) }
        default: return false
        }
    }
}
