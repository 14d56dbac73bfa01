import CivilTime
package import WireJSON

/// The parameters `limit`, `since`, `atLeast` and `within`, which select rows of a log and say how long to wait.
package struct ListQuery: Sendable {
    /// Selects the rows after this ID, oldest first. If it is nil, the newest rows are selected.
    package let since: Int64?
    package let limit: Int
    /// The number of matching rows to wait for.
    package let atLeast: Int
    private let within: Span

    package static let defaultLimit = 100

    package init(_ parameters: ControlValues) {
        since = parameters.number("since")
        limit = parameters.number("limit").map { Int($0) } ?? Self.defaultLimit
        atLeast = Int(parameters.number("atLeast") ?? 0)
        within = parameters.span("within") ?? .zero
    }

    /// Returns the list if enough rows match. Otherwise the request waits, and gets the list with a 408 on timeout.
    package func result(total: Int, _ list: JSON) -> HandlerResult {
        guard total < atLeast else { return .response(ControlResponse.json(list)) }
        return .wait(Wait(bound: within, meanwhile: ControlResponse.json(list, status: 408)))
    }
}
