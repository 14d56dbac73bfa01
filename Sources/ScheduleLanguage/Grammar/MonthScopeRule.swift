/// Rules for the months that a day of the month applies to, and for the start, middle and end of a month.
extension Reader {
    /// "of every month", "of the quarter", "of March and June", "in each month".
    func monthScope(_ start: Int) -> (scope: MonthDays.Scope, next: Int)? {
        var index = isMark(start, ",") ? start + 1 : start
        if word(index) == "monthly" { return (.everyMonth, index + 1) }
        let hasPreposition = isWord(index, "of in for during on")
        if hasPreposition { index += 1 }
        if isWord(index, "every each per all any") { return everyScope(index + 1) }
        let named = skipping(index, "the")
        if isWord(named, "next following this current"), let unit = unit(named + 1),
            unit == .month || unit > .month && isWord(start, "of next") && !mentions("every each monthly")
        {
            return (.ahead(unit, isWord(named, "next following") ? 1 : 0), named + 2)
        }
        // Not "the end of 2026 budget", "of Q1 and Q3" or "of Q1 next year".
        if word(start) == "of", let (months, next) = isYear(index) ? (1...12, start) : quarterMonths(named),
            endsPhrase(year(next)?.next ?? next), listSeparator(next).flatMap(quarterMonths) == nil,
            !mentions("year yearly annually")
        {
            return (.span(months), next)
        }
        if isWord(index, "this next"), let month = month(index + 1) { return (.months([month]), index + 2) }
        guard hasPreposition else { return nil }
        // "for a year" says how long.
        let isDuration = word(start) == "for" || word(index - 1) == "for"
        let article = periodStart(skipping(index, "the a"))
        if !isDuration, let scope = scope(article, month: .theMonth) { return (scope, article + 1) }
        guard let months = monthList(index), !isDayNumber(months.next) else { return nil }
        return (.months(months.months), months.next)
    }

    private func scope(_ index: Int, month: MonthDays.Scope) -> MonthDays.Scope? {
        unit(index).flatMap { [.month: month, .quarter: .quarter, .year: .span(1...12)][$0] }
    }

    /// Converts days of one specific month to single days: "the last day of next month", "the 2nd Friday of May 2027".
    /// With `isOnce`, "… of May" counts too.
    func certainDays(_ found: MonthDaysFound, isOnce: Bool) -> (days: [DayReference], next: Int)? {
        let (days, year) = (found.days.days, year(found.next))
        let references: [DayReference]
        switch found.days.scope {
        case .ahead(let unit, let ahead): return (days.map { .inPeriod($0, unit, ahead: ahead) }, found.next)
        case .months(let months) where isOnce || year != nil || isWord(found.next - 2, "this next"):
            references = months.sorted().flatMap { month in
                days.map { .inNamedMonth($0, month: month, year: year?.value) }
            }
        case .span(let months) where !found.days.isEvery && (year != nil || months.count < 12):
            references = days.map { .inNamedMonth($0, month: $0.month(in: months), year: year?.value) }
        default: return nil
        }
        return (references, year?.next ?? found.next)
    }

    /// Skips the adjective in "calendar month" or "fiscal quarter". A fiscal year is not accepted, because its start is
    /// unknown.
    private func periodStart(_ index: Int) -> Int {
        unit(index + 1) == .year ? skipping(index, "calendar") : skipping(index, "calendar fiscal financial business")
    }

    /// Parses the words after "of every".
    private func everyScope(_ index: Int) -> (scope: MonthDays.Scope, next: Int)? {
        let single = periodStart(skipping(index, "single"))
        if let scope = scope(single, month: .everyMonth) { return (scope, single + 1) }
        if let months = monthList(single), !isDayNumber(months.next) { return (.months(months.months), months.next) }
        let step = isWord(index, "other alternate") ? 2 : ordinal(index) ?? number(index) ?? 0
        return step > 1 && unit(index + 1) == .month ? (.everyMonths(step), index + 2) : nil
    }

    private func isDayNumber(_ index: Int) -> Bool {
        number(index).map { (1...31).contains($0) } ?? false && endsPhrase(index + 1) && meridiem(index + 1) == nil
    }

    /// Parses "end of the month", "month end", "start of each quarter", "middle of the month" and "mid-month", but not
    /// "mid-March".
    func middleOrEdge(_ index: Int, isMonthly: Bool) throws(Refusal) -> MonthDaysFound? {
        if word(index) == "midmonth" { return (MonthDays(days: [.day(15)], scope: .everyMonth), index + 1) }
        if isWord(index + 1, "end start"), isWord(index, "month quarter year"),
            let scope = scope(index, month: .theMonth)
        {
            let isEnd = word(index + 1) == "end"
            return (
                MonthDays(days: [isEnd ? .fromEnd(0) : .day(1)], scope: scope, isMonthEnd: isEnd, isNamed: true),
                index + 2
            )
        }
        guard isWord(index, "end start begin beginning middle close") else { return nil }
        let next = word(index + 1) == "of" ? index + 1 : index
        // "every month at the end"
        let isAlone = isMonthly && word(index - 1) == "the" && endsPhrase(index + 1)
        guard let (scope, end) = monthScope(next) ?? (isAlone ? (.unspecified, index + 1) : nil) else { return nil }
        if isWord(index, "end close") { return (MonthDays(days: [.fromEnd(0)], scope: scope, isMonthEnd: true), end) }
        let isMiddle = word(index) == "middle"
        switch scope {
        case .quarter where isMiddle, .span where isMiddle, .ahead(.quarter..., _) where isMiddle: throw .vague
        default: return (MonthDays(days: [.day(isMiddle ? 15 : 1)], scope: scope), end)
        }
    }

    // MARK: Months by name

    /// A list or range of months: "June and July", "January, April, July and October", "June through August".
    func monthList(_ start: Int) -> (months: Set<Int>, next: Int)? {
        guard let first = month(start) else { return nil }
        var months: Set<Int> = [first]
        var last = first
        var next = afterName(start)
        // The length is capped because a long list of months is parsed again from each of them.
        while next < count, next < start + 36 {
            if let separated = rangeSeparator(next, itemAt: next - 1), let to = month(separated), !hasDay(separated) {
                months.formUnion((1...12).wrapping(from: last, to: to))
                (last, next) = (to, afterName(separated))
                continue
            }
            guard let separated = listSeparator(next) ?? (month(next) == nil ? nil : next) else { break }
            let place = skipping(separated, "in of")
            guard let found = month(place), !hasDay(place) else { break }
            months.insert(found)
            (last, next) = (found, afterName(place))
        }
        return (months, next)
    }

    /// Whether a day of the month follows: "July 4th".
    private func hasDay(_ index: Int) -> Bool {
        ordinal(index + 1) != nil && word(index + 1) != "second" || isDayNumber(index + 1)
    }

    /// Months that stand by themselves: "in June", "every March", "only in January", "June through August".
    func monthNames(_ start: Int) -> (names: MonthNames, next: Int)? {
        var index = skipping(start, "only")
        let isOnly = index > start
        let isIntroduced = isWord(index, "in during of for throughout within")
        if isIntroduced { index += 1 }
        let isEvery = isWord(index, "every each all")
        if isEvery { index += 1 }
        index = skipping(skipping(index, "the"), "months month")
        if isIntroduced, isWord(index - 1, "month months"), number(index) != nil {
            let found = numbers(index)
            guard found.values.allSatisfy({ (1...12).contains($0) }) else { return nil }
            return (MonthNames(months: Set(found.values), isRecurring: true), found.next)
        }
        if isWord(index, "of") { index += 1 }
        if isIntroduced || isEvery, let quarter = quarterMonths(index) {
            return (MonthNames(months: Set(quarter.months), isRecurring: isEvery), quarter.next)
        }
        guard let found = monthList(index) else { return nil }
        // Months are also first names, and "may" and "march" are verbs, so a bare month needs more context.
        let isPlain = !isIntroduced && !isEvery && !isOnly
        let isBehindVerb = isWord(start - 1, Verbs.reminder) || isWord(start - 1, Verbs.send)
        if isPlain, isBehindVerb || found.months.count == 1 || !endsPhrase(found.next) { return nil }
        let isRecurring = isEvery || isOnly || found.months.count > 1
        return (MonthNames(months: found.months, isRecurring: isRecurring, isEvery: isEvery), found.next)
    }

    /// "Q1", "the second quarter".
    private func quarterMonths(_ index: Int) -> (months: ClosedRange<Int>, next: Int)? {
        let named = ["q1": 1, "q2": 2, "q3": 3, "q4": 4][word(index)]
        guard let quarter = named ?? (unit(index + 1) == .quarter ? ordinal(index) : nil), (1...4).contains(quarter)
        else { return nil }
        return (quarter * 3 - 2...quarter * 3, named == nil ? index + 2 : index + 1)
    }
}
