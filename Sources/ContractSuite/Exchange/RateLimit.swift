package import CivilTime
package import ContractReport
import HTTPSyntax

/// Recognizes rate limiting, including a 429 in the API's own envelope.
package enum RateLimit {
    /// What interfered with an exchange; nil when the response is the API's own.
    static func fault(of exchange: RecordedExchange) -> GatewayFault? {
        if let fault = GatewayFault(exchange) { return fault }
        return exchange.status == 429 && !isTheAPIsOwn(exchange) ? .rateLimit(status: 429) : nil
    }

    /// The API itself returns 429 for a page size out of range and for an exhausted monthly AI quota. Waiting helps with
    /// neither.
    private static func isTheAPIsOwn(_ exchange: RecordedExchange) -> Bool {
        let message = String(decoding: exchange.responseBody.bytes.prefix(500), as: UTF8.self)
        if message.contains("limit should be") || message.contains("monthly AI") { return true }
        guard exchange.responseHeaders["Retry-After"] == nil else { return false }
        return exchange.query.contains { $0.name == "limit" && !(1...100).contains(Int($0.value) ?? 1) }
    }

    /// The `Retry-After` header, given in seconds or as a date (RFC 9110, 10.2.3).
    package static func retryAfter(of exchange: RecordedExchange, now: Instant) -> Duration? {
        guard let value = exchange.responseHeaders["Retry-After"] else { return nil }
        if let seconds = Double(value), seconds >= 0 { return .seconds(min(seconds, 1e9)) }
        guard let date = instant(httpDate: value) else { return nil }
        let sent = exchange.responseHeaders["Date"].flatMap(instant(httpDate:)) ?? now
        return .milliseconds(max((date - sent).milliseconds, 0))
    }

    /// `Fri, 25 Dec 2026 10:00:00 GMT`
    private static func instant(httpDate text: String) -> Instant? {
        let parts = text.split(separator: " ")
        let months = "Jan Feb Mar Apr May Jun Jul Aug Sep Oct Nov Dec".split(separator: " ")
        guard parts.count == 6, let month = months.firstIndex(of: parts[2]) else { return nil }
        return Instant(rfc3339: "\(parts[3])-\(month < 9 ? "0" : "")\(month + 1)-\(parts[1])T\(parts[4])Z")
    }
}
