package import CivilTime

/// The `Retry-After` header, given in seconds or as a date (RFC 9110, 10.2.3).
package enum RetryAfter {
    /// How long a response asks the client to wait; nil if it does not say.
    ///
    /// - Parameter now: What a date is compared with if the response has no `Date` header. The default errs towards
    ///   waiting, so the caller's own limit applies.
    package static func delay(in header: (_ name: String) -> String?, now: Instant = .epoch) -> Duration? {
        guard let value = header("Retry-After") else { return nil }
        if let seconds = Double(value), seconds >= 0 { return .seconds(min(seconds, 1e9)) }
        guard let date = instant(httpDate: value) else { return nil }
        let sent = header("Date").flatMap(instant(httpDate:)) ?? now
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
