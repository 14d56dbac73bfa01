import ContractReport
import HTTPSyntax
import MockCore
import OpenAPIContract
import WireJSON

extension RequestRow {
    private static let checker = try? ExchangeChecker(document: APIDocument.builtIn.get().contract)

    /// What is wrong with this exchange, by the checker that `proxy` and `contract` use.
    var checked: CheckedExchange {
        var checked = CheckedExchange(operation: nil)
        if call.path == "/scheduler" || call.path.hasPrefix("/scheduler/") {
            checked.unchecked = ["requests to the Flask-APScheduler API (its responses are validated)"]
        } else if let checker = Self.checker {
            var exchange = recorded
            // Like the real server, the mock reads a body as JSON whatever its Content-Type.
            exchange.requestHeaders.remove("Content-Type")
            exchange.requestHeaders.append(.init("Content-Type", "application/json"))
            checked = checker.checkRequest(exchange)
            // The checker allows any base path. Here the API is at /api/v1 and nowhere else.
            if checked.operation != nil, !call.path.hasPrefix("/api/v1/") || operation == nil && status == 404 {
                checked = CheckedExchange(operation: nil)
                checked.undocumented = .init(expected: "a path of the document", found: "\(call.method) \(call.path)")
            }
        }
        if isFromContractSuite, checked.faultCount > 0 || !checked.input.ignored.isEmpty {
            checked = CheckedExchange(operation: checked.operation)
            checked.unchecked = ["requests that the contract suite made invalid on purpose"]
        }
        checked.response = violations
        if notes.isBeyondTheDocument { checked.skip(.response, because: "set by a fault, a quirk or a script") }
        return checked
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
