/// Time windows within a day: "between 9 and 5", "from 9am to 5pm", "during business hours", "after 6pm".
///
/// Documented: schedule-language 5, point 7.
extension Reader {
    typealias WindowFound = (window: Window, next: Int)

    func window(_ start: Int) throws(Refusal) -> WindowFound? {
        if let found = businessHours(start) { return found }
        if word(start) == "overnight", start + 1 >= count || connects(start + 1) {
            throw .clarify(
                "window_not_said", "From when to when is 'overnight'? Say for example 'between 10pm and 6am'.")
        }
        if let found = singleHour(start) { return found }
        let index = skipping(start, "only in")
        if isWord(index, "between from during within") {
            let isBetween = word(index) == "between"
            let place = after(index + 1, "the hours") ?? (isBetween ? index + 1 : skipping(index + 1, "the hours"))
            var found = try clockRange(skipping(place, "of"), separators: "and to until through", isIntroduced: true)
            found?.window.isBetween = isBetween
            return found
        }
        // "at 8pm-9pm" is also a window.
        if word(index) == "at", let found = try clockRange(index + 1, separators: "", isIntroduced: true) {
            return found
        }
        return try clockRange(index, separators: "to until through", isIntroduced: false)
    }

    /// "in the 9am hour"
    private func singleHour(_ start: Int) -> WindowFound? {
        guard isWord(start, "in during"), word(start + 1) == "the", word(start + 3) == "hour",
            case .clock(let clock)? = kind(start + 2), clock.minute == 0, clock.reading == .exact, clock.hour < 24
        else { return nil }
        return (.hour(clock.hour), start + 4)
    }

    private func businessHours(_ start: Int) -> WindowFound? {
        let during = skipping(
            skipping(skipping(skipping(start, "only"), "during within in throughout"), "the"),
            "normal regular standard our my local")
        guard isWord(during, "business working office work"), isWord(during + 1, "hours hour") else { return nil }
        return (Window(from: WrittenClock(hour: 9), to: WrittenClock(hour: 17), isBusinessHours: true), during + 2)
    }

    /// Parses a range of two times. Without "from" or "between", one of them must look like a time.
    private func clockRange(_ start: Int, separators: StaticString, isIntroduced: Bool) throws(Refusal) -> WindowFound?
    {
        // "from 16 to 27 March"
        if number(start) != nil || isClockToken(start), number(start + 2) != nil,
            month(skipping(start + 3, "of")) != nil
        {
            return nil
        }
        guard let from = try rangeClock(start, isIntroduced: isIntroduced) else { return nil }
        let isDash = isMark(from.next, "-")
        guard isDash || isWord(from.next, separators),
            let to = try rangeClock(
                skipping(from.next + 1, "at"),
                isIntroduced: isIntroduced || isDash || from.clock.reading != .face || followsDays(start))
        else { return nil }
        if !isIntroduced, from.clock.reading == .face, to.clock.reading == .face, !followsDays(start) { return nil }
        var last = to.clock
        // "past every hour from 8 through 18" includes the whole of the last hour.
        if word(from.next) == "through", isWord(start - 2, "hour hours"), last.minute == 0 { last.minute = 59 }
        return (Window(from: from.clock, to: last, includesEnd: word(from.next) == "through"), to.next)
    }

    /// "Mon-Fri 9-5": bare hours count directly after days or in front of them.
    private func followsDays(_ start: Int) -> Bool {
        let before = isMark(start - 1, ",") ? start - 2 : start - 1
        let behind = isMark(start + 3, ",") ? start + 4 : start + 3
        // "on 18 March, 12 till 1"
        return weekday(before) != nil || month(before) != nil && before == start - 2 || unit(before) != nil
            || frequency(before) != nil
            || isWord(before, "weekdays weekday weekends daily days day")
            || dayNames(behind) != nil || isWord(behind, "every each daily hourly on")
    }

    private func rangeClock(_ index: Int, isIntroduced: Bool) throws(Refusal) -> ClockFound? {
        guard let value = number(index) else { return try clock(index, allowsBareHour: isIntroduced) }
        let digits = tokens[index].text.utf8
        let isDashed = isMark(index + 1, "-")
        if isDashed || isMark(index - 1, "-"), digits.count == 4, value <= 2400, value % 100 < 60 {
            return (WrittenClock(hour: value / 100 % 24, minute: value % 100), index + 1)
        }
        let isSpelled = isSpelled(index)
        let isHour =
            if isIntroduced {
                // After "between" or "from" the number is an hour ("between 9 and 5"), so "10 to 12" is not 11:50.
                (digits.count <= 2 || isSpelled) && (isDashed || isWord(index + 1, "to until through and"))
            } else if isDashed {
                number(index + 2) != nil || isClockToken(index + 2)
            } else {
                // "ten to eight every morning" is a time.
                value <= 12 && !(isSpelled && isWord(index + 3, "every each"))
                    && isWord(index + 1, "to through until") && number(index + 2) != nil && followsDays(index)
            }
        guard isHour, value <= 24 else { return try clock(index, allowsBareHour: isIntroduced) }
        let isExact = isIntroduced && (value > 12 || value == 0)
        return (WrittenClock(hour: value, reading: isExact ? .exact : .face), index + 1)
    }

    /// Parses a window with one open end: "after 6pm", "before noon". `bound` parses "until 5pm" and "from 9am".
    func openWindow(_ start: Int) throws(Refusal) -> WindowFound? {
        let index = skipping(start, "only")
        guard isWord(index, "after past before"), let found = try clock(index + 1, allowsBareHour: true) else {
            return nil
        }
        let clock = found.clock
        return (word(index) == "before" ? Window(from: nil, to: clock) : Window(from: clock, to: nil), found.next)
    }
}
