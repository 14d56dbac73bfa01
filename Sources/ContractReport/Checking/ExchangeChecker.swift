import HTTPSyntax
package import OpenAPIContract
import Synchronization
package import WireJSON

/// Validates exchanges from any source against an OpenAPI document.
package struct ExchangeChecker: Sendable {
    package let document: OpenAPIDocument
    private let inputs = ExpectedInputs()

    package init(document: OpenAPIDocument) { self.document = document }

    /// Validates the request and the response.
    ///
    /// - Parameter responseJSON: The response's body, if the caller has already parsed it.
    package func check(_ exchange: RecordedExchange, responseJSON: JSON? = nil) -> CheckedExchange {
        var checked = checkRequest(exchange)
        if let operation = checked.operation { checkResponse(exchange, operation, responseJSON, into: &checked) }
        return checked
    }

    /// Checks the request only. The mock has already validated its response before sending it.
    package func checkRequest(_ exchange: RecordedExchange) -> CheckedExchange {
        var checked = route(exchange)
        if checked.undocumented != nil, exchange.isPreflight {
            (checked.undocumented, checked.unchecked) = (nil, ["CORS preflight"])
        }
        return checked
    }

    private func route(_ exchange: RecordedExchange) -> CheckedExchange {
        let url = URLParts(requestTarget: exchange.url)
        guard let path = APIPath(of: url.path, in: document).text else {
            var checked = CheckedExchange(operation: nil)
            if APIPath.isControl(url.path) {
                checked.unchecked = ["outside the API"]
            } else {
                checked.undocumented = .init(
                    expected: "a path of the document, under \(prefixes)", found: "\(exchange.method) \(url.path)")
            }
            return checked
        }
        switch document.match(method: exchange.method, path: path) {
        case .unknownPath:
            var checked = CheckedExchange(operation: nil)
            checked.undocumented = .init(expected: "a path of the document", found: "\(exchange.method) \(path)")
            return checked
        case .methodNotAllowed(let allowed):
            var checked = CheckedExchange(operation: nil)
            checked.undocumented = .init(
                expected: "a documented method of \(path): \(allowed.joined(separator: ", "))", found: exchange.method)
            return checked
        case .operation(let operation, pathParameters: _):
            return checkRequest(exchange, path, url.queryItems.map { .init($0.name, $0.value) }, operation)
        }
    }

    private var prefixes: String { document.serverPrefixes.map { $0.isEmpty ? "/" : $0 }.joined(separator: ", ") }

    private func checkRequest(
        _ recorded: RecordedExchange, _ path: String, _ query: [RecordedExchange.Field], _ operation: Operation
    ) -> CheckedExchange {
        var checked = CheckedExchange(operation: operation)
        let json = Self.json(recorded.requestBody, recorded.requestHeaders)
        let exchange = Exchange(
            method: recorded.method, path: path, query: query.map { ($0.name, $0.value) },
            requestHeaders: recorded.requestHeaders.map { ($0.name, $0.value) },
            requestBody: Self.body(recorded.requestBody, json), status: 0)
        checked.request = document.requestViolations(of: exchange, for: operation)
        if let reason = recorded.requestBody.obstacle {
            checked.skip(.request, because: reason)
            checked.request.removeAll { $0.location == .requestBody }
        }
        let bytes = recorded.requestBody.bytes
        if !query.isEmpty || !bytes.isEmpty {
            // The server reads JSON whatever the Content-Type says.
            let sent = json != nil || bytes.isEmpty ? json : try? JSON.parse(bytes)
            checked.input = inputs.of(operation, in: document).sort(query: query, body: sent)
        }
        return checked
    }

    private func checkResponse(
        _ recorded: RecordedExchange, _ operation: Operation, _ json: JSON?, into checked: inout CheckedExchange
    ) {
        checked.responseJSON = json ?? Self.json(recorded.responseBody, recorded.responseHeaders)
        guard let status = recorded.status else { return }
        if operation.responses.isEmpty { checked.skip(.response, because: "no response is documented") }
        let exchange = Exchange(
            method: recorded.method, path: operation.pathTemplate, status: status,
            responseHeaders: recorded.responseHeaders.map { ($0.name, $0.value) },
            responseBody: Self.body(recorded.responseBody, checked.responseJSON))
        checked.response = document.violations(of: exchange, for: operation) + SingleHeaders.violations(recorded)
        if let reason = recorded.responseBody.obstacle {
            checked.skip(.response, because: reason)
            checked.response.removeAll { $0.location == .responseBody }
        }
    }

    private static func body(_ body: RecordedBody, _ json: JSON?) -> Exchange.Body {
        switch body {
        case .whole(let bytes): json.map { .json($0) } ?? .bytes(bytes)
        // A placeholder lets the status and content type be checked. Callers drop the violations about its contents.
        case .beginning, .unread: .bytes([UInt8(ascii: " ")])
        }
    }

    private static func json(_ body: RecordedBody, _ headers: [RecordedExchange.Field]) -> JSON? {
        guard case .whole(let bytes) = body, !bytes.isEmpty,
            let type = headers.values(of: "Content-Type").last,
            MediaTypeName(type).isJSON
        else { return nil }
        // Invalid JSON is reported later, with the error's position, when the body is validated as bytes.
        return try? JSON.parse(bytes)
    }
}

/// A cache of each operation's expected input, which is computed at the operation's first request.
private final class ExpectedInputs: Sendable {
    private let byID = Mutex<[String: ExpectedInput]>([:])

    func of(_ operation: Operation, in document: OpenAPIDocument) -> ExpectedInput {
        if let known = byID.withLock({ $0[operation.id] }) { return known }
        let input = ExpectedInput(operation, in: document)
        byID.withLock { $0[operation.id] = input }
        return input
    }
}

extension RecordedBody {
    /// Why the body cannot be checked; nil when it can.
    var obstacle: String? {
        switch self {
        case .whole: nil
        case .beginning: "it was not recorded in full"
        case .unread(let reason): reason
        }
    }
}

extension ExchangeChecker {
    /// The operation an exchange is for, when the document has one.
    package func operationID(of exchange: RecordedExchange) -> String? {
        guard let path = APIPath(of: exchange.path, in: document).text,
            case .operation(let operation, pathParameters: _) = document.match(method: exchange.method, path: path)
        else { return nil }
        return operation.id
    }
}
