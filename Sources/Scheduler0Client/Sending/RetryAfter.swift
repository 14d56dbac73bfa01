package import CivilTime

/// The `Retry-After` header, given in seconds or as a date (RFC 9110, 10.2.3).
package enum RetryAfter {
    /// Returns how long a response asks the client to wait, or nil if it has no valid `Retry-After` header.
    ///
    /// - Parameter now: The current time, which is used if the response has no `Date` header. With the default, a date
    ///   gives a very long delay, so the caller's own maximum applies.
    package static func delay(in header: (_ name: String) -> String?, now: Instant = .epoch) -> Duration? {
        guard let value = header("Retry-After") else { return nil }
        if let seconds = Double(value), seconds >= 0 { return .seconds(min(seconds, 1e9)) }
        guard let date = instant(httpDate: value) else { return nil }
        let sent = header("Date").flatMap(instant(httpDate:)) ?? now
        return .milliseconds(max((date - sent).milliseconds, 0))
    }

    /// Parses an HTTP date, such as `Fri, 25 Dec 2026 10:00:00 GMT`.
    package static func instant(httpDate text: String) -> Instant? {
        let parts = text.split(separator: " ")
        let months = "Jan Feb Mar Apr May Jun Jul Aug Sep Oct Nov Dec".split(separator: " ")
        guard parts.count == 6, let month = months.firstIndex(of: parts[2]) else { return nil }
        return Instant(rfc3339: "\(parts[3])-\(month < 9 ? "0" : "")\(month + 1)-\(parts[1])T\(parts[4])Z")
    }
}
