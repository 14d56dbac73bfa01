/// Dates in figures: `2026-02-20`, `3/15/2026`, `15.03.2026`, `4-Mar-2026`, `20260220`, and those with a time.
extension Tokenizer {
    mutating func readTimestampOrDate(_ year: Digits) -> Bool {
        guard year.count == 4, has("-/", at: year.end), let month = digits(year.end + 1), month.count <= 2,
            byte(month.end) == byte(year.end), let day = digits(month.end + 1), day.count <= 2
        else { return false }
        let date = CalendarDay(month: month.value, day: day.value, year: year.value)
        if has("t", at: day.end), readTimestamp(day.end + 1, on: date) { return true }
        guard isBoundary(day.end) else { return false }
        add(.date(year: year.value, month: month.value, day: day.value), at..<day.end)
        return true
    }

    /// `06:30`, `06:30:15.123Z`, `06:30+02:00`
    private mutating func readTimestamp(_ start: Int, on date: CalendarDay) -> Bool {
        guard let hour = digits(start), hour.count == 2, let minute = pair(after: hour.end) else { return false }
        let second = pair(after: minute.end)
        var stop = (second ?? minute).end
        if second != nil, has(".", at: stop), let fraction = digits(stop + 1) { stop = fraction.end }
        let offset = offset(at: stop)
        guard isBoundary(offset?.end ?? stop) else { return false }
        let clock = WrittenClock(hour: hour.value, minute: minute.value, second: second?.value ?? 0)
        add(.timestamp(.init(date: date, clock: clock, offsetSeconds: offset?.seconds)), at..<(offset?.end ?? stop))
        return true
    }

    /// A colon and two digits.
    func pair(after index: Int) -> Digits? {
        has(":", at: index) ? digits(index + 1).flatMap { $0.count == 2 ? $0 : nil } : nil
    }

    /// `Z`, `+02:00`, `-0500`
    func offset(at index: Int) -> (seconds: Int, end: Int)? {
        if has("z", at: index), isBoundary(index + 1) { return (0, index + 1) }
        guard has("+-", at: index), var figures = digits(index + 1) else { return nil }
        if figures.count == 2, let minute = pair(after: figures.end) {
            figures = Digits(value: figures.value * 100 + minute.value, end: minute.end, count: 4)
        }
        guard figures.count == 4 else { return nil }
        let seconds = figures.value / 100 * 3600 + figures.value % 100 * 60
        return (has("-", at: index) ? -seconds : seconds, figures.end)
    }

    /// `3/4`, `3/4/2026`, `15.03.2026`, `15-03-2026`; `24/7` and `1/2` are left to the rules.
    mutating func readSeparatedDate(_ first: Digits) -> Bool {
        guard first.count <= 2, has("/.-", at: first.end), let second = digits(first.end + 1), second.count <= 2 else {
            return false
        }
        let separator = byte(first.end)
        let isDotted = has(".", at: first.end)
        var year: Int?
        var stop = second.end
        if byte(stop) == separator, let third = digits(stop + 1),
            third.count == 4 || third.count == 2 && has("/", at: first.end)
        {
            year = third.year
            stop = third.end
        }
        // "from 16.03. until 27.03.", as it is written in German
        if isDotted, year == nil, has(".", at: stop), has(" ", at: stop + 1),
            (1...12).contains(second.value), (1...31).contains(first.value),
            byte(stop + 2).isDigit || second.count == 1 && stop + 2 < letters.count && !letters[stop + 2].isUpper
                || ["on", "from", "until", "till", "to", "by", "the"].contains(tokens.last?.text ?? "")
        {
            add(.ordinal(first.value), at..<first.end)
            add(.word, first.end + 1..<stop, text: CronSentence.monthNames[second.value - 1].lowercased())
            at = stop + 1
            return true
        }
        guard isBoundary(stop), isDotted || byte(stop) != separator, year != nil || has("/", at: first.end) else {
            return false
        }
        if isDotted, let year {
            add(.date(year: year, month: second.value, day: first.value), at..<stop)
        } else {
            add(.slashed(first.value, second.value, year: year), at..<stop)
        }
        return true
    }

    /// `4-Mar-2026`, `04/Mar/2026`; of `4-Mar` only the day is taken, the months rule reads on.
    mutating func readNamedMonthDate(_ day: Digits) -> Bool {
        guard day.count <= 2, has("-/", at: day.end) else { return false }
        let monthEnd = end(from: day.end + 1, while: \.isWordLetter)
        guard monthEnd >= day.end + 4, let month = Lexicon.month(text(day.end + 1..<monthEnd)) else { return false }
        if byte(monthEnd) == byte(day.end), let year = digits(monthEnd + 1), year.count == 4 || year.count == 2,
            isBoundary(year.end)
        {
            add(.date(year: year.year, month: month, day: day.value), at..<year.end)
            return true
        }
        add(.ordinal(day.value), at..<day.end)
        at = day.end + 1
        return true
    }

    /// `20260220`
    mutating func readCompactDate(_ whole: Digits) -> Bool {
        let (year, month, day) = (whole.value / 10_000, whole.value / 100 % 100, whole.value % 100)
        guard whole.count == 8, isBoundary(whole.end), (1900...2199).contains(year), (1...12).contains(month),
            (1...31).contains(day)
        else { return false }
        add(.date(year: year, month: month, day: day), at..<whole.end)
        return true
    }
}
