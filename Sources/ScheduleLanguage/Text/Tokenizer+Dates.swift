internal import CivilTime

/// Dates in figures: `2026-02-20`, `3/15/2026`, `15.03.2026`, `4-Mar-2026`, `Oct-31-2026`, `20260220`, and those with a time.
extension Tokenizer {
    mutating func readDate() -> Bool {
        // `order` gets one letter for each part: "m" for a month's name, "d" for one or two digits, "y" for a
        // four-digit year and "w" for a whole date of eight digits.
        var (order, parts): (String, [Digits]) = ("", [])
        var index = at
        while parts.count < 3, let part = digits(index) ?? monthName(index) {
            order += part.count == 0 ? "m" : part.count <= 2 ? "d" : part.count == 4 ? "y" : part.count == 8 ? "w" : "?"
            parts.append(part)
            index = has("-/.", at: part.end) && byte(part.end) == byte(parts[0].end) ? part.end + 1 : part.end
        }
        guard let first = parts.first, let last = parts.last else { return false }
        let (isDotted, isSlashed) = (has(".", at: first.end), has("/", at: first.end))
        let middle = parts[parts.count / 2].value
        // Within a sentence `2026.3.1` is a version, `MAR-12` a ticket and `Oct-31-2026.csv` a file.
        let isAlone =
            tokens.isEmpty && (last.end == letters.count || has(" ", at: last.end) && byte(last.end + 1).isDigit)
        if first.count == 0, !isSpaced(at) || has("_.", at: last.end) && !isBoundary(last.end + 1) { return false }
        if order == "ddd", last.count == 2, isSlashed || isAlone { order = "ddy" }
        let kind: Token.Kind
        switch order {
        case "w":
            let (year, month, day) = (first.value / 10_000, first.value / 100 % 100, first.value % 100)
            guard (1900...2199).contains(year), (1...12).contains(month), (1...31).contains(day) else { return false }
            kind = .date(year: year, month: month, day: day)
        case "ymd",
            "ydd" where !isDotted || isAlone:
            let date = CalendarDay(month: middle, day: last.value, year: first.value)
            if has("t", at: last.end), readTimestamp(last.end + 1, on: date) { return true }
            kind = .date(year: first.value, month: middle, day: last.value)
        case "mdy": kind = .date(year: last.year, month: first.value, day: middle)
        case "dmy",
            "dmd" where last.count == 2, "ddy" where isDotted:
            kind = .date(year: last.year, month: middle, day: first.value)
        case "ddy",
            "dd" where isSlashed:
            kind = .slashed(first.value, middle, year: parts.count == 3 ? last.year : nil)
        case "dd" where isDotted: return readDottedDay(first, last)
        // In `4-Mar` and `April14`, only the first part is consumed here. The date rule combines the parts later.
        case "dm", "dmd",
            "md" where isAlone || first.end > at + 4:
            guard isBoundary(last.end) else { return false }
            // In `Feb 10-Mar 5`, the dash joins two dates.
            let isRange = first.count > 0 && tokens.last { $0.text != "." }.flatMap { Lexicon.month($0.text) } != nil
            add(first.count > 0 ? .ordinal(first.value) : .word, at..<first.end)
            if has("-/.", at: at), !isRange { at += 1 }
            return true
        default: return false
        }
        guard isBoundary(last.end), !isSlashed || order == "ydd" || !has("/", at: last.end) else { return false }
        add(kind, at..<last.end)
        return true
    }

    private func monthName(_ index: Int) -> Digits? {
        let stop = end(from: index, while: \.isWordLetter)
        return Lexicon.month(text(index..<stop)).map { Digits(value: $0, end: stop, count: 0) }
    }

    /// "from 16.03. until 27.03.", as it is written in German.
    private mutating func readDottedDay(_ day: Digits, _ month: Digits) -> Bool {
        let stop = month.end
        guard has(".", at: stop), has(" ", at: stop + 1), (1...12).contains(month.value), (1...31).contains(day.value),
            byte(stop + 2).isDigit || month.count == 1 && stop + 2 < letters.count && !letters[stop + 2].isUpper
                || ["on", "from", "until", "till", "to", "by", "the"].contains(tokens.last?.text ?? "")
        else { return false }
        add(.ordinal(day.value), at..<day.end)
        add(.word, day.end + 1..<stop, text: EnglishNames.monthNames[month.value - 1].lowercased())
        at = stop + 1
        return true
    }

    /// `06:30`, `06:30:15.123Z`, `06:30+02:00`
    private mutating func readTimestamp(_ start: Int, on date: CalendarDay) -> Bool {
        guard let hour = digits(start), hour.count == 2, let minute = pair(after: hour.end) else { return false }
        let (second, stop) = seconds(after: minute.end)
        let offset = offset(at: stop)
        guard isBoundary(offset?.end ?? stop) else { return false }
        let clock = WrittenClock(hour: hour.value, minute: minute.value, second: second)
        add(.timestamp(.init(date: date, clock: clock, offsetSeconds: offset?.seconds)), at..<(offset?.end ?? stop))
        return true
    }

    /// Reads optional seconds, such as `:15` or `:15.123`. The fraction is discarded.
    func seconds(after index: Int) -> (value: Int, end: Int) {
        guard let second = pair(after: index) else { return (0, index) }
        return (second.value, has(".", at: second.end) ? digits(second.end + 1)?.end ?? second.end : second.end)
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
}
