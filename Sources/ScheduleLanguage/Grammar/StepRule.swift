/// Intervals: "every 5 minutes", "every other day", "hourly", "each month", "every half hour", "twice a day".
///
/// Documented: schedule-language 5, point 3.
extension Reader {
    /// Parses an interval or a part of the day after "every" or a similar word. Weekdays, days of the month and dates
    /// after "every" have their own rules.
    func step(_ start: Int) throws(Refusal) -> KindsFound? {
        if let found = try frequencyWord(start) { return found }
        if let found = try perUnit(start) { return found }
        if let found = try intervals(start) { return found }
        if let found = try daysPerWeek(start) { return found }
        var index = start
        if let next = after(index, "every leap year") {
            let isLeapDay = (0..<count).contains { (try? dateItem($0))?.days == [CalendarDay(month: 2, day: 29)] }
            guard isLeapDay else { throw .inexact("every leap year") }
            return ([.step(Amount(count: 1, unit: .year))], next)
        }
        if let next = after(index, "on a|on an"), let amount = frequency(next), word(next + 1) == "basis" {
            return ([.step(amount)], next + 2)
        }
        if isWord(index, "alternate alternating"), dayNames(index + 1) != nil { _ = try repeated(index) }
        let isOnce = word(start) == "once"
        // "once in a day", "after every 10 minutes"
        if isOnce { index = skipping(index + 1, "in") }
        if word(index) == "after", amount(index + 2) != nil { index += 1 }
        let isAlternate = !isOnce && isWord(index, "alternate alternating") && unit(index + 1) != nil
        guard isAlternate || isWord(index, "every each per") || isOnce && isWord(index, "a an") else { return nil }
        if !isAlternate { index += 1 }
        if let next = after(index, "and every|and each") { index = next }
        index = skipping(index, "single full whole calendar")
        if isNamedOtherwise(index) { return nil }
        if let found = try repeated(index) { return found }
        // "every morning and evening"
        let parts = list(index) { start in
            let index = skipping(start, "every each")
            return partOfDay(index).map { (Fragment.Kind.dayPart($0), index + 1) }
        }
        if let parts { return ([.step(.day)] + parts.values, parts.next) }
        // "every 8pm", "every noon"
        let isClock =
            isClockToken(index) || clockWord(index) != nil || number(index) != nil && meridiem(index + 1) != nil
        if isClock, let found = try times(index) {
            return ([.step(.day), .times(found.clocks)], found.next)
        }
        // "every payday (the 25th)"
        let place = skipping(index + 2, "the")
        if isWord(index, "payday birthday"), isMark(index + 1, ",("), let day = ordinal(place) {
            return ([.monthDays(MonthDays(days: [try monthDay(day)], scope: .everyMonth))], place + 1)
        }
        guard let found = amount(index) ?? singleUnit(index).map({ ([$0], index + 1) }) else { return nil }
        // "every day of the week"
        if found.amounts == [.day], let next = after(found.next, "of the week|of week|of the month|of the year") {
            return ([.step(found.amounts[0])], next)
        }
        // "every 60 minutes (1 hour)"
        let step = try total(found.amounts)
        let restated = isMark(found.next, "(") ? amount(found.next + 1) : nil
        if let restated, restated.amounts.map(\.seconds) == [step.seconds] { return ([.step(step)], restated.next) }
        return ([.step(step)], found.next)
    }

    func comesEvery(_ unit: TimeUnit) -> Bool {
        (0..<count).contains { isWord($0, "every each") && self.unit($0 + 1) == unit }
    }

    var repeatsWithinDay: Bool {
        mentions("hourly")
            || (0..<count).contains { isWord($0, "every each") && (unit($0 + 1) ?? unit($0 + 2) ?? .day) < .day }
    }

    /// "every second Friday", "every month end": other rules read these.
    private func isNamedOtherwise(_ index: Int) -> Bool {
        if word(index) == "second",
            dayNames(index + 1) != nil
                || listSeparator(index + 1) != nil && ordinal(skipping(index + 2, "the")) != nil
        {
            return true
        }
        if word(index) == "day", dayGroup(index) != nil { return true }
        return isWord(index, "month quarter year") && isWord(index + 1, "end start")
    }

    /// Adds up an interval of several parts: "every 1 hour and 30 minutes".
    func total(_ amounts: [Amount]) throws(Refusal) -> Amount {
        if amounts.count == 1 {
            guard amounts[0].count > 0 else { throw .emptyInterval }
            // "every 7 days on a Wednesday"
            return amounts[0] == Amount(count: 7, unit: .day) ? Amount(count: 1, unit: .week) : amounts[0]
        }
        guard amounts.allSatisfy({ $0.unit < .day && $0.count < 100_000 }) else {
            throw .inexact(amounts.map { "\($0.count) \($0.unit.word)" }.joined(separator: " and "))
        }
        let seconds = amounts.reduce(0) { $0 + $1.seconds }
        return seconds % 60 == 0 ? Amount(count: seconds / 60, unit: .minute) : Amount(count: seconds, unit: .second)
    }

    /// "other day", "2nd month", "third hour", "alternate week" after "every".
    private func repeated(_ index: Int) throws(Refusal) -> KindsFound? {
        let place = index + 1
        let isUnit = word(index) == "second" && unit(place) == nil && weekday(place) == nil
        let rank = isWord(index, "other alternate alternating") ? 2 : isUnit ? nil : ordinal(index)
        guard let count = rank else { return nil }
        if let group = dayGroup(place) ?? dayNames(place), word(index) == "other" || word(index).hasPrefix("altern") {
            throw .clarify(
                "every_other_week",
                "No cron expression says 'every other \(quote(place..<group.next))'; say every week, or give the dates."
            )
        }
        guard let unit = unit(place) else { return nil }
        // "every 5th day of the month" is a day of the month.
        if unit == .day, word(index) != "other", monthScope(place + 1) != nil { return nil }
        guard count > 0 else { throw .emptyInterval }
        return ([.step(Amount(count: count, unit: unit))], place + 1)
    }

    /// "daily", "hourly", "nightly"; also "once daily".
    private func frequencyWord(_ start: Int) throws(Refusal) -> KindsFound? {
        // "keep 14 daily and 8 weekly snapshots"
        if number(start - 1) != nil, mentions("keep retain store", in: 0..<start) { return nil }
        let index = word(start) == "once" ? start + 1 : start
        let text = word(index)
        switch text {
        case "nightly": return ([.step(.day), .dayPart(.night)], index + 1)
        case "semimonthly" where (index + 1..<count).contains(where: { ordinal($0) != nil }):
            return ([.perUnit(count: 2, unit: .month)], index + 1)
        case "semimonthly": return ([.monthDays(MonthDays(days: [.day(1), .day(15)], scope: .everyMonth))], index + 1)
        case "bimonthly":
            throw .clarify("ambiguous_interval", "'Bimonthly' can be twice a month or every two months; say which.")
        case "semiweekly":
            throw .clarify("days_not_said", "Which two days of the week? Name them.")
        default: break
        }
        guard let amount = Lexicon.frequency(text) else { return nil }
        return ([.step(amount)], text != "everyday" && isMark(index + 1, ":") ? index + 2 : index + 1)
    }

    /// "at 10 minute intervals", "5 minutes apart", "at an interval of 20 minutes"
    private func intervals(_ start: Int) throws(Refusal) -> KindsFound? {
        let index = skipping(skipping(start, "at in on with"), "a an")
        if let next = after(index, "interval of|intervals of"), let found = amount(next) {
            return ([.step(try total(found.amounts))], found.next)
        }
        guard !isWord(index - 1, "every each"), let found = amount(index), found.amounts.count == 1,
            isWord(found.next, "intervals interval") || index == start && word(found.next) == "apart"
        else { return nil }
        return ([.step(try total(found.amounts))], found.next + 1)
    }

    // MARK: Runs per period

    /// "all days", "seven days a week", "five days a week"
    private func daysPerWeek(_ start: Int) throws(Refusal) -> KindsFound? {
        if let next = after(start, "any day"), try except(next) != nil { return ([.step(.day)], next) }
        if let next = after(skipping(start, "on"), "all days|all seven days|all the days") {
            return ([.step(.day)], next)
        }
        guard let value = number(start), isWord(start + 1, "days day nights mornings"),
            let next = after(start + 2, "a week|per week|each week|every week")
        else { return nil }
        guard value == 7, word(start + 1).hasPrefix("day") else {
            throw .clarify("days_not_said", "On which \(value) days of the week?")
        }
        return ([.step(.day)], next)
    }

    /// `4x`
    func multiplier(_ index: Int) -> Int? {
        guard case .opaque? = kind(index), tokens[index].text.hasSuffix("x") else { return nil }
        return Int(tokens[index].text.dropLast())
    }

    /// "twice a day", "3 times per week", "four times an hour", "twice daily".
    private func perUnit(_ start: Int) throws(Refusal) -> KindsFound? {
        let said = word(start) == "twice" ? 2 : word(start) == "thrice" ? 3 : multiplier(start)
        guard let count = said ?? (isWord(start + 1, "times time x") ? number(start) : nil) else { return nil }
        let index = said == nil ? start + 2 : start + 1
        if isWord(index, "a an per each every in") || isMark(index, "/") {
            let place = skipping(skipping(index + 1, "a an every each"), "single")
            if let unit = unit(place) { return ([.perUnit(count: count, unit: unit)], place + 1) }
            if dayGroup(place) != nil || dayNames(place) != nil { return ([.perUnit(count: count, unit: .day)], index) }
            // "3 times every 5 minutes" may mean three runs in all or three in each interval.
            if word(index) == "every", amount(place) != nil { throw .unread(self, start..<index) }
            return nil
        }
        guard let amount = frequency(index), amount.count == 1 else { return nil }
        return ([.perUnit(count: count, unit: amount.unit)], index + 1)
    }
}
