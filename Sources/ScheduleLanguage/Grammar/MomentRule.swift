internal import WireJSON

/// Days and times relative to now.
///
/// Documented: schedule-language 5, point 8.
extension Reader {
    typealias MomentFound = (day: DayReference, next: Int)

    /// "tomorrow and Friday", "today and tomorrow", "next Monday and Tuesday".
    func momentList(_ start: Int) throws(Refusal) -> (days: [DayReference], next: Int)? {
        guard let first = try moment(start) else { return nil }
        var days = [first.day]
        var next = first.next
        // An "on" after a bare comma does not continue the list: "no standup next Monday, on Friday".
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

    /// Parses a single relative day. With `allowsBareWeekday`, "Friday" alone counts, as it does after "until".
    func moment(_ start: Int, allowsBareWeekday: Bool = false) throws(Refusal) -> MomentFound? {
        let index = skipping(start, "on by")
        if let found = namedDay(index) { return later(than: found) ?? found }
        if let found = try countedDays(index) { return found }
        if let found = weekdayMoment(index, allowsBare: allowsBareWeekday) { return found }
        return try edge(skipping(skipping(index, "at by"), "the")).or(try countedAmount(index))
    }

    /// Parses one day in any form: "tomorrow", "Friday", "March 5", "the 15th". "The 15th of the month" counts only as
    /// the start or end of a schedule (`isBound`).
    func knownDay(_ start: Int, isBound: Bool = false) throws(Refusal) -> MomentFound? {
        // "the day before, on Friday" restates the day. A chain of relative days is parsed again from each link, so its
        // length is capped.
        if !isBound,
            isWord(start, "on by")
                || (start..<max(start, count)).count(where: { isWord($0, "before prior after from on") }) > 6
        {
            return nil
        }
        if word(start) == "now" { return (.today, start + 1) }
        if let found = try moment(start, allowsBareWeekday: true).or(try dateMoment(start)) { return found }
        let index = skipping(start, "the")
        guard let found = try monthDays(start).or(try isWord(index - 1, "the on") ? bareMonthDay(index) : nil),
            found.days.days.count == 1, !found.days.isEvery
        else { return nil }
        if let certain = certainDays(found, isOnce: true) { return (certain.days[0], certain.next) }
        let isOnce = found.days.scope == .unspecified || isBound && found.days.scope == .theMonth
        return isOnce ? (.inMonth(found.days.days[0]), found.next) : nil
    }

    /// "today", "the next day", "this weekend", "the next business day"
    private func namedDay(_ start: Int) -> MomentFound? {
        let index = skipping(start, "later first")
        let article = skipping(skipping(index, "at"), "the")
        if let next = after(article, "day after tomorrow|overmorrow") { return (.daysAhead(2), next) }
        if let next = after(article, "day after next"), next == count || isWord(next, "at to") {
            return (.daysAhead(2), next)
        }
        if let next = after(article, "next day") { return word(next) == "of" ? nil : (.daysAhead(1), next) }
        if let next = after(article, "this weekend|coming weekend|this coming weekend|next weekend|weekend after next")
        {
            return (.inWeek(weekday: 6, ahead: ["next": 1, "weekend": 2][word(article)] ?? 0), next)
        }
        if let next = after(article, "next business day|next working day|next workday|next weekday") {
            return (.counted(1, Self.weekdayNumbers, from: .today), next)
        }
        if word(index) == "tomorrow" { return (.daysAhead(1), index + 1) }
        // "later today" needs a time to mean something.
        let isVague = word(start) == "later" && word(index + 1) != "at" && !isClockToken(index + 1)
        return word(index) == "today" && !isVague ? (.today, index + 1) : nil
    }

    /// "Friday week", "tomorrow week", "today + 3 days"
    private func later(than base: MomentFound) -> MomentFound? {
        let week = word(base.next) == "week" ? ([Amount(count: 1, unit: .week)], base.next + 1) : nil
        guard let (amounts, next) = isMark(base.next, "+") ? amount(base.next + 1) : week, connects(next),
            amounts.allSatisfy({ $0.unit >= .day })
        else { return nil }
        return (base.day.shifted(by: amounts), next)
    }

    /// Parses "end of the week", "start of next month" or "end of the year", unless the prompt says "every" such
    /// period.
    private func edge(_ index: Int) throws(Refusal) -> MomentFound? {
        let short = index == 0 || isWord(index - 1, "by at until") ? Lexicon.periodEnds[word(index)] : nil
        if let short, endsPhrase(index + 1), !comesEvery(short) { return (.endOf(short, ahead: 0), index + 1) }
        guard let edge = after(index, "end of|start of|beginning of") else { return nil }
        var place = skipping(edge, "the")
        let ahead = isWord(place, "next following") ? 1 : 0
        place = skipping(place, "next this following current")
        // "the end of the quarter, every quarter" repeats.
        guard let unit = unit(place), unit >= .week, !comesEvery(unit) else { return nil }
        return (word(index) == "end" ? .endOf(unit, ahead: ahead) : .startOf(unit, ahead: 1), place + 1)
    }

    // MARK: Days counted from another day

    /// Returns the position after "from now" and its like.
    private func fromNow(_ index: Int) -> Int? {
        after(
            index,
            "from now|from right now|after now|from today|from this moment|from this minute|from this second|later|hence|time|in the future"
        )
    }

    /// What a distance is counted from, and in which direction: "from now", "before Easter".
    private func origin(_ index: Int) throws(Refusal) -> (day: DayReference, sign: Int, next: Int)? {
        if CallStack.isLow { return try CallStack.extended { () throws(Refusal) in try origin(index) } }
        if let next = fromNow(index) { return (.today, 1, next) }
        guard let place = after(index, "before|prior to|after|from"), let base = try knownDay(place) else {
            return nil
        }
        return (base.day, isWord(index, "before prior") ? -1 : 1, base.next)
    }

    /// "3 Fridays from now", "in 2 business days", "the Monday before Thanksgiving", "the second day after Easter"
    private func countedDays(_ start: Int) throws(Refusal) -> MomentFound? {
        let index = skipping(start, "in after the")
        let several = number(index)
        let rank = several ?? ordinal(index) ?? (word(index) == "last" ? 1 : nil)
        let place = rank == nil ? index : index + 1
        let day =
            word(place) == "day" && several == nil
            ? (DayNames(days: Self.allDays, repetition: .single), place + 1) : nil
        guard let (names, end) = day ?? dayNames(place), names.repetition != .range, (1...1000).contains(rank ?? 1),
            day != nil || names.days.count == 1 || names.days == Self.weekdayNumbers
        else { return nil }
        // "Fridays after Easter", "4 Fridays from 3 April" and "the 4 Sundays before Christmas" are several runs.
        let isRanked =
            several == nil && names.repetition == .single && isWord(end, "before prior after")
            && !isWord(index - 1, "any some")
        let isDistance =
            fromNow(end) != nil || !isWord(index - 1, "for on the") && (names.isGroup || word(end) != "from")
        if isRanked || several != nil && isDistance, var origin = try origin(end) {
            // "the last Friday before the end of the month" may be its last day.
            if case .endOf = origin.day, word(index) == "last" { origin.day = .shifted(origin.day, .day) }
            let steps = (rank ?? 1) * origin.sign
            if day != nil { return (.shifted(origin.day, Amount(count: steps, unit: .day)), origin.next) }
            return (.counted(steps, names.days, from: origin.day), origin.next)
        }
        let isIn = names.isGroup ? isWord(start, "in after") : word(start) == "in" && word(place).hasSuffix("days")
        return isIn ? several.map { (.counted($0, names.days, from: .today), end) } : nil
    }

    /// "in two weeks", "3 days from now", "a week from Monday"
    private func countedAmount(_ index: Int) throws(Refusal) -> MomentFound? {
        let isIn = isWord(index, "in after")
        guard let (amounts, end) = amount(skipping(skipping(index, "in after"), "exactly about")),
            amounts.allSatisfy({ $0.unit >= .day && $0.count < 10_000 })
        else { return nil }
        if let origin = try origin(end) { return (origin.day.shifted(by: amounts, sign: origin.sign), origin.next) }
        if amounts.map(\.unit) == [.week] {
            let named = skipping(end + 1, "a the")
            if isIn, word(end) == "on", let day = weekday(named) {
                return (.inWeek(weekday: day.day, ahead: amounts[0].count), named + 1)
            }
            // "a week tomorrow", "a week on Friday"
            if isWord(end, isIn ? "today tomorrow" : "today tomorrow on"), let base = try knownDay(skipping(end, "on"))
            {
                return (base.day.shifted(by: amounts), base.next)
            }
        }
        return isIn && !isWord(end, "from after") && amounts[0].count > 0 ? (.today.shifted(by: amounts), end) : nil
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
    func elapsed(_ start: Int) throws(Refusal) -> KindsFound? {
        let isIn =
            isWord(start, "in after")
            || word(start) == "for" && isWord(start - 1, "alarm timer") && word(start - 2) != "the"
        // After "in", "2h15" is a duration and not a time of day.
        if word(start) == "in", case .clock(let clock)? = kind(start + 1), clock.reading != .face, !clock.hasMeridiem,
            tokens[start + 1].text.utf8.contains(UInt8(ascii: "h"))
        {
            return ([.elapsed(seconds: clock.minuteOfDay * 60)], start + 2)
        }
        let place = skipping(
            isIn ? start + 1 : start, "exactly just another the like about around roughly approximately")
        guard let found = amount(place) else { return nil }
        let later = word(found.next + 1) == "today" && word(found.next) == "from" ? nil : fromNow(found.next)
        guard isIn || later != nil else { return nil }
        if isIn, place > start + 1, word(start + 1) == "the" { return nil }
        // "after 5 minutes of silence" depends on an event.
        if word(start) == "after", isWord(found.next, "of without") { throw .eventRelative }
        guard found.amounts.contains(where: { $0.unit < .day }) else { return nil }
        guard found.amounts.allSatisfy({ $0.count < 1_000_000 }) else { throw .tooFar }
        let months = found.amounts.filter { $0.unit > .week }
        let seconds = found.amounts.filter { $0.unit <= .week }.reduce(0) { $0 + $1.seconds }
        guard seconds > 0 else { throw .emptyInterval }
        return (
            [.elapsed(seconds: seconds, from: months.isEmpty ? nil : .today.shifted(by: months))], later ?? found.next
        )
    }

    /// "this time tomorrow", "this time next week", "tomorrow at this time", where no other time is said.
    func sameTime(_ start: Int) throws(Refusal) -> KindsFound? {
        let place = after(start, "at this time|this time") ?? start
        let isNext = word(place) == "next" && unit(place + 1) ?? .day >= .week
        let day =
            isNext
            ? singleUnit(place + 1).map { DayReference.today.shifted(by: [$0]) }
            : word(place) == "tomorrow" ? .daysAhead(1) : nil
        let end = place + (isNext ? 2 : 1)
        guard let day, let next = place > start ? end : after(end, "at this time|this time"),
            !isWord(next, "with without"), partOfDay(next) == nil,
            !(0..<count).contains(where: { (try? times($0)) != nil })
        else { return nil }
        return ([.elapsed(seconds: 0, from: day)], next)
    }

    // MARK: Single weekdays

    /// "next Friday", "this Friday", "Monday next week", "the Monday after next".
    private func weekdayMoment(_ start: Int, allowsBare: Bool) -> MomentFound? {
        var index = skipping(start, "the")
        let isModified = isWord(index, "next this coming upcoming following")
        let isCounted = isWord(index, "this next") && !isWord(index + 1, "coming upcoming")
        let ahead = !isCounted ? nil : word(index) == "this" ? 0 : word(index + 1) == "next" ? 2 : 1
        if isModified { index = ahead == 2 ? index + 2 : skipping(index + 1, "coming upcoming") }
        guard let day = weekday(index), !day.isPlural else { return nil }
        let next = afterName(index)
        if let end = after(next, "after next") { return (.inWeek(weekday: day.day, ahead: 2), end) }
        if let ahead = weeksAhead(next) { return (.inWeek(weekday: day.day, ahead: ahead.weeks), ahead.next) }
        if !isModified, let found = later(than: (.coming(weekday: day.day), next)) { return found }
        if let ahead { return (.inWeek(weekday: day.day, ahead: ahead), next) }
        return isModified || allowsBare ? (.coming(weekday: day.day), next) : nil
    }

    /// "next week", "of next week", "the week after next", "this week" after a weekday.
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
