import ContractReport
import OpenAPIContract

/// The operations for which the server has no route, as is usual for an older version.
struct MissingRoutes: Sendable {
    /// Maps each missing operation's ID to the first exchange that showed it to be missing.
    private var missing: [String: RecordedExchange] = [:]
    /// The missing operations that the server may have, because a gateway has responded in its place.
    private(set) var hidden: Set<String> = []
    private var served: Set<String> = []
    /// The deprecated operations whose absence a skipped check has reported.
    var reportedAsOptional: Set<String> = []
    /// The optional operations that a check for 401 or 403 did not reach. A scenario that needs one still tries it.
    var unreached: Set<String> = []
    /// The first segments of the paths for which a gateway always says that it has no server.
    private var refusedSegments: Set<String?> = []
    /// The operations for which it has said so only for a while, or during an outage.
    private var brieflyRefused: Set<String> = []

    /// It returns nil if that is not known yet.
    func isRefused(_ operation: SuiteOperation) -> Bool? {
        if brieflyRefused.contains(operation.id) { return false }
        return refusedSegments.contains(operation.literalSegments.first) ? true : nil
    }

    mutating func note(_ operation: SuiteOperation, isRefused: Bool) {
        if isRefused {
            refusedSegments.insert(operation.literalSegments.first)
        } else {
            brieflyRefused.insert(operation.id)
        }
    }

    func hasServed(_ operationID: String) -> Bool { served.contains(operationID) }

    func contains(_ operationID: String) -> Bool { missing[operationID] != nil }

    /// - Parameter isHidden: Whether a gateway has responded in place of an operation that may be absent.
    /// - Returns: Whether it has, or the response is the router's own 404 or 405, and the operation has never succeeded.
    mutating func note(_ exchange: RecordedExchange, of operation: SuiteOperation, isHidden: Bool) -> Bool {
        let operationID = operation.id
        guard exchange.method != "HEAD" else { return exchange.status == 404 && contains(operationID) }
        if let status = exchange.status, status < 300, !isHidden { served.insert(operationID) }
        // If the document lacks the operation too, a 405 with any body is the router's.
        let isUnrouted = exchange.isUnrouted || operation.isOmitted && exchange.status == 405
        guard isUnrouted || isHidden, !served.contains(operationID) else { return false }
        missing[operationID] = missing[operationID] ?? exchange
        if !isUnrouted { hidden.insert(operationID) }
        return true
    }

    /// Adds one finding for all the required routes that are missing, and a note that lists them.
    func add(to report: inout Report, of all: [SuiteOperation]) {
        let operations = all.filter { contains($0.id) && $0.isRequired }
        guard !operations.isEmpty else { return }
        let omitted = names(of: operations.filter(\.isOmitted), in: all).joined(separator: ", ")
        let kind = omitted.isEmpty ? "documented" : "required"
        var finding = Finding(
            .response, cause: Finding.missingRouteCause,
            message: "no route for \(operations.count) of the \(kind) operations: probably an older version"
                + (omitted.isEmpty ? "" : "; every server needs \(omitted), whatever its document omits"),
            advice: "upgrade the server or fix the gateway's routes, or accept this with --baseline",
            severity: .violation)
        for operation in operations {
            finding.operationID = operation.id
            finding.exchange = missing[operation.id]
            report.add(finding)
        }
        report.notes.append("missing routes: \(names(of: operations, in: all).joined(separator: ", "))")
    }

    /// `/executors` where nothing under that prefix is served, otherwise `POST /credentials/{id}/archive`.
    private func names(of operations: [SuiteOperation], in all: [SuiteOperation]) -> [String] {
        func prefix(_ operation: SuiteOperation) -> String {
            "/\(operation.pathTemplate.dropFirst().prefix { $0 != "/" })"
        }
        let working = Set(all.filter { served.contains($0.id) }.map(prefix))
        var seen: Set<String> = []
        return operations.map { working.contains(prefix($0)) ? "\($0.method) \($0.pathTemplate)" : prefix($0) }
            .filter { seen.insert($0).inserted }
    }
}
