import ContractReport
import OpenAPIContract

/// The documented operations for which the server has no route, as is usual for an older version.
struct MissingRoutes: Sendable {
    /// Maps each missing operation's ID to the first exchange that showed it to be missing.
    private var missing: [String: RecordedExchange] = [:]
    private var served: Set<String> = []
    /// The deprecated operations whose absence a skipped check has reported.
    var reportedAsOptional: Set<String> = []

    func hasServed(_ operationID: String) -> Bool { served.contains(operationID) }

    func contains(_ operationID: String) -> Bool { missing[operationID] != nil }

    /// - Returns: Whether the response is the router's own 404 or 405, for an operation that has never succeeded.
    mutating func note(_ exchange: RecordedExchange, of operationID: String) -> Bool {
        guard exchange.method != "HEAD" else { return exchange.status == 404 && contains(operationID) }
        if let status = exchange.status, status < 300 { served.insert(operationID) }
        guard exchange.isUnrouted, !served.contains(operationID) else { return false }
        missing[operationID] = missing[operationID] ?? exchange
        return true
    }

    /// Adds one finding for all the missing routes, and a note that lists them. A deprecated path is optional.
    func add(to report: inout Report, documented: [SuiteOperation]) {
        let operations = documented.filter { contains($0.id) && !$0.isDeprecated }
        guard !operations.isEmpty else { return }
        var finding = Finding(
            .response, cause: Finding.missingRouteCause,
            message: "no route for \(operations.count) of the documented operations: probably an older version",
            advice: "upgrade the server or fix the gateway's routes, or accept this with --baseline",
            severity: .violation)
        for operation in operations {
            finding.operationID = operation.id
            finding.exchange = missing[operation.id]
            report.add(finding)
        }
        report.notes.append("missing routes: \(names(of: operations, in: documented).joined(separator: ", "))")
    }

    /// `/executors` where nothing under that prefix is served, otherwise `POST /credentials/{id}/archive`.
    private func names(of operations: [SuiteOperation], in documented: [SuiteOperation]) -> [String] {
        func prefix(_ operation: SuiteOperation) -> String {
            "/\(operation.pathTemplate.dropFirst().prefix { $0 != "/" })"
        }
        let working = Set(documented.filter { served.contains($0.id) }.map(prefix))
        var seen: Set<String> = []
        return operations.map { working.contains(prefix($0)) ? "\($0.method) \($0.pathTemplate)" : prefix($0) }
            .filter { seen.insert($0).inserted }
    }
}
