/// The headers that `--header` adds to every request. Their values are treated as secrets.
package struct AddedHeaders: Sendable {
    /// Headers whose values are not secret and are needed to validate a request.
    private static let plain: Set<String> = [
        "accept", "content-type", "host", "origin", "user-agent", "x-account-id", "x-peer",
    ]
    /// A shorter value could appear in a response by chance.
    private static let shortestQuotedSecret = 8

    private var fields: [RecordedExchange.Field] = []
    private var secrets: [[UInt8]] = []

    package init(_ headers: [(name: String, value: String)] = []) {
        for (name, value) in headers {
            let isPlain = Self.plain.contains(name.lowercased())
            fields.append(.init(name, isPlain ? value : SecretMask.hidden))
            guard !isPlain else { continue }
            // A response may quote only the token from "Bearer token" or "session=token", so each part is masked too.
            let parts = [Array(value.utf8)] + value.utf8.split { " ;=".utf8.contains($0) }.map { Array($0) }
            secrets += parts.filter { $0.count >= Self.shortestQuotedSecret }
        }
    }

    /// The exchange with these headers in its request, masked there and wherever the response quotes them.
    package func masked(in exchange: RecordedExchange) -> RecordedExchange {
        guard !fields.isEmpty else { return exchange }
        var result = exchange
        let names = fields.map { $0.name.lowercased() }
        result.requestHeaders = exchange.requestHeaders.filter { !names.contains($0.name.lowercased()) } + fields
        result.responseHeaders = exchange.responseHeaders.map { .init($0.name, masked(header: $0.value)) }
        if case .whole(let body) = exchange.responseBody, let status = exchange.status {
            result.responseBody = .whole(masked(body: body, status: status))
        }
        return result
    }

    package func masked(header value: String) -> String { String(decoding: mask(Array(value.utf8)), as: UTF8.self) }

    /// Gateways quote a token that they reject. The body of a success is API data and is validated unchanged.
    package func masked(body: [UInt8], status: Int) -> [UInt8] { status < 300 ? body : mask(body) }

    private func mask(_ bytes: [UInt8]) -> [UInt8] {
        secrets.reduce(bytes) { $0.replacing($1, with: Array(SecretMask.hidden.utf8)) }
    }
}
