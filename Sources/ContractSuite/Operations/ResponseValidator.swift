import ContractReport
import OpenAPIContract

/// Validates a response against the user's document, or against the built-in one if the user's lacks the operation.
struct ResponseValidator: Sendable {
    private let users: ExchangeChecker
    private let builtIn: ExchangeChecker

    init(_ operations: MatchedOperations) {
        users = ExchangeChecker(document: operations.usersDocument)
        builtIn = ExchangeChecker(document: operations.builtInDocument)
    }

    func check(_ exchange: RecordedExchange, of operation: SuiteOperation) -> CheckedExchange {
        guard operation.isOmitted else { return users.checkResponse(exchange, of: operation.contract) }
        var checked = builtIn.checkResponse(exchange, of: operation.contract)
        // The user's document may give a row more fields, which the row then has here too.
        checked.response.removeAll { $0.keyword == "additionalProperties" }
        // The same holds for the form of its errors, so only their status is judged.
        if exchange.isDocumentedError, exchange.status.flatMap(operation.contract.response) != nil {
            checked.response = []
        }
        return checked
    }
}
