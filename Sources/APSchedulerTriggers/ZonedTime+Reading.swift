import CivilTime

extension ZonedTime {
    /// Parses a date in the format of APScheduler's options: `2031-5-6`, or `2031-05-06 07:08:09` with an optional
    /// fraction and offset (`Z`, `+02:00`). A date without an offset is a local time in `clock`.
    ///
    /// The fraction's digits are read as a count of microseconds, so `.5` means 5 microseconds.
    package init(reading text: String, clock: Clock) throws(TriggerError) {
        var reader = TriggerText(text.hasSuffix("\n") ? text.dropLast() : text[...])
        guard let year = reader.number(digits: 4...4), reader.take("-"), let month = reader.number(digits: 1...2),
            reader.take("-"), let day = reader.number(digits: 1...2)
        else { throw .noDate }
        var time = (hour: 0, minute: 0, second: 0, microsecond: 0)
        var offset: Int?
        if !reader.isAtEnd {
            guard reader.take(" ") || reader.take("T"), let hour = reader.number(digits: 1...2), reader.take(":"),
                let minute = reader.number(digits: 1...2), reader.take(":"), let second = reader.number(digits: 1...2)
            else { throw .noDate }
            time = (hour, minute, second, 0)
            if reader.take(".") {
                guard let digits = reader.number(digits: 1...6) else { throw .noDate }
                time.microsecond = digits
            }
            offset = try Self.offset(&reader)
            guard reader.isAtEnd else { throw .noDate }
        }
        let seconds = try Self.localSeconds(
            year: year, month: month, day: day, hour: time.hour, minute: time.minute, second: time.second)
        let clock = offset.map(Clock.offset) ?? clock
        guard
            let read = ZonedTime(local: seconds * 1_000_000 + Int64(time.microsecond), clock: clock)?.existing
        else { throw .yearOutOfRange(year) }
        self = read
    }

    /// This time, normalised: a local time that a clock change skips becomes the valid one for the same instant.
    package var existing: ZonedTime? { on(clock) }

    /// Converts a local date and time to seconds since 1970-01-01T00:00:00. Throws for the first invalid component.
    package static func localSeconds(
        year: Int, month: Int, day: Int, hour: Int = 0, minute: Int = 0, second: Int = 0
    ) throws(TriggerError) -> Int64 {
        guard (1...9999).contains(year) else { throw .yearOutOfRange(year) }
        guard (1...12).contains(month) else { throw .partOutOfRange("month", "1..12") }
        guard let date = CivilDate(year: year, month: month, day: day) else { throw .noSuchDay }
        guard (0...23).contains(hour) else { throw .partOutOfRange("hour", "0..23") }
        guard (0...59).contains(minute) else { throw .partOutOfRange("minute", "0..59") }
        guard let time = CivilDateTime(date: date, hour: hour, minute: minute, second: second) else {
            throw .partOutOfRange("second", "0..59")
        }
        return time.clockSeconds
    }

    /// Parses an optional UTC offset, which is `Z` or `±hh:mm`.
    private static func offset(_ reader: inout TriggerText) throws(TriggerError) -> Int? {
        if reader.isAtEnd { return nil }
        if reader.take("Z") { return 0 }
        let isBehind = reader.take("-")
        guard isBehind || reader.take("+"), let hours = reader.number(digits: 2...2), reader.take(":"),
            let minutes = reader.number(digits: 2...2)
        else { throw .noDate }
        let seconds = (hours * 3600 + minutes * 60) * (isBehind ? -1 : 1)
        guard abs(seconds) < 86_400 else { throw .offsetOutOfRange(seconds: seconds) }
        return seconds
    }
}
