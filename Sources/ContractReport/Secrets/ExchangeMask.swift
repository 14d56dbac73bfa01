import OpenAPIContract
import Scheduler0MockSecrets

/// Masks the secrets in one request and its response. A secret found in any URL, header or body is hidden in all of
/// them, because a server may quote the key that it rejects.
package struct ExchangeMask {
    /// The mock's default secret is in the manual, and a hint about a wrong key has to name it.
    private static let publishedSecret = "api-secret"

    private let known: KnownSecrets
    private let walk: SecretWalk

    package init(url: String, headers: [(name: String, value: String)], bodies: [[UInt8]]) {
        var known = KnownSecrets()
        for text in [Array(url.utf8)] + bodies { known.collect(in: text) }
        for (name, value) in headers where value != Self.publishedSecret {
            known.collect(in: Array(value.utf8), as: SecretName(name.utf8))
        }
        (self.known, walk) = (known, known.masker)
    }

    package init(_ exchange: RecordedExchange) {
        self.init(
            url: exchange.url,
            headers: (exchange.requestHeaders + exchange.responseHeaders).map { ($0.name, $0.value) },
            bodies: [exchange.requestBody.bytes, exchange.responseBody.bytes])
    }

    /// Masks a URL or a message.
    package func masked(_ text: String) -> String { walk.rewrite(known.maskingCutSecret(in: text)) }

    package func masked(body: [UInt8]) -> String { String(decoding: walk.rewrite(body), as: UTF8.self) }

    package func masked(_ value: String, ofHeader name: String) -> String {
        walk.rewrite(value, as: SecretName(name.utf8))
    }

    func masked(_ value: String, ofParameter name: String) -> String {
        walk.rewrite(value, as: SecretName(name.utf8, isInQuery: true))
    }

    /// Masks the parts of an exchange that repeat a secret from another part. Renderers mask each part separately, so
    /// they would miss these.
    package func withoutRepetitions(_ exchange: RecordedExchange) -> RecordedExchange {
        var result = exchange
        result.url = withoutRepetitions(exchange.url)
        result.requestHeaders = exchange.requestHeaders.map(withoutRepetitions)
        result.responseHeaders = exchange.responseHeaders.map(withoutRepetitions)
        result.requestBody = withoutRepetitions(exchange.requestBody)
        result.responseBody = withoutRepetitions(exchange.responseBody)
        return result
    }

    package func withoutRepetitions(_ text: String) -> String {
        let masked = self.masked(text)
        return masked == text || masked == SecretMask.masked(text: text) ? text : masked
    }

    private func withoutRepetitions(_ header: RecordedExchange.Field) -> RecordedExchange.Field {
        SecretName(header.name.utf8) == nil ? .init(header.name, withoutRepetitions(header.value)) : header
    }

    private func withoutRepetitions(_ body: RecordedBody) -> RecordedBody {
        let masked = walk.rewrite(body.bytes)
        guard masked != body.bytes, masked != KnownSecrets().masker.rewrite(body.bytes) else { return body }
        if case .beginning(_, let length) = body { return .beginning(masked, length: length) }
        return .whole(masked)
    }
}

extension Finding {
    /// Returns a copy in which a secret from one part of the exchange is masked wherever else it is quoted.
    ///
    /// - Parameter isExample: Whether its headers and bodies will be shown. Otherwise only its URL is.
    func withoutRepeatedSecrets(isExample: Bool) -> Finding {
        guard let exchange else { return self }
        let mask = ExchangeMask(exchange)
        var result = self
        // The label of a gateway's fault quotes its page.
        if isExample || fault != nil {
            result.exchange = mask.withoutRepetitions(exchange)
        } else {
            result.exchange?.url = mask.withoutRepetitions(exchange.url)
        }
        result.violations = violations.map {
            Violation(
                location: $0.location, pointer: $0.pointer, keyword: $0.keyword, schemaPointer: $0.schemaPointer,
                expected: $0.expected, found: mask.withoutRepetitions($0.found))
        }
        if let expectation {
            result.expectation?.expected = mask.withoutRepetitions(expectation.expected)
            result.expectation?.found = mask.withoutRepetitions(expectation.found)
        }
        if case .redirect(let place) = fault { result.fault = .redirect(to: mask.withoutRepetitions(place)) }
        return result
    }
}
