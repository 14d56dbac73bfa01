/// The sinks' tables in a state document.
extension StateTable {
    static let sinks = StateTable(
        name: "sinks", table: "sinks",
        columns: [column("name", .text), column("answers", .json, .emptyList), count("position")],
        order: "name")

    static let sinkRequests = StateTable(
        name: "sinkRequests", table: "sink_requests",
        columns: [
            id(), column("sink", .text), created, column("method", .text), column("path", .text),
            column("headers", .json, .text("{}")), column("body", .text, .empty),
        ], order: "id")
}
