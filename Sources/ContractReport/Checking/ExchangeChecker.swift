import HTTPSyntax
package import OpenAPIContract
import Synchronization
package import WireJSON

/// Validates exchanges from any source against an OpenAPI document.
package struct ExchangeChecker: Sendable {
    package let document: OpenAPIDocument
    let location: APILocation
    private let inputs = ExpectedInputs()

    package init(document: OpenAPIDocument, location: APILocation = APILocation()) {
        self.document = document
        self.location = location
    }

    /// Validates the request and the response.
    ///
    /// - Parameter responseJSON: The response's body, if the caller has already parsed it.
    package func check(_ exchange: RecordedExchange, responseJSON: JSON? = nil) -> CheckedExchange {
        var checked = checkRequest(exchange)
        if let operation = checked.operation { checkResponse(exchange, operation, responseJSON, into: &checked) }
        // A path that only resembles the API's, with a response that does not, is a route of the application itself.
        if !checked.response.isEmpty, location.needsInferredPrefix(exchange.path) {
            return CheckedExchange(unchecked: "outside the API")
        }
        return checked
    }

    /// Validates only the response, for a caller that has found the operation itself.
    package func checkResponse(_ exchange: RecordedExchange, of operation: Operation) -> CheckedExchange {
        var checked = CheckedExchange(operation: operation)
        let body = try? JSON.parse(exchange.requestBody.bytes)
        checked.input = inputs.of(operation, in: document).sort(query: exchange.query, body: body)
        checkResponse(exchange, operation, nil, into: &checked)
        return checked
    }

    private func checkRequest(_ recorded: RecordedExchange) -> CheckedExchange {
        let url = URLParts(requestTarget: recorded.url)
        let bytes = recorded.requestBody.bytes
        let declaredJSON = Self.json(recorded.requestBody, recorded.requestHeaders)
        var request = Exchange(
            method: recorded.method, path: url.path, query: url.queryItems,
            requestHeaders: recorded.requestHeaders.map { ($0.name, $0.value) },
            requestBody: Self.body(recorded.requestBody, declaredJSON), status: 0)
        guard let path = location.path(of: recorded, in: document) else { return checkOutsideAPI(request) }
        request.path = path
        // The server reads JSON whatever the Content-Type says.
        let json = declaredJSON != nil || bytes.isEmpty ? declaredJSON : try? JSON.parse(bytes)
        var checked = checkRequest(request, match: document.match(method: request.method, path: path), json: json)
        if checked.operation != nil, let reason = recorded.requestBody.obstacle {
            checked.skip(.request, because: reason)
            checked.request.removeAll { $0.location == .requestBody }
        }
        return checked
    }

    /// Checks a request whose route has been matched and whose body has been parsed. The response is not checked.
    package func checkRequest(_ request: Exchange, match: Match, json: JSON?) -> CheckedExchange {
        switch match {
        case .unknownPath:
            return undocumented(request, expected: "a path of the document", found: "\(request.method) \(request.path)")
        case .methodNotAllowed(let allowed):
            let expected = "a documented method of \(request.path): \(allowed.joined(separator: ", "))"
            return undocumented(request, expected: expected, found: request.method)
        case .operation(let operation, let pathValues):
            var checked = CheckedExchange(operation: operation)
            checked.request = document.requestViolations(of: request, for: operation, pathValues: pathValues)
            if location.allowsUnusedBodies, operation.requestBody == nil {
                checked.request.removeAll { $0.location == .requestBody }
            }
            if !request.query.isEmpty || json != nil {
                let query = request.query.map { RecordedExchange.Field($0.0, $0.1) }
                checked.input = inputs.of(operation, in: document).sort(query: query, body: json)
            }
            return checked
        }
    }

    /// Checks a request whose path lacks the API's prefix.
    package func checkOutsideAPI(_ request: Exchange) -> CheckedExchange {
        if location.movablePrefix != nil || location.isBesideAPI(request.path) {
            return CheckedExchange(unchecked: "outside the API")
        }
        let prefixes = document.serverPrefixes.map { $0.isEmpty ? "/" : $0 }.joined(separator: ", ")
        return undocumented(
            request, expected: "a path of the document, under \(prefixes)", found: "\(request.method) \(request.path)")
    }

    private func undocumented(_ request: Exchange, expected: String, found: String) -> CheckedExchange {
        let headers: Headers = request.requestHeaders
        if headers.isPreflight(method: request.method) { return CheckedExchange(unchecked: "CORS preflight") }
        var checked = CheckedExchange(operation: nil)
        checked.undocumented = .init(expected: expected, found: found)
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
        guard let path = location.path(of: exchange, in: document),
            case .operation(let operation, pathParameters: _) = document.match(method: exchange.method, path: path)
        else { return nil }
        return operation.id
    }
}
