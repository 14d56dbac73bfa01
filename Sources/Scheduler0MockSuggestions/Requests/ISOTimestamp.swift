internal import CivilTime

/// A point in time as ISO 8601 writes it, with the offset it was written with.
struct ISOTimestamp: Hashable, Sendable {
    let instant: Instant
    let offsetSeconds: Int

    /// Parses `2026-07-17T10:00:00-04:00` and shorter ISO 8601 forms. The seconds or the whole time may be missing, a
    /// space may replace the T, and the offset may be `Z`, `±HH`, `±HHMM` or `±HH:MM`. Without an offset, the time is
    /// local to `zone`. Returns nil for any other form.
    init?(_ text: String, in zone: Zone) {
        guard var reader = TextReader(text, maximumByteCount: 40), let (local, milliseconds) = reader.dateTime(),
            let offset = reader.offset()
        else { return nil }
        switch offset {
        case .written(let seconds):
            let day = Int64(local.date.daysSinceEpoch) * 86_400
            let clock = Int64(local.hour * 3600 + local.minute * 60 + local.second)
            instant = Instant(seconds: day + clock - Int64(seconds)) + .milliseconds(milliseconds)
            offsetSeconds = seconds
        case .absent:
            instant = zone.earliestInstant(of: local) + .milliseconds(milliseconds)
            offsetSeconds = zone.offsetSeconds(at: instant)
        }
    }

    /// The timestamp in the analyzer's format, which has a numeric offset even in UTC (`+00:00`).
    var text: String { instant.isoText(offsetSeconds: offsetSeconds) }
}

extension TextReader {
    fileprivate enum Offset {
        case written(seconds: Int)
        case absent
    }

    /// Fractions of a second are truncated to milliseconds.
    fileprivate mutating func dateTime() -> (CivilDateTime, milliseconds: Int64)? {
        guard let year = number(digits: 4), take(UInt8(ascii: "-")), let month = number(digits: 2),
            take(UInt8(ascii: "-")), let day = number(digits: 2),
            let date = CivilDate(year: year, month: month, day: day)
        else { return nil }
        guard take(oneOf: UInt8(ascii: "T"), UInt8(ascii: "t")) || take(UInt8(ascii: " ")) else {
            return CivilDateTime(date: date).map { ($0, 0) }
        }
        guard let hour = number(digits: 2), take(UInt8(ascii: ":")), let minute = number(digits: 2) else { return nil }
        var second = 0
        var fraction: Int64 = 0
        if take(UInt8(ascii: ":")) {
            guard let written = number(digits: 2) else { return nil }
            second = written
            if take(oneOf: UInt8(ascii: "."), UInt8(ascii: ",")) {
                guard let billionths = billionths() else { return nil }
                fraction = billionths / 1_000_000
            }
        }
        return CivilDateTime(date: date, hour: hour, minute: minute, second: second).map { ($0, fraction) }
    }

    /// Returns nil if the rest of the string is neither empty nor a valid offset.
    fileprivate mutating func offset() -> Offset? {
        if isAtEnd { return .absent }
        if take(oneOf: UInt8(ascii: "Z"), UInt8(ascii: "z")) { return isAtEnd ? .written(seconds: 0) : nil }
        let sign = next == UInt8(ascii: "-") ? -1 : 1
        guard take(oneOf: UInt8(ascii: "+"), UInt8(ascii: "-")), let hours = number(digits: 2), hours <= 23 else {
            return nil
        }
        var minutes = 0
        if !isAtEnd {
            _ = take(UInt8(ascii: ":"))
            guard let written = number(digits: 2), written < 60 else { return nil }
            minutes = written
        }
        return isAtEnd ? .written(seconds: sign * (hours * 3600 + minutes * 60)) : nil
    }
}

extension Zone {
    /// Returns the instant of a local time. If a daylight-saving change repeats the time, this is the first occurrence.
    /// If it skips the time, this is the instant of the change.
    func earliestInstant(of local: CivilDateTime) -> Instant {
        switch resolve(local) {
        case .unique(let instant), .overlap(let instant, _): instant
        case .gap(let transition): transition
        }
    }
}

extension Instant {
    /// ISO 8601 with a numeric offset, `+00:00` in UTC, as Python writes it.
    func isoText(offsetSeconds: Int) -> String {
        let text = rfc3339(offsetSeconds: offsetSeconds)
        return text.hasSuffix("Z") ? text.dropLast() + "+00:00" : text
    }

    func isoText(in zone: Zone) -> String { isoText(offsetSeconds: zone.offsetSeconds(at: self)) }
}
