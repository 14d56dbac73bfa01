import CivilTime

/// A date as the real server writes it, with an offset and up to nine decimals. Observed: observed 6 (R3, R10).
struct WrittenDate: Equatable {
    static let unset = "0001-01-01T00:00:00Z"

    let instant: Instant
    private let offsetSeconds: Int
    /// The decimals after the milliseconds, without trailing zeros. They are shown, but do not delay a run.
    private var finerDigits = ""

    /// The date is in UTC if the zone's offset would take it outside the years of RFC 3339.
    init(_ instant: Instant, in zone: Zone) {
        let offset = zone.offsetSeconds(at: instant)
        self.instant = instant
        offsetSeconds = (instant + .seconds(Int64(offset))).isWritable ? offset : 0
    }

    /// Returns nil if the text is not RFC 3339, or stands for an unset date.
    init?(_ text: String) {
        guard !text.hasPrefix("0001-01-01"), let instant = Instant(rfc3339: text),
            let local = Instant(rfc3339: "\(text.prefix(19))Z")
        else { return nil }
        self.instant = instant
        offsetSeconds = Int(local.secondsRoundedDown - instant.secondsRoundedDown)
        let decimals = text.dropFirst(20).prefix(while: \.isNumber)
        finerDigits = String(decimals.dropFirst(3).prefix(6))
        while finerDigits.last == "0" { finerDigits.removeLast() }
    }

    /// Whether the instant alone gives the same text.
    var isPlain: Bool { offsetSeconds == 0 && finerDigits.isEmpty }

    func converted(to zone: Zone) -> WrittenDate { moved(to: instant, in: zone) }

    /// Reads the time in UTC as a local time of `zone`. Like Go, it looks the offset up twice, which decides a skipped
    /// or repeated time. Observed: observed 6 (R2, R20).
    func readAsLocal(in zone: Zone) -> WrittenDate {
        let guess = instant - .seconds(Int64(zone.offsetSeconds(at: instant)))
        let local = instant - .seconds(Int64(zone.offsetSeconds(at: guess)))
        return local.isWritable ? moved(to: local, in: zone) : self
    }

    private func moved(to instant: Instant, in zone: Zone) -> WrittenDate {
        var date = WrittenDate(instant, in: zone)
        date.finerDigits = finerDigits
        return date
    }

    /// The date in RFC 3339. An offset of zero is `Z`.
    var text: String {
        let (local, offset) = parts
        return local + offset
    }

    /// The date as Go prints it, such as `2026-01-01 09:00:00 -0500 EST`.
    func goText(in zone: Zone) -> String {
        let (local, offset) = converted(to: zone).parts
        let digits = offset == "Z" ? "+0000" : offset.replacing(":", with: "")
        return "\(local.replacing("T", with: " ")) \(digits) \(zone.abbreviation(at: instant))"
    }

    private var parts: (local: String, offset: String) {
        let text = instant.rfc3339(offsetSeconds: offsetSeconds)
        let offset = String(text.suffix(text.hasSuffix("Z") ? 1 : 6))
        let local = String(text.dropLast(offset.count))
        guard !finerDigits.isEmpty else { return (local, offset) }
        return (local + ".000".dropFirst(local.count - 19) + finerDigits, offset)
    }

    /// The SQL by which the real server sorts a date, which is its text, whatever the offset.
    static func sortKey(text: String, instant: String) -> String {
        let padded = "strftime('%Y-%m-%dT%H:%M:%f', \(instant) / 1000.0, 'unixepoch')"
        return "REPLACE(COALESCE(\(text), RTRIM(RTRIM(\(padded), '0'), '.') || 'Z'), 'Z', '+00:00')"
    }
}
