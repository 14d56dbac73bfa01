/// Days of the month: "the 1st and 15th", "day 5", "last Friday of each month", "first business day".
///
/// Documented: schedule-language 5, point 6.
extension Reader {
    typealias MonthDaysFound = (days: MonthDays, next: Int)

    func monthDays(_ start: Int) throws(Refusal) -> MonthDaysFound? {
        // "on my first day back"
        if isWord(start - 1, "my our your his her their") { return nil }
        var index = skipping(skipping(start, "only"), "on at by")
        let isOn = index > start || word(start - 1) == "of" && partOfDay(start - 2) != nil
        let isEvery = isWord(index, "every each")
        if isEvery { index += 1 }
        index = skipping(index, "the")
        let isMonthly = isWord(isMark(start - 1, ",") ? start - 2 : start - 1, "monthly month quarterly quarter")
        if var found = try middleOrEdge(index, isMonthly: isMonthly) {
            found.days.isEvery = isEvery
            return found
        }
        guard var item = try monthDayItem(index) else { return nil }
        var days = item.days
        while let separated = listSeparator(item.next),
            let next = try monthDayItem(skipping(skipping(skipping(separated, "on"), "every each"), "the"))
        {
            days += next.days
            item = (next.days, next.isHeaded && item.isHeaded, next.next)
        }
        var scope = monthScope(item.next)
        // "on the first day of term"
        if scope == nil, isWord(item.next - 1, "day days"), word(item.next) == "of" { return nil }
        // "day-of-month 1" and "the 15th or the nearest weekday" are rules for every month.
        if scope == nil, after(index, "day of month") != nil { scope = (.everyMonth, item.next) }
        if scope == nil, case .nearestWeekday? = days.first { scope = (.theMonth, item.next) }
        let isSaid = scope != nil || isEvery || isMonthly
        // Without a month, "last Monday" is in the past.
        if !isSaid, days.count == 1, days[0].rank == -1, days[0].weekday != nil { return nil }
        let isList = start == 0 && days.count > 1
        // "every 6 hours, first at 7am"
        let isSpelled = ordinal(index) != nil && isSpelled(index)
        guard
            item.isHeaded || isSaid
                || ((isOn || isList || !isSpelled && (item.next >= count || isWord(item.next, "at every in")))
                    && endsPhrase(item.next))
                // "on the 1st send invoices, on the 10th reminders"
                || word(start) == "on" && isJoint(start - 1) && isWord(item.next)
                    && (0..<start).contains(where: { ordinal($0) != nil })
                // "Fri 20th 7:30am", "on Thursday the nineteenth at ten"
                || weekday(start - 1) != nil && item.next <= start + 2
                    && (!isSpelled || word(start) == "the" && connects(item.next))
                // "rebuild the index 1st and 15th 4:20am"
                || days.count > 1 && isClockToken(item.next)
        else {
            return nil
        }
        // "every second Tuesday" may mean every other week; "every first" and "every 1st and 3rd" cannot.
        if scope == nil, item.isHeaded, isEvery, days.count == 1, (2...5).contains(days[0].rank ?? 0) {
            throw .clarify(
                "every_other_week",
                "'Every second' could be every other week or the second of each month; say 'of each month' for the latter."
            )
        }
        // "of every January" makes the day recur, as a leading "every" does.
        let isEach = mentions("every each", in: item.next..<(scope?.next ?? item.next))
        return (
            MonthDays(days: days, scope: scope?.scope ?? .unspecified, isEvery: isEvery || isEach),
            scope?.next ?? item.next
        )
    }

    /// "the 5th" where a day is expected.
    func bareMonthDay(_ index: Int) throws(Refusal) -> MonthDaysFound? {
        guard let day = ordinal(index), endsPhrase(index + 1) else { return nil }
        return (MonthDays(days: [try monthDay(day)], scope: .unspecified), index + 1)
    }

    // MARK: Items

    private func monthDayItem(_ index: Int) throws(Refusal) -> (days: [MonthDay], isHeaded: Bool, next: Int)? {
        if let found = try numberedDays(index) { return (found.days, true, found.next) }
        if let found = try dayRange(index) { return (found.days, false, found.next) }
        if let found = try firstDays(index) { return (found.days, true, found.next) }
        if let found = try nearestWeekday(index) { return ([.nearestWeekday(found.day)], true, found.next) }
        if let found = beforeEnd(index) { return (found.days, true, found.next) }
        guard let ranks = try ranks(index) else { return nil }
        var next = ranks.next
        if isMark(next, "-") { next += 1 }
        if let head = try headed(ranks.ranks, next) { return (head.days, true, head.next) }
        // "the last of every month", "on the last"
        let isDay = after(index - 2, "on the") != nil && endsPhrase(next) || monthScope(next) != nil
        guard isDay || ranks.ranks.count > 1 || ranks.ranks[0] > 0 else { return nil }
        // "the first week", "the first weekend"
        guard unit(next) == nil, dayGroup(next) == nil else { return nil }
        return (try ranks.ranks.map { rank throws(Refusal) in try monthDay(rank) }, false, ranks.next)
    }

    /// Returns the nth day of the month. A negative value counts from the end.
    func monthDay(_ value: Int) throws(Refusal) -> MonthDay {
        if value < 0 { return .fromEnd(-value - 1) }
        guard (1...31).contains(value) else { throw .clarify("impossible_date", "No month has a day \(value).") }
        return .day(value)
    }

    /// "day 5", "days 1 and 15", "day 1 through 7", "day-of-month 1"
    private func numberedDays(_ index: Int) throws(Refusal) -> (days: [MonthDay], next: Int)? {
        guard isWord(index, "day days date dates") else { return nil }
        let first = after(index + 1, "number|of month") ?? index + 1
        guard number(first) != nil else { return nil }
        let found = numbers(first)
        return (try found.values.map { value throws(Refusal) in try monthDay(value) }, found.next)
    }

    /// "first 5 days", "last three days", "first two Mondays"
    private func firstDays(_ index: Int) throws(Refusal) -> (days: [MonthDay], next: Int)? {
        let isFirst = ordinal(index) == 1
        guard isFirst || word(index) == "last", let value = number(index + 1),
            let next = after(index + 2, "days") ?? dayNames(index + 2)?.next,
            isFirst && weekday(index + 2) != nil || monthScope(next) != nil
        else { return nil }
        guard (1...(isFirst ? 31 : 28)).contains(value) else {
            throw .clarify("impossible_date", "No month has \(value) days at that end.")
        }
        return try headed((1...value).map { isFirst ? $0 : -$0 }, index + 2)
    }

    /// "3 days before the end of the month", "two days before month end"
    private func beforeEnd(_ index: Int) -> (days: [MonthDay], next: Int)? {
        let isSingle = word(index) == "day" && word(index + 1) == "before"
        guard let value = number(index) ?? (word(index) == "a" || isSingle ? 1 : nil), (1...27).contains(value) else {
            return nil
        }
        let place = isSingle ? index : index + 1
        guard isWord(place, "day days"), word(place + 1) == "before" else { return nil }
        let article = skipping(place + 2, "the")
        if let next = after(article, "end of"),
            isWord(skipping(next, "the every each"), "month quarter year") || month(next) != nil
        {
            return ([.fromEnd(value)], article + 1)
        }
        if after(article, "last day") != nil { return ([.fromEnd(value)], article + 2) }
        return nil
    }

    /// Parses ordinals: "1st", "first and third", "1st to 5th", "second to last". Those counted from the end are
    /// negative.
    private func ranks(_ start: Int) throws(Refusal) -> (ranks: [Int], next: Int)? {
        guard let (rank, end) = rank(start) else { return nil }
        var (ranks, next) = ([rank], end)
        if rank > 0, let separated = rangeSeparator(next), let to = ordinal(skipping(separated, "the")) {
            guard to > rank, to <= 31 else { throw .impossibleRange }
            ranks += (rank + 1)...to
            next = skipping(separated, "the") + 1
        }
        while ranks.count < 40, let separated = listSeparator(next) {
            let place = skipping(skipping(separated, "the"), "on")
            // An ordinal before a month's name belongs to a date.
            guard let found = self.rank(skipping(place, "the")), found.rank <= 0 || month(found.next) == nil else {
                break
            }
            ranks.append(found.rank)
            next = found.next
        }
        return (ranks, next)
    }

    private func rank(_ index: Int) -> (rank: Int, next: Int)? {
        if isWord(index, "penultimate") { return (-2, index + 1) }
        if isWord(index, "last final") {
            // "the last but one"
            guard word(index + 1) == "but", let left = number(index + 2) else { return (-1, index + 1) }
            return (-left - 1, index + 3)
        }
        if word(index) == "next", let next = after(index + 1, "to last") { return (-2, next) }
        // "on Monday the 23rd, first thing"
        if isWord(index + 1, "thing time") { return nil }
        guard let value = ordinal(index) ?? plainDay(index) else { return nil }
        var next = index + 1
        if isMark(next, "-") { next += 1 }
        if isWord(next, value > 1 ? "to from" : "from") {
            let place = skipping(isMark(next + 1, "-") ? next + 2 : next + 1, "the")
            if word(place) == "last" { return (-value, place + 1) }
        }
        if word(next) == "last" { return (-value, next + 1) }
        return (value, index + 1)
    }

    /// A plain number where it can only be a day: "the 20 of each month", "monthly on 5 and 20", "the 1 and 15th".
    private func plainDay(_ index: Int) -> Int? {
        guard let value = number(index) else { return nil }
        if let next = listSeparator(index + 1), ordinal(next) != nil, word(next) != "second" { return value }
        let (end, start) = (
            numbers(index).next, (0..<index).last { number($0) == nil && listSeparator($0) == nil } ?? 0
        )
        let isBehindMonth =
            after(start - 1, "month on|monthly on") != nil && month(end) == nil && meridiem(end) == nil
            && unit(end) == nil
        return isBehindMonth || word(end) == "of" && unit(skipping(end + 1, "each every the")) == .month ? value : nil
    }

    /// Parses the noun after the ordinals ("Monday", "business day", "day") and returns the days that they select.
    private func headed(_ ranks: [Int], _ index: Int) throws(Refusal) -> (days: [MonthDay], next: Int)? {
        if let weekdays = dayNames(index), !weekdays.names.isGroup {
            guard ranks.allSatisfy({ (1...5).contains(abs($0)) }) else {
                throw .clarify("impossible_date", "No month has that many of one weekday.")
            }
            let days = weekdays.names.days.sorted()
            return (ranks.flatMap { rank in days.map { .nth(rank, weekdays: [$0]) } }, weekdays.next)
        }
        if let group = dayGroup(index), group.names.days == Self.weekdayNumbers, !ranks.contains(0) {
            return (ranks.map { .nth($0, weekdays: Self.weekdayNumbers) }, group.next)
        }
        let head = skipping(index, "calendar")
        guard word(head) == "day" || word(head) == "days" && (ranks.count > 1 || number(index - 1) == 1) else {
            return nil
        }
        return (try ranks.map { rank throws(Refusal) in try monthDay(rank) }, head + 1)
    }

    /// "weekday nearest the 15th", "nearest weekday to the 1st", "the 15th or the nearest weekday"
    private func nearestWeekday(_ index: Int) throws(Refusal) -> (day: Int, next: Int)? {
        let names: StaticString = "nearest weekday|nearest workday|closest weekday|closest workday"
        var found: (day: Int, next: Int)?
        if let named = after(index, names)
            ?? after(index, "weekday nearest|workday nearest|weekday closest|workday closest")
        {
            let place = skipping(skipping(skipping(named, "to"), "the"), "day")
            found = (ordinal(place) ?? number(place)).map { ($0, place + 1) }
        } else if let day = ordinal(index) {
            let joint = isMark(index + 1, ",") ? index + 2 : index + 1
            found = word(joint) == "or" ? after(skipping(joint + 1, "the"), names).map { (day, $0) } : nil
        }
        if let found { _ = try monthDay(found.day) }
        return found
    }

    /// "between day 1 and 7", "from the 1st to the 7th", "between the 10th and the 15th"
    private func dayRange(_ index: Int) throws(Refusal) -> (days: [MonthDay], next: Int)? {
        guard isWord(index, "between from") else { return nil }
        let first = skipping(skipping(index + 1, "the"), "day days")
        let isDay = isWord(first - 1, "day days")
        guard let from = ordinal(first) ?? (isDay ? number(first) : nil) else { return nil }
        guard let joint = rangeSeparator(first + 1, itemAt: index + 1) else { return nil }
        let last = skipping(skipping(joint, "the"), "day")
        if word(last) == "last", (1...31).contains(from), endsPhrase(last + 1) || word(last + 1) == "day" {
            return ((from...31).map(MonthDay.day), skipping(last + 1, "day"))
        }
        guard let to = ordinal(last) ?? (isDay ? number(last) : nil), month(skipping(last + 1, "of")) == nil else {
            return nil
        }
        guard from < to, to <= 31, from >= 1 else { throw .impossibleRange }
        return ((from...to).map(MonthDay.day), last + 1)
    }
}
