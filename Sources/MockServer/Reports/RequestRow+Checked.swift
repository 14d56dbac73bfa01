import ContractReport
import HTTPSyntax
import MockCore
import OpenAPIContract
import WireJSON

extension RequestRow {
    private static let checkers = PerAPI { ExchangeChecker(document: try $0.contract) }

    /// What is wrong with this exchange, by the checker that `proxy` and `contract` use.
    func checked(_ request: APIRequest) -> CheckedExchange {
        var checked = checkedRequest(request)
        if checked.hasFindings, isFromContractSuite {
            checked = CheckedExchange(
                operation: checked.operation, unchecked: "requests that the contract suite made invalid on purpose")
        }
        checked.response = violations
        if notes.isBeyondTheDocument { checked.skip(.response, because: "set by a fault, a quirk or a script") }
        return checked
    }

    private func checkedRequest(_ request: APIRequest) -> CheckedExchange {
        guard api == .standard, let checker = try? Self.checkers[api] else {
            return CheckedExchange(unchecked: "requests to the \(api.title) API (its responses are validated)")
        }
        let json = request.json
        var exchange = Exchange(
            method: call.sentMethod, path: call.path, query: call.query, requestHeaders: call.headers,
            requestBody: json.map { .json($0) } ?? .bytes(call.body), status: status)
        // Like the real servers, the mock reads a body as JSON whatever its Content-Type.
        if !call.body.isEmpty { exchange.requestHeaders.append(("Content-Type", "application/json")) }
        guard isInAPI || call.path.contains(api.pathPrefix) else {
            exchange.path = URLParts(requestTarget: call.target).path
            return checker.checkOutsideAPI(exchange)
        }
        return checker.checkRequest(exchange, match: request.match, json: json)
    }

    var isFromContractSuite: Bool {
        call.headers["User-Agent"] == "scheduler0-mock/\(mockServerVersion)"
    }
}

extension IgnoredInput {
    /// The form that the request log shows.
    var json: JSON {
        [
            "name": .string(name), "pointer": .string(pointer), "suggestion": suggestion.map(JSON.string) ?? .null,
            "sentence": .string(message),
        ]
    }
}
