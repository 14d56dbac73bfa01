import ContractReport
import OpenAPIContract
import WireJSON

/// Checks that one response lists no row twice. A row may be on two pages, because others can write between them.
enum RepeatedRows {
    /// The execution log is left out, because the real server's recordings do not show its IDs.
    private static let lists = [
        "listProjects", "listExecutors", "listJobs", "listCredentials", "pullLocalExecutorJobs",
    ]

    static func finding(in exchange: RecordedExchange, _ operation: SuiteOperation, _ response: JSON?) -> Finding? {
        guard exchange.status == 200, lists.contains(operation.id),
            let collection = operation.literalSegments.last, let data = response?["data"],
            let rows = data.arrayValue ?? data[collection]?.arrayValue
        else { return nil }
        let ids = rows.compactMap { $0["id"]?.intValue }
        var seen: Set<Int64> = []
        guard let id = ids.first(where: { !seen.insert($0).inserted }) else { return nil }
        var finding = Finding(
            .response, cause: "a list of \(collection) repeats a row",
            message: "\(operation.name) lists the row with ID \(id) more than once in one response",
            advice: "return each row once; a join in the list's query can repeat it", severity: .violation)
        (finding.operationID, finding.exchange) = (operation.id, exchange)
        return finding
    }
}
