/// Days told from today, and amounts of time from now.
///
/// Documented: schedule-language 5, point 8.
extension Reader {
    typealias MomentFound = (day: DayReference, next: Int)

    /// "tomorrow and Friday", "today and tomorrow", "next Monday and Tuesday".
    func momentList(_ start: Int) throws(Refusal) -> (days: [DayReference], next: Int)? {
        guard let first = try moment(start) else { return nil }
        var days = [first.day]
        var next = first.next
        // "no standup next Monday, on Friday": a comma alone joins no second "on".
        while days.count < 12, let separated = listSeparator(next),
            !isMark(separated - 1, ",") || word(separated) != "on",
            let item = try moment(skipping(separated, "also"), allowsBareWeekday: true)
        {
            if word(separated - 1) == "or" { throw .choiceOfDays }
            if case .coming(let weekday) = item.day, case .inWeek(_, let ahead) = first.day {
                days.append(.inWeek(weekday: weekday, ahead: ahead))
            } else {
                days.append(item.day)
            }
            next = item.next
        }
        return (days, next)
    }

    /// A day told once. `allowsBareWeekday`: "Friday" alone, as in a bound.
    func moment(_ start: Int, allowsBareWeekday: Bool = false) throws(Refusal) -> MomentFound? {
        let index = skipping(start, "on by")
        if let found = try namedDay(index) { return found }
        // Of the rest only a day of the week can be a single word.
        if isWord(index), isMark(index + 1, ","), weekday(index) == nil { return nil }
        if let found = countedWeekday(index) { return found }
        if let found = try weekdayBeside(index) { return found }
        if let found = try weekdayMoment(index, allowsBare: allowsBareWeekday) { return found }
        if let found = try periodMoment(index) { return found }
        return try countedMoment(index)
    }

    /// today, tomorrow, the day after tomorrow
    private func namedDay(_ start: Int) throws(Refusal) -> MomentFound? {
        let index = skipping(start, "later first")
        let article = skipping(index, "the")
        if let next = after(article, "day after tomorrow|overmorrow") { return (.daysAhead(2), next) }
        // "the day before Christmas", "the day after March 1"
        if let next = after(article, "day before|day after"), let base = try dateMoment(next) {
            return (.shifted(base.day, Amount(count: word(next - 1) == "before" ? -1 : 1, unit: .day)), base.next)
        }
        if let next = after(article, "next day") { return word(next) == "of" ? nil : (.daysAhead(1), next) }
        if word(index) == "tomorrow" { return (.daysAhead(1), index + 1) }
        // "later today" needs a time to mean something.
        let isVague = word(start) == "later" && word(index + 1) != "at" && !isClockToken(index + 1)
        return word(index) == "today" && !isVague ? (.daysAhead(0), index + 1) : nil
    }

    // MARK: Weeks, months, years

    /// "end of the week", "end of next month", "this weekend".
    private func periodMoment(_ start: Int) throws(Refusal) -> MomentFound? {
        let index = skipping(skipping(start, "at by"), "the")
        if let found = try edge(index) { return found }
        if let next = after(index, "this weekend|coming weekend|next weekend") {
            return (.inWeek(weekday: 6, ahead: word(index) == "next" ? 1 : 0), next)
        }
        return after(index, "next business day|next working day|next workday|next weekday")
            .map { (.businessDaysAhead(1), $0) }
    }

    /// "end of the week", "start of next month", "end of the year"; ends and starts of "every" period are no moments.
    private func edge(_ index: Int) throws(Refusal) -> MomentFound? {
        guard isWord(index, "end start beginning"), word(index + 1) == "of" else { return nil }
        var place = skipping(index + 2, "the")
        let ahead = isWord(place, "next following") ? 1 : 0
        place = skipping(place, "next this following current")
        // "the end of the quarter, every quarter" repeats.
        guard let unit = unit(place), unit >= .week, !comesEvery(unit) else { return nil }
        return (word(index) == "end" ? .endOf(unit, ahead: ahead) : .startOf(unit, ahead: 1), place + 1)
    }

    func comesEvery(_ unit: TimeUnit) -> Bool {
        (0..<count).contains { isWord($0, "every each") && self.unit($0 + 1) == unit }
    }

    // MARK: Amounts

    /// "in two weeks", "3 days from now", "a week from Monday", "in 2 business days".
    private func countedMoment(_ index: Int) throws(Refusal) -> MomentFound? {
        let isIn = isWord(index, "in after") || index == 1 && isMark(0, "+")
        let place = skipping(skipping(index, "in after"), "exactly about")
        if let value = number(place), isWord(place + 1, "business working work"),
            isWord(place + 2, "day days")
        {
            if isIn { return (.businessDaysAhead(value), place + 3) }
            return after(place + 3, "from now").map { (.businessDaysAhead(value), $0) }
        }
        guard let found = amount(place), found.amounts.allSatisfy({ $0.unit >= .day && $0.count < 10_000 }) else {
            return nil
        }
        let (amount, more) = (found.amounts[0], found.amounts.dropFirst())
        let ahead = more.reduce(.ahead(amount), DayReference.shifted)
        if let next = after(found.next, "from now|from today|later|hence|time|from this moment") {
            return (ahead, next)
        }
        guard more.isEmpty else { return isIn ? (ahead, found.next) : nil }
        if amount.unit == .week, isWord(found.next, "today tomorrow") {
            return (.shifted(.daysAhead(word(found.next) == "today" ? 0 : 1), amount), found.next + 1)
        }
        let named = skipping(found.next + 1, "a the")
        if isIn, word(found.next) == "on", let day = weekday(named), amount.unit == .week {
            return (.inWeek(weekday: day.day, ahead: amount.count), named + 1)
        }
        let isBefore = word(found.next) == "before"
        if isBefore || isWord(found.next, "from after") || word(found.next) == "on" && amount.unit == .week {
            // A day that the calendar knows, as opposed to an event.
            if let base = try moment(found.next + 1, allowsBareWeekday: true).or(try dateMoment(found.next + 1)) {
                let distance = Amount(count: isBefore ? -amount.count : amount.count, unit: amount.unit)
                return (.shifted(base.day, distance), base.next)
            }
            guard isBefore else { return nil }
        }
        return isIn && amount.count > 0 ? (ahead, found.next) : nil
    }

    /// A single date, as a moment.
    func dateMoment(_ index: Int) throws(Refusal) -> MomentFound? {
        let place = skipping(skipping(index, "on by"), "the")
        guard let found = try dateItem(place), found.days.count == 1 else { return nil }
        if let ahead = yearsAhead(found.next) { return (.inYear(found.days[0], ahead: ahead.years), ahead.next) }
        return (.date(found.days[0]), found.next)
    }

    /// "next year", "of next year", "this year"
    func yearsAhead(_ start: Int) -> (years: Int, next: Int)? {
        let index = skipping(start, "of in")
        return after(index, "next year|this year").map { (word(index) == "next" ? 1 : 0, $0) }
    }

    // MARK: Hours and minutes from now

    /// "in 35 minutes", "an hour from now", "in 1 hour and 15 minutes".
    func elapsed(_ start: Int) throws(Refusal) -> (seconds: Int, next: Int)? {
        let isIn =
            isWord(start, "in after")
            || word(start) == "for" && isWord(start - 1, "alarm timer") && word(start - 2) != "the"
        // "in 2h15": no time of day behind "in".
        if word(start) == "in", case .clock(let clock)? = kind(start + 1), clock.reading != .face, !clock.hasMeridiem,
            tokens[start + 1].text.utf8.contains(UInt8(ascii: "h"))
        {
            return (clock.minuteOfDay * 60, start + 2)
        }
        let place = skipping(
            isIn ? start + 1 : start, "exactly just another the like about around roughly approximately")
        guard let found = amount(place) else { return nil }
        let later = after(found.next, "from now|after now|later|hence|time|from this moment")
        guard isIn || later != nil || start == 1 && isMark(0, "+") else { return nil }
        if isIn, place > start + 1, word(start + 1) == "the" { return nil }
        // "after 5 minutes of silence" waits for something.
        if word(start) == "after", isWord(found.next, "of without") { throw .eventRelative }
        var seconds = 0
        for amount in found.amounts {
            guard amount.unit < .day || found.amounts.count > 1 else { return nil }
            guard amount.unit <= .week else { throw .unread(self, place..<found.next) }
            guard amount.count < 1_000_000 else { throw .clarify("too_far", "That is too far in the future.") }
            seconds += amount.unit == .second ? amount.count : amount.minutes * 60
        }
        guard seconds > 0 else { throw .emptyInterval }
        return (seconds, later ?? found.next)
    }

    // MARK: Days of the week, told once

    /// "the Monday before Thanksgiving", "the first Friday after March 15"
    func weekdayBeside(_ start: Int) throws(Refusal) -> MomentFound? {
        let article = skipping(start, "the")
        let index = ordinal(article) == 1 || word(article) == "last" ? article + 1 : article
        guard let day = weekday(index), !day.isPlural, isWord(index + 1, "before after"),
            word(index + 2) != "next", let base = try dateMoment(index + 2)
        else { return nil }
        let isBefore = word(index + 1) == "before"
        return (.weekdayBeside(day.day, base.day, isBefore: isBefore), base.next)
    }

    /// "two Fridays from now", "Friday week"
    func countedWeekday(_ index: Int) -> MomentFound? {
        if let day = weekday(index), !day.isPlural, word(index + 1) == "week", endsPhrase(index + 2) {
            return (.shifted(.coming(weekday: day.day), Amount(count: 1, unit: .week)), index + 2)
        }
        guard let value = number(index), (1...52).contains(value), let day = weekday(index + 1),
            let next = after(index + 2, "from now|from today|hence")
        else { return nil }
        return (.weekdayBeside(day.day, .daysAhead(7 * (value - 1)), isBefore: false), next)
    }

    /// "next Friday", "this Friday", "Monday next week", "the Monday after next".
    func weekdayMoment(_ start: Int, allowsBare: Bool) throws(Refusal) -> MomentFound? {
        var index = skipping(start, "the")
        if let next = after(index, "week after next") {
            let place = skipping(skipping(isMark(next, ",") ? next + 1 : next, "on"), "the")
            return weekday(place).flatMap { $0.isPlural ? nil : (.inWeek(weekday: $0.day, ahead: 2), place + 1) }
        }
        let modifier = word(index)
        let isModified = ["next", "this", "coming", "upcoming", "following"].contains(modifier)
        if isModified { index = skipping(index + 1, "coming upcoming") }
        guard let day = weekday(index), !day.isPlural, !(modifier == "this" && word(index) == "second")
        else { return nil }
        let next = isMark(index + 1, ".") && word(index).utf8.count < 6 && index + 2 < count ? index + 2 : index + 1
        if let end = after(next, "after next") { return (.inWeek(weekday: day.day, ahead: 2), end) }
        if let ahead = weeksAhead(next) { return (.inWeek(weekday: day.day, ahead: ahead.weeks), ahead.next) }
        if let ahead = ["this": 0, "next": 1][modifier] { return (.inWeek(weekday: day.day, ahead: ahead), next) }
        return isModified || allowsBare ? (.coming(weekday: day.day), next) : nil
    }

    /// "next week", "of next week", "the week after next", "this week" behind a weekday.
    private func weeksAhead(_ start: Int) -> (weeks: Int, next: Int)? {
        let index = skipping(start, "of in")
        if let next = after(skipping(index, "the"), "week after next") { return (2, next) }
        if let next = after(index, "next week|the following week") { return (1, next) }
        if let next = after(index, "this week") { return (0, next) }
        // "Monday in two weeks"
        guard word(start) == "in", let found = amount(index), found.amounts.count == 1, found.amounts[0].unit == .week
        else { return nil }
        return (found.amounts[0].count, found.next)
    }
}
