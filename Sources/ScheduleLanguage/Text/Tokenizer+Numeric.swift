/// Reads the tokens that start with a digit, other than dates: times, durations, ordinals and plain numbers.
extension Tokenizer {
    /// Tries the forms from the longest to the shortest.
    mutating func readNumeric() {
        if has(":", at: at) { return pair(after: at).map { add(.minuteMark($0.value), at..<$0.end) } ?? () }
        if let first = digits(at),
            readDate() || readClock(first) || readBareClock(first) || readOrdinal(first) || readAmounts()
        {
            return
        }
        if !readOpaqueNumber() { readPlainNumber() }
    }

    /// A run of consecutive digits.
    struct Digits {
        var value: Int
        var end: Int
        var count: Int

        /// `26` is 2026.
        var year: Int { count == 4 ? value : 2000 + value }
    }

    /// Reads the digits that start at `index`. Returns nil if there are none or more than nine.
    func digits(_ index: Int) -> Digits? {
        let stop = end(from: index, while: \.isDigit)
        guard (1...9).contains(stop - index) else { return nil }
        let value = (index..<stop).reduce(0) { $0 * 10 + Int(byte($1) - UInt8(ascii: "0")) }
        return Digits(value: value, end: stop, count: stop - index)
    }

    // MARK: Clocks

    /// Reads a time such as `9:30`, `09:30:15`, `9:30pm`, `5.30pm` or `17h30`. An impossible one, such as `25:00`, is
    /// rejected later.
    private mutating func readClock(_ hour: Digits) -> Bool {
        guard hour.count <= 2, let minute = digits(hour.end + 1), minute.count == 2 else { return false }
        var clock = WrittenClock(hour: hour.value, minute: minute.value, reading: .asWritten)
        var stop = minute.end
        switch Unicode.Scalar(byte(hour.end)) {
        case ":":
            (clock.second, stop) = seconds(after: stop)
            if has("0", at: at) || hour.value > 12 { clock.reading = .exact }
        case "." where minute.value < 60:
            if has("h", at: stop), isBoundary(stop + 1) {
                clock.reading = .exact
                stop += 1
            } else if meridiem(at: has(" ", at: stop) ? stop + 1 : stop) == nil {
                // Without am or pm the rules decide what `5.30` is.
                return false
            }
        // `1h30` may also be a duration, so the grammar rules decide what it means.
        case "h" where minute.value < 60 && isBoundary(stop):
            if hour.count == 2 { clock.reading = .exact }
        default: return false
        }
        addClock(clock, to: stop)
        // An offset is read only after seconds, as in `14:30:00 -0500`, because `09:00-1200` is a range.
        if stop > minute.end + 1 { readOffset() }
        return true
    }

    /// Reads a UTC offset after a time: `+02:00`, `-0500`.
    mutating func readOffset() {
        let sign = has(" ", at: at) ? at + 1 : at
        guard let found = offset(at: sign), has("+", at: sign) || found.end - sign == "-0500".count else { return }
        add(.offset(minutes: found.seconds / 60), sign..<found.end)
    }

    /// Reads a time without a separator: `9am`, `9p`, `9a.m.`, `930pm`, or aviation's `0900Z` for UTC.
    private mutating func readBareClock(_ number: Digits) -> Bool {
        let (hour, minute) = number.count > 2 ? (number.value / 100, number.value % 100) : (number.value, 0)
        if has("z", at: number.end), isBoundary(number.end + 1), number.count == 4 || number.count == 2 && hour < 24 {
            add(.clock(WrittenClock(hour: hour, minute: minute)), at..<number.end)
            return true
        }
        guard number.count <= 4, meridiem(at: number.end) != nil else { return false }
        addClock(WrittenClock(hour: hour, minute: minute, reading: .face), to: number.end)
        return true
    }

    /// Whether am or pm starts there, and where it ends. A lone `a` or `p` counts only right after a digit.
    func meridiem(at index: Int) -> (isAfternoon: Bool, end: Int)? {
        guard has("ap", at: index) else { return nil }
        let isAfternoon = has("p", at: index)
        if has("m", at: index + 1), isBoundary(index + 2) { return (isAfternoon, index + 2) }
        if has(".", at: index + 1), has("m", at: index + 2), isBoundary(index + 3) {
            return (isAfternoon, has(".", at: index + 3) ? index + 4 : index + 3)
        }
        // Speech-to-text separates the letters: "at 7 30 a m".
        if has(" ", at: index + 1), has("m", at: index + 2), isBoundary(index + 3) { return (isAfternoon, index + 3) }
        return byte(index - 1).isDigit && isBoundary(index + 1) ? (isAfternoon, index + 1) : nil
    }

    /// Adds a time token, including an am or pm that directly follows it.
    private mutating func addClock(_ clock: WrittenClock, to stop: Int) {
        guard let found = meridiem(at: stop) else { return add(.clock(clock), at..<stop) }
        add(.clock(ClockReading.applying(isAfternoon: found.isAfternoon, to: clock)), at..<found.end)
    }

    // MARK: Numbers

    private mutating func readOrdinal(_ number: Digits) -> Bool {
        let end = number.end + 2
        guard number.count <= 3, end <= letters.count, ["st", "nd", "rd", "th"].contains(text(number.end..<end)),
            !byte(end).isWordLetter || has("s", at: end)
        else { return false }
        add(.ordinal(number.value), at..<end)
        if has("s", at: at), isBoundary(at + 1) { at += 1 }
        return true
    }

    /// `15min`, `3h`, `1h30m`, `2days`: digits and unit without a space.
    private mutating func readAmounts() -> Bool {
        var amounts: [Amount] = []
        var index = at
        while let number = digits(index), amounts.count < 4 {
            let stop = end(from: number.end, while: \.isWordLetter)
            guard let unit = Lexicon.unitSuffix(text(number.end..<stop)) else { break }
            amounts.append(Amount(count: number.value, unit: unit))
            index = stop
        }
        guard !amounts.isEmpty, isBoundary(index) else { return false }
        add(.amount(amounts), at..<index)
        return true
    }

    /// Phone numbers, prices, percentages, product names (`3x`, `5G`), thousands: never part of a schedule.
    private mutating func readOpaqueNumber() -> Bool {
        let stop = end(from: at, while: \.isDigit)
        // "1:1" is a one-to-one meeting, not a time.
        if text(at..<min(at + 3, letters.count)) == "1:1", isBoundary(at + 3) {
            add(.opaque, at..<at + 3)
            return true
        }
        // "tuesdays 9ish"
        if text(stop..<min(stop + 3, letters.count)) == "ish", isBoundary(stop + 3), let hour = digits(at) {
            add(.number(hour.value), at..<stop)
            at = stop + 3
            return true
        }
        if let end = endOfSpacedPhoneNumber {
            add(.opaque, at..<end)
            return true
        }
        let isThousands = has(",", at: stop) && digits(stop + 1)?.count == 3
        let isPhone = has("-", at: stop) && stop - at >= 3 && byte(stop + 1).isDigit && !startsHourRange
        guard
            byte(stop).isWordLetter || has("%", at: stop) || stop - at > 4 || has("$#", at: at - 1) || isThousands
                || isPhone
        else { return false }
        var end = end(from: at) { $0.isWordPart || "%,-".utf8.contains($0) }
        while end > at + 1, has("-,", at: end - 1) { end -= 1 }
        add(.opaque, at..<end)
        return true
    }

    /// `020 0315`, `555 123 0945`: groups of digits after a verb of calling, or the first of which is an area code.
    private var endOfSpacedPhoneNumber: Int? {
        guard let first = digits(at), first.count == 3 else { return nil }
        let followsVerb = tokens.suffix(3).contains {
            ["call", "ring", "phone", "dial", "text", "fax"].contains($0.text)
        }
        let followsNoun = tokens.last.map { ["room", "flat", "desk", "office", "gate"].contains($0.text) } ?? false
        guard has("0", at: at) || followsVerb && !followsNoun else { return nil }
        var end = first.end
        while has(" ", at: end), let group = digits(end + 1), (3...4).contains(group.count), isBoundary(group.end),
            !has(":", at: group.end)
        {
            end = group.end
        }
        return end > first.end ? end : nil
    }

    /// `0900-1700`
    private var startsHourRange: Bool {
        guard let from = digits(at), let to = digits(from.end + 1), from.count == 4, to.count == 4, isBoundary(to.end)
        else { return false }
        // The numbers must be multiples of five, so that the years "2024-2025" are not read as times.
        return [from.value, to.value].allSatisfy { $0 <= 2400 && $0 % 100 < 60 && $0 % 5 == 0 } && from.value < to.value
    }

    private mutating func readPlainNumber() {
        let whole = digits(at)
        let start = whole?.end ?? at
        if has(".", at: start), let fraction = digits(start + 1), fraction.count <= 3 {
            // A second dot makes it a version number.
            if has(".", at: fraction.end), byte(fraction.end + 1).isDigit {
                return add(.opaque, at..<end(from: at) { $0.isDigit || $0 == UInt8(ascii: ".") })
            }
            let scale = [1, 100, 10, 1][fraction.count]
            return add(.decimal(thousandths: (whole?.value ?? 0) * 1000 + fraction.value * scale), at..<fraction.end)
        }
        guard let whole else { return add(.opaque, at..<max(end(from: at, while: \.isDigit), at + 1)) }
        add(.number(whole.value), at..<whole.end)
    }
}
