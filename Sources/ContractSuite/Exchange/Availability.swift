import ContractReport

/// Tells a passing outage, which no baseline may record, from an operation that is never available.
struct Availability: Sendable {
    /// How often each operation lost its response, or got one from a gateway.
    private var losses: [String: Int] = [:]
    /// The operations for which the server itself said that it cannot serve.
    private var refused: Set<String> = []
    /// A server without a model or a classifier returns 503 for these in every run.
    private var withoutModel: Set<String> = []
    private var hasTakenWrite = false

    static let noWrites = "the server takes no writes yet (503), as while it starts or elects a leader; try again later"

    /// Whether the server itself has refused this write as unavailable, and has taken none before.
    mutating func takesNoWrites(_ exchange: RecordedExchange) -> Bool {
        guard ["POST", "PUT", "DELETE"].contains(exchange.method), !exchange.usesAI else { return false }
        if (200..<300).contains(exchange.status ?? 0) { hasTakenWrite = true }
        return exchange.status == 503 && !hasTakenWrite
    }

    mutating func note(_ findings: [Finding]) {
        for finding in findings where finding.severity == .violation {
            guard let operation = finding.operationID, let exchange = finding.exchange else { continue }
            // A negative limit crashes a handler of the 2024 server in every run.
            if exchange.url.contains("limit=-") { continue }
            switch finding.fault {
            case .lostServer, .noAnswer, .ownPage(status: 200): losses[operation, default: 0] += 1
            case nil where exchange.status == 503 && exchange.usesAI: withoutModel.insert(operation)
            case nil where exchange.status == 503: refused.insert(operation)
            default: break
            }
        }
    }

    func outage(of operations: MatchedOperations, given routes: MissingRoutes) -> String? {
        let affected = operations.all.first { operation in
            let lost = losses[operation.id, default: 0]
            // One lost response does not show that an operation never works.
            if lost == 1 || refused.contains(operation.id) { return true }
            return (lost > 0 || withoutModel.contains(operation.id)) && routes.hasServed(operation.id)
        }
        return affected.map { "the server was unavailable for a request of \($0.name)" }
    }
}
