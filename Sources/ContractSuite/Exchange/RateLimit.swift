package import CivilTime
package import ContractReport
import HTTPSyntax
import Scheduler0Client

/// Recognizes rate limiting, including a 429 in the API's own envelope.
package enum RateLimit {
    /// What interfered with an exchange; nil when the response is the API's own.
    static func fault(of exchange: RecordedExchange) -> GatewayFault? {
        if let fault = GatewayFault(exchange) { return fault }
        return exchange.status == 429 && !isTheAPIsOwn(exchange) ? .rateLimit(status: 429) : nil
    }

    /// The API itself returns 429 for a page size out of range or an exhausted monthly AI quota. Waiting helps with
    /// neither.
    private static func isTheAPIsOwn(_ exchange: RecordedExchange) -> Bool {
        let message = String(decoding: exchange.responseBody.bytes.prefix(500), as: UTF8.self)
        if message.contains("limit should be") || message.contains("monthly AI") { return true }
        guard exchange.responseHeaders["Retry-After"] == nil else { return false }
        if exchange.usesAI, exchange.responseHeaders["X-RateLimit-Remaining"] == "0" { return true }
        return exchange.query.contains { $0.name == "limit" && !(1...100).contains(Int($0.value) ?? 1) }
    }

    package static func retryAfter(of exchange: RecordedExchange, now: Instant) -> Duration? {
        RetryAfter.delay(in: { exchange.responseHeaders[$0] }, now: now)
    }
}

extension RecordedExchange {
    var usesAI: Bool { method == "POST" && ["/ai/", "/prompt", "/suggestions/"].contains { path.contains($0) } }
}
