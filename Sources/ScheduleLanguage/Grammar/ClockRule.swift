/// Single times of day in every common form.
///
/// Documented: schedule-language 5, point 4.
extension Reader {
    typealias ClockFound = (clock: WrittenClock, next: Int)

    /// Parses a time of day. A bare number counts only with `allowsBareHour`, which callers set after "at", in a list
    /// and in a time window.
    func clock(_ start: Int, allowsBareHour: Bool) throws(Refusal) -> ClockFound? {
        let index = skipping(start, "exactly precisely promptly sharp")
        guard var found = try clockCore(index, allowsBareHour: allowsBareHour) else { return nil }
        found.next = after(found.next, "o'clock|sharp|on the dot") ?? found.next
        if let isAfternoon = meridiem(found.next), found.clock.reading != .exact || !found.clock.hasMeridiem {
            found = (ClockReading.applying(isAfternoon: isAfternoon, to: found.clock), found.next + 1)
        }
        if isWord(found.next, "hours hrs h"), found.clock.reading == .exact || allowsBareHour,
            !found.clock.hasMeridiem,
            !isWord(found.next + 1, "from before after")
        {
            found.next += 1
        }
        if isWord(found.next, "sharp o'clock") { found.next += 1 }
        let checked = try ClockReading.checked(found.clock, written: quote(start..<found.next))
        guard let part = dayPartSuffix(found.next) else { return (checked, found.next) }
        return (try ClockReading.applying(part.part, to: checked), part.next)
    }

    /// "wake me at 6", "alarm 6.40"; not "remind me to buy a smoke alarm"
    var isAlarm: Bool {
        (mentions("wake woken") || mentions("alarm") && !(mentions("remind") && mentions("to about")))
            && !mentions("nap")
    }

    /// Returns true for "pm", false for "am" and nil for any other token.
    func meridiem(_ index: Int) -> Bool? { isWord(index, "am pm") ? word(index) == "pm" : nil }

    /// Parses a part of the day that follows a time: "in the morning", "at night".
    func dayPartSuffix(_ index: Int) -> (part: DayPart, next: Int)? {
        if let next = after(index, "at night") { return (.night, next) }
        return after(index, "in the|of the|at the|in").flatMap { next in
            partOfDay(next).map { ($0, next + 1) }
        }
    }

    private func clockCore(_ index: Int, allowsBareHour: Bool) throws(Refusal) -> ClockFound? {
        guard index < count else { return nil }
        if let found = try relativeToHour(index, allowsBareHour: allowsBareHour) { return found }
        switch tokens[index].kind {
        case .clock(let clock): return (clock, index + 1)
        case .word: return clockWord(index).map { ($0, index + 1) }
        // `5.30`, where a time is expected
        case .decimal(let value) where allowsBareHour || meridiem(index + 1) != nil:
            let (hour, minute) = (value / 1000, value % 1000 / 10)
            guard tokens[index].text.dropLast(2).last == ".", tokens[index].text.first != "." else { return nil }
            return (WrittenClock(hour: hour, minute: minute, reading: hour > 12 ? .exact : .face), index + 1)
        case .amount(let amounts) where amounts.count == 1 && amounts[0].unit == .hour:
            return hourAmount(amounts[0].count, index, allowsBareHour: allowsBareHour)
        case .number(let value): return try numberClock(value, index, allowsBareHour: allowsBareHour)
        default: return nil
        }
    }

    /// Reads `17h` and `1800h` as times, because they are unlikely durations. `9h` is a time only where one is
    /// expected.
    private func hourAmount(_ value: Int, _ index: Int, allowsBareHour: Bool) -> ClockFound? {
        let isFourDigits = tokens[index].text.utf8.prefix { $0.isDigit }.count == 4 && value < 2400 && value % 100 < 60
        let isCounted = isWord(index - 1, "every each in for after of within a the per next")
        // "on the 28th, 9h"
        let isExpected = allowsBareHour || isMark(index - 1, ",") && index + 1 == count
        guard isExpected || !isCounted && (isFourDigits || (13...23).contains(value)) else { return nil }
        if isFourDigits { return (WrittenClock(hour: value / 100, minute: value % 100), index + 1) }
        return (WrittenClock(hour: value, reading: .face), index + 1)
    }

    private func numberClock(_ value: Int, _ index: Int, allowsBareHour: Bool) throws(Refusal) -> ClockFound? {
        let digits = tokens[index].text.utf8.count
        let isSpelled = isSpelled(index)
        if value == 12, let clock = clockWord(index + 1) { return (clock, index + 2) }
        if allowsBareHour, isMark(index + 1, ":"), !tokens[index + 1].isSpaced, index + 2 < count,
            tokens[index + 2].text.utf8.first?.isDigit == true, !tokens[index + 2].isSpaced
        {
            throw .impossibleTime(quote(index..<index + 3))
        }
        if let found = spokenMinutes(value, index, allowsBareHour: allowsBareHour) { return found }
        let hasSuffix =
            meridiem(index + 1) != nil || isWord(index + 1, "o'clock sharp") || after(index + 1, "on the dot") != nil
            || (value <= 12 && dayPartSuffix(index + 1) != nil && !isDose(index))
        if !isSpelled, digits == 4 || digits == 3, value % 100 < 60 || allowsBareHour {
            guard
                isWord(index + 1, "hours hrs hour am pm")
                    // "mon-fri 0730 start the job"
                    || weekday(index - 1) != nil && digits == 4 && value < 1000
                    || allowsBareHour && (bareHourMayEnd(index + 1) || isHourOfDay(index + 1))
            else { return nil }
            let isExact = digits == 4 && meridiem(index + 1) == nil
            return (
                WrittenClock(hour: value / 100, minute: value % 100, reading: isExact ? .exact : .asWritten), index + 1
            )
        }
        guard digits <= 2 || isSpelled else { return nil }
        guard hasSuffix || (allowsBareHour && value <= 24 && bareHourMayEnd(index + 1)) else {
            return allowsBareHour && value > 24 && value < 60 && endsPhrase(index + 1)
                ? (WrittenClock(hour: value), index + 1) : nil
        }
        return (WrittenClock(hour: value, reading: .face), index + 1)
    }

    /// Whether the number is a quantity, as in "two puffs in the morning and *one* at night". In "at 7 in the morning
    /// and 9 at night" it is a time.
    private func isDose(_ index: Int) -> Bool {
        isJoint(index - 1) && partOfDay(index - 2) != nil && word(index - 3) == "the" && word(index - 5) != ""
    }

    /// "seven thirty", "eight oh five", "5 30 pm"
    private func spokenMinutes(_ hour: Int, _ index: Int, allowsBareHour: Bool) -> ClockFound? {
        guard (1...23).contains(hour) else { return nil }
        var minute: Int?
        var next = index + 1
        if isWord(next, "oh o"), let units = number(next + 1), (1...9).contains(units) {
            minute = units
            next += 2
        } else if let value = number(next), (10...59).contains(value), unit(next + 1) == nil {
            minute = value
            next += 1
        }
        guard let minute else { return nil }
        let isSpelled = isSpelled(index) && isSpelled(index + 1)
        guard
            meridiem(next) != nil || dayPartSuffix(next) != nil || (allowsBareHour && isSpelled && bareHourMayEnd(next))
        else { return nil }
        return (WrittenClock(hour: hour, minute: minute, reading: hour > 12 ? .exact : .asWritten), next)
    }

    /// "half past six", "quarter to nine", "ten to five", "20 minutes before midnight", "5 past noon".
    private func relativeToHour(_ index: Int, allowsBareHour: Bool) throws(Refusal) -> ClockFound? {
        let start = skipping(index, "a")
        if let found = halfHour(start, allowsBareHour: allowsBareHour) { return found }
        guard let part = partOfHour(start) else { return nil }
        let direction = word(part.next)
        let isPast = ["past", "after"].contains(direction)
        guard isPast || ["to", "before", "until", "of"].contains(direction) else { return nil }
        if !part.isSaid {
            // "10 to 12" may be a range, "5 of 6" a fraction and "10 after 9" a typo. Without a unit, minutes before an
            // hour must be a round number.
            if direction == "after", number(part.next + 1) != nil, meridiem(part.next + 2) == nil { return nil }
            let isSpelled = isSpelled(start)
            let isRound = part.minutes % 5 == 0 && part.minutes < 30
            let isExpected =
                allowsBareHour || isSpelled && isTimeOfDay(part.next + 2) || clockWord(part.next + 1) != nil
                || isSpelled && opensTime(start) && isWord(part.next + 2, "every each daily on")
            guard isPast || (isExpected && isRound && (direction != "of" || isSpelled)) else { return nil }
        }
        // "10 minutes before the 2pm standup"
        let hour = isClockToken(part.next + 2) ? skipping(part.next + 1, "the my our") : part.next + 1
        guard let base = plainHour(hour) else { return nil }
        let (minutes, from) = (isPast ? part.minutes : -part.minutes, base.clock.minuteOfDay)
        // "2 hours after 11pm on Friday" is on Saturday.
        let changesDay = base.clock.reading == .exact && from > 0 && !(0..<1440).contains(from + minutes)
        if changesDay, mentions("today tomorrow") || (0..<count).contains(where: namesCalendarDay) {
            throw .eventRelative
        }
        return (shifted(base.clock, by: minutes), base.next)
    }

    private func opensTime(_ index: Int) -> Bool { index == 0 || isJoint(index - 1) || isWord(index - 1, "job me") }

    /// Whether the words at `index`, such as "pm" or "in the morning", show that a time precedes them.
    private func isTimeOfDay(_ index: Int) -> Bool {
        meridiem(index) != nil || dayPartSuffix(index) ?? partOfToday(index) != nil || word(index) == "o'clock"
    }

    /// Parses the British "half six", which means 6:30.
    private func halfHour(_ index: Int, allowsBareHour: Bool) -> ClockFound? {
        guard word(index) == "half", let hour = number(index + 1), (1...12).contains(hour), bareHourMayEnd(index + 2),
            allowsBareHour || isTimeOfDay(index + 2) || weekday(index - 1) != nil
                || isWord(index + 2, "every each daily today tomorrow") || opensTime(index) && word(index + 2) == "on"
        else { return nil }
        return (WrittenClock(hour: hour, minute: 30, reading: .face), index + 2)
    }

    /// The minutes before or after an hour, and whether a word says that they are minutes.
    private func partOfHour(_ index: Int) -> (minutes: Int, isSaid: Bool, next: Int)? {
        if let next = after(index, "half an hour|half an|half hour|half") { return (30, true, next) }
        if let next = after(index, "quarter") { return (15, true, next) }
        // "two hours after noon", "90 minutes before 9am"
        if let found = amount(index), case let seconds = found.amounts.reduce(0, { $0 + $1.seconds }),
            seconds % 60 == 0, (1..<720).contains(seconds / 60)
        {
            return (seconds / 60, true, found.next)
        }
        return number(index).flatMap { (1...59).contains($0) ? ($0, false, index + 1) : nil }
    }

    /// The hour that "quarter to" and its like count from.
    private func plainHour(_ index: Int) -> ClockFound? {
        if let clock = clockWord(index) { return (clock, index + 1) }
        let hour = number(index).flatMap { (1...24).contains($0) && unit(index + 1) == nil ? $0 : nil }
        let bare = hour.map { WrittenClock(hour: $0, reading: $0 > 12 ? .exact : .face) }
        let written = if case .clock(let clock)? = kind(index) { clock } else { bare }
        guard let clock = written else { return nil }
        guard let isAfternoon = meridiem(index + 1) else { return (clock, index + 1) }
        return (ClockReading.applying(isAfternoon: isAfternoon, to: clock), index + 2)
    }

    private func shifted(_ clock: WrittenClock, by minutes: Int) -> WrittenClock {
        var result = clock
        let circle = clock.reading == .face ? 720 : 1440
        let total = ((clock.minuteOfDay + minutes) % circle + circle) % circle
        (result.hour, result.minute) = (circle == 720 && total < 60 ? 12 : total / 60, total % 60)
        return result
    }
}
