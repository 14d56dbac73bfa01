public import CivilTime

#if canImport(FoundationEssentials)
    public import FoundationEssentials
#else
    public import Foundation
#endif

/// A date and time, held as the string that a request or response contains.
///
/// Keeping the string preserves its offset and any digits beyond milliseconds. Servers write an unset date as year 1 or
/// as an empty string, and an optional field decodes both as nil.
///
/// `==` compares the strings, and a server may return a date with another offset. To compare times, use ``date``.
public struct Timestamp: Codable, Hashable, Sendable {
    /// The date in RFC 3339 format, such as `2026-01-31T09:00:00Z`.
    public var text: String

    public init(text: String) { self.text = text }

    /// Formats the date in UTC, to the millisecond. For a job's dates, pass the job's time zone with `in:` instead.
    public init(_ date: Date) { self.init(date, in: .utc) }

    public init(_ instant: Instant) { text = instant.rfc3339() }

    /// Formats the date to the millisecond, with the offset that `zone` has at that time: `2026-01-31T09:00:00-05:00`.
    ///
    /// The real server reads a job's date that ends in `Z` as a local time in the job's zone (`zulu-dates-are-local`).
    public init(_ date: Date, in zone: Zone) {
        self.init(date, offsetSeconds: zone.offsetSeconds)
    }

    /// Formats the date to the millisecond, with the offset that `timeZone` has at that time.
    @_disfavoredOverload
    public init(_ date: Date, in timeZone: TimeZone) {
        self.init(date) { timeZone.secondsFromGMT(for: Date(timeIntervalSince1970: Double($0.secondsRoundedDown))) }
    }

    private init(_ date: Date, offsetSeconds: (Instant) -> Int) {
        let milliseconds = (date.timeIntervalSince1970 * 1000).rounded()
        if milliseconds.isNaN {
            // A server rejects this string. An empty one would mean that the date is not set.
            text = "NaN"
        } else {
            let instant = Instant(milliseconds: Int64(min(max(milliseconds, -9e15), 9e15)))
            text = instant.rfc3339(offsetSeconds: offsetSeconds(instant))
        }
    }

    /// Formats the instant with the offset that `zone` has at that time.
    public init(_ instant: Instant, in zone: Zone) {
        text = instant.rfc3339(offsetSeconds: zone.offsetSeconds(at: instant))
    }

    /// The parsed time, or nil if `text` is not an RFC 3339 date-time with an offset.
    public var instant: Instant? { Instant(rfc3339: text) }

    /// The parsed time, or nil if `text` is not an RFC 3339 date-time with an offset.
    public var date: Date? { instant.map { Date(timeIntervalSince1970: Double($0.milliseconds) / 1000) } }

    /// Whether the string represents an unset date. Read in source: server-behaviour 3 (dates); sdk-behaviour 5.
    var isUnset: Bool { text.isEmpty || text.hasPrefix("0001-01-01T00:00:00") }

    public init(from decoder: any Decoder) throws {
        text = try decoder.singleValueContainer().decode(String.self)
    }

    public func encode(to encoder: any Encoder) throws {
        var container = encoder.singleValueContainer()
        try container.encode(text)
    }
}

extension Timestamp: ExpressibleByStringInterpolation {
    public init(stringLiteral value: String) { text = value }
}
