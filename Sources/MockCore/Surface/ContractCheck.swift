public import OpenAPIContract
import WireJSON

/// The last step of the pipeline: validates a response against the OpenAPI document. It needs nothing of the world, so it is taken
/// when the next request of the world may run already.
public struct ContractCheck: Sendable {
    private let document: OpenAPIDocument
    /// A response that breaks the document becomes a 500.
    private let isStrict: Bool

    public init(_ document: OpenAPIDocument, isStrict: Bool) {
        self.document = document
        self.isStrict = isStrict
    }

    /// The response with its violations; paths that are not in the document are none of its business.
    public func callAsFunction(_ response: HTTPResponse, to call: HTTPRequest, for known: Operation? = nil)
        -> HTTPResponse
    {
        // What comes in pieces is too long to be looked at whole.
        if case .pieces = response.body { return response }
        guard !response.notes.isBeyondTheDocument,
            let operation = known ?? response.operation ?? document.operation(of: call)
        else { return response }
        let violations = document.violations(of: exchange(call, response), for: operation)
        guard !violations.isEmpty else { return response }
        var checked = response
        if isStrict {
            let words = violations.map(\.description).joined(separator: "; ")
            let errorResponse = HTTPResponse.failure(.string("contract violation: \(words)"), status: 500)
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
