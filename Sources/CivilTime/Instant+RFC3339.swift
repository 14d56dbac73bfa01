extension Instant {
    /// Whether RFC 3339 can write this instant in UTC: the years 0 to 9999.
    public var isWritable: Bool { (-62_167_219_200_000...253_402_300_799_999).contains(milliseconds) }

    /// Parses an RFC 3339 date-time such as `2026-11-21T09:30:00.25+01:00`.
    ///
    /// It requires a valid date, a time with seconds, and an offset of `Z` or `±hh:mm` (up to 23:59). A fraction may
    /// have 1 to 9 digits, and is truncated to milliseconds. `t` and `z` may be lower case, as RFC 3339 allows. Leap
    /// seconds (`:60`) are rejected, because `Instant` cannot represent them.
    public init?(rfc3339 text: String) {
        guard var reader = TextReader(text), let date = reader.civilDate(),
            reader.take(oneOf: UInt8(ascii: "T"), UInt8(ascii: "t")), let time = reader.clockTime(on: date),
            let offsetSeconds = reader.offsetSeconds(), reader.isAtEnd
        else { return nil }
        let seconds = time.dateTime.clockSeconds - Int64(offsetSeconds)
        self.init(milliseconds: seconds * 1000 + time.milliseconds)
    }

    /// Parses a date from a request. As Scheduler0's documentation specifies, an RFC 3339 offset is respected, and a
    /// date without one is a local time in `zone`.
    ///
    /// The local formats are `YYYY-MM-DD` (midnight), `YYYY-MM-DD HH:MM:SS` and `YYYY-MM-DDTHH:MM:SS`, with optional
    /// fractional seconds. A time that a clock change skips resolves to the instant of that change. A time that occurs
    /// twice resolves to its first occurrence.
    public init?(text: String, in zone: Zone) {
        if let instant = Instant(rfc3339: text) {
            self = instant
            return
        }
        guard var reader = TextReader(text), let date = reader.civilDate() else { return nil }
        var fraction: Int64 = 0
        var local = CivilDateTime(date: date)
        if !reader.isAtEnd {
            guard reader.take(oneOf: UInt8(ascii: "T"), UInt8(ascii: "t")) || reader.take(UInt8(ascii: " ")),
                let time = reader.clockTime(on: date), reader.isAtEnd
            else { return nil }
            (local, fraction) = (time.dateTime, time.milliseconds)
        }
        guard let local else { return nil }
        switch zone.resolve(local) {
        case .unique(let instant), .overlap(let instant, _): self = instant + Span(milliseconds: fraction)
        case .gap(let transition): self = transition
        }
    }

    /// Formats the instant as RFC 3339 with the given UTC offset. A zero offset is `Z`, and a zero fraction is omitted.
    ///
    /// RFC 3339 offsets have no seconds. An offset that has them, such as a 19th-century local mean time, is truncated
    /// to minutes, and the local time is adjusted so that it still names this instant. A year outside 0 to 9999 is
    /// written in full, with a sign.
    public func rfc3339(offsetSeconds: Int = 0) -> String {
        // Clamp the offset to ±99:59, which is the most that two digits for the hour can hold.
        let offsetMinutes = min(max(offsetSeconds / 60, -5999), 5999)
        let seconds = secondsRoundedDown
        let fraction = Int(milliseconds.flooredRemainder(by: 1000))
        return CivilText.text { text in
            text.append(CivilDateTime(clockSeconds: seconds + Int64(offsetMinutes * 60)))
            text.appendFraction(thousandths: fraction)
            text.appendOffset(minutes: offsetMinutes)
        }
    }
}

extension CivilText {
    /// Appends fractional seconds without trailing zeros, or nothing if the fraction is zero.
    fileprivate mutating func appendFraction(thousandths: Int) {
        guard thousandths != 0 else { return }
        append(".")
        appendDigit(thousandths / 100)
        guard thousandths % 100 != 0 else { return }
        appendDigit(thousandths / 10)
        guard thousandths % 10 != 0 else { return }
        appendDigit(thousandths)
    }

    fileprivate mutating func appendOffset(minutes: Int) {
        guard minutes != 0 else { return append("Z") }
        append(minutes < 0 ? "-" : "+")
        appendTwoDigits(abs(minutes) / 60)
        append(":")
        appendTwoDigits(abs(minutes) % 60)
    }
}

extension TextReader {
    /// Parses a valid date in the format `YYYY-MM-DD`.
    fileprivate mutating func civilDate() -> CivilDate? {
        guard let year = number(digits: 4), take(UInt8(ascii: "-")), let month = number(digits: 2),
            take(UInt8(ascii: "-")), let day = number(digits: 2)
        else { return nil }
        return CivilDate(year: year, month: month, day: day)
    }

    /// Parses `HH:MM:SS` with an optional fraction.
    fileprivate mutating func clockTime(on date: CivilDate) -> (dateTime: CivilDateTime, milliseconds: Int64)? {
        guard let hour = number(digits: 2), take(UInt8(ascii: ":")), let minute = number(digits: 2),
            take(UInt8(ascii: ":")), let second = number(digits: 2),
            let dateTime = CivilDateTime(date: date, hour: hour, minute: minute, second: second)
        else { return nil }
        guard take(UInt8(ascii: ".")) else { return (dateTime, 0) }
        guard let billionths = billionths() else { return nil }
        return (dateTime, billionths / 1_000_000)
    }

    /// Parses a UTC offset, which is `Z` or `±hh:mm`.
    fileprivate mutating func offsetSeconds() -> Int? {
        if take(oneOf: UInt8(ascii: "Z"), UInt8(ascii: "z")) { return 0 }
        let isNegative = next == UInt8(ascii: "-")
        guard take(oneOf: UInt8(ascii: "+"), UInt8(ascii: "-")), let hours = number(digits: 2), hours <= 23,
            take(UInt8(ascii: ":")), let minutes = number(digits: 2), minutes <= 59
        else { return nil }
        return (hours * 3600 + minutes * 60) * (isNegative ? -1 : 1)
    }
}
