public import OpenAPIContract
import WireJSON

/// The last step of the pipeline: holds an answer against the document. It needs nothing of the world, so it is taken
/// when the next request of the world may run already.
public struct ContractCheck: Sendable {
    private let document: OpenAPIDocument
    /// An answer that breaks the document becomes a 500.
    private let isStrict: Bool

    public init(_ document: OpenAPIDocument, isStrict: Bool) {
        self.document = document
        self.isStrict = isStrict
    }

    /// The answer with its violations; paths that are not in the document are none of its business.
    public func callAsFunction(_ reply: Reply, to call: HTTPRequest, for known: Operation? = nil) -> Reply {
        // What comes in pieces is too long to be looked at whole.
        if case .pieces = reply.body { return reply }
        guard !reply.notes.isBeyondTheDocument, let operation = known ?? reply.operation ?? document.operation(of: call)
        else { return reply }
        let violations = document.violations(of: exchange(call, reply), for: operation)
        guard !violations.isEmpty else { return reply }
        var spoiled = reply
        if isStrict {
            let words = violations.map(\.description).joined(separator: "; ")
            let refusal = Reply.failure(.string("contract violation: \(words)"), status: 500)
            (spoiled.status, spoiled.headers, spoiled.body) = (refusal.status, refusal.headers, refusal.body)
        }
        spoiled.violations = violations
        return spoiled
    }

    private func exchange(_ call: HTTPRequest, _ reply: Reply) -> Exchange {
        let body: Exchange.Body =
            switch reply.body {
            case .empty, .pieces: .bytes([])
            case .json(let json): .json(json)
            case .text(let text): .bytes(Array(text.utf8))
            }
        return Exchange(
            method: call.method, path: call.path, status: reply.status, responseHeaders: reply.headers,
            responseBody: body)
    }
}
