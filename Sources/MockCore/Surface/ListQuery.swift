import CivilTime
package import WireJSON

/// Which part of a list that grows is asked for, and how long to wait for it: `limit`, `since`, `atLeast`, `within`.
package struct ListQuery: Sendable {
    /// Rows after the one with this id, the oldest first; nil: the newest.
    package let since: Int64?
    package let limit: Int
    /// How many rows have to match.
    package let atLeast: Int
    private let within: Span

    package init(_ parameters: ControlValues) {
        since = parameters.number("since")
        limit = Int(parameters.number("limit") ?? 100)
        atLeast = Int(parameters.number("atLeast") ?? 0)
        within = parameters.span("within") ?? .zero
    }

    /// The list, once enough rows match; else the rows there are, as soon as the time is over.
    package func result(total: Int, _ list: JSON) -> HandlerResult {
        guard total < atLeast else { return .response(ControlResponse.json(list)) }
        return .wait(Wait(bound: within, meanwhile: ControlResponse.json(list, status: 408)))
    }
}
