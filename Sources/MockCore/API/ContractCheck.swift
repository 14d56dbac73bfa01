package import OpenAPIContract
import WireJSON

/// Validates a response against the OpenAPI document. It uses no state of the world, so it can run while the world
/// handles its next request.
package struct ContractCheck: Sendable {
    private let document: OpenAPIDocument
    /// Whether a response with a contract violation is replaced by a 500.
    private let isStrict: Bool

    package init(_ document: OpenAPIDocument, isStrict: Bool) {
        self.document = document
        self.isStrict = isStrict
    }

    /// Returns the response with its contract violations. Paths that the OpenAPI document lacks are not validated.
    package func callAsFunction(_ response: HTTPResponse, to call: HTTPRequest, for known: Operation? = nil)
        -> HTTPResponse
    {
        // A streamed body is too large to validate.
        if case .pieces = response.body { return response }
        guard !response.notes.isBeyondTheDocument,
            let operation = known ?? response.operation ?? document.operation(of: call)
        else { return response }
        let violations = document.violations(of: exchange(call, response), for: operation)
        guard !violations.isEmpty else { return response }
        var checked = response
        if isStrict {
            let message = violations.map(\.description).joined(separator: "; ")
            let errorResponse = HTTPResponse.failure(.string("contract violation: \(message)"), status: 500)
            (checked.status, checked.headers, checked.body) = (
                errorResponse.status, errorResponse.headers, errorResponse.body
            )
        }
        checked.violations = violations
        return checked
    }

    private func exchange(_ call: HTTPRequest, _ response: HTTPResponse) -> Exchange {
        let body: Exchange.Body =
            switch response.body {
            case .empty, .pieces: .bytes([])
            case .json(let json): .json(json)
            case .text(let text): .bytes(Array(text.utf8))
            }
        return Exchange(
            method: call.method, path: call.path, status: response.status, responseHeaders: response.headers,
            responseBody: body)
    }
}
