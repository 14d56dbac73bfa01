/// Where a schedule begins and ends: "starting next Monday", "until March 5", "for 4 weeks", "5 times".
///
/// Documented: schedule-language 5, point 9.
extension Reader {
    func bound(_ start: Int) throws(Refusal) -> KindsFound? {
        if let found = try dateRange(start) { return found }
        if let found = wholePeriod(start) { return found }
        if let found = try startBound(start) { return found }
        if let found = try endBound(start) { return found }
        if let found = try repetitions(start) { return found }
        return try duration(start)
    }

    // MARK: Points

    /// Parses a day, a time or both as the start or end of a schedule.
    func boundPoint(_ start: Int, isEnd: Bool) throws(Refusal) -> (point: BoundPoint, next: Int)? {
        var index = skipping(start, "on at")
        var point = BoundPoint()
        var clock: WrittenClock?
        let isExpected = index > start || isEnd || isWord(index + 1, "tomorrow tonight")
        // "until 9 April": the number is a day, not an hour.
        let isDate = number(index) != nil && month(skipping(index + 1, "of")) != nil || isBoundYear(index)
        if !isDate, let found = try self.clock(index, allowsBareHour: isExpected) {
            clock = found.clock
            index = skipping(found.next, "on")
        }
        var part: DayPart?
        if let found = partOfToday(index) {
            // "starting at 8 tonight", "starting tonight at 8", and below "from 7 tomorrow morning"
            (point.day, part, index) = (.today, found.part, found.next)
            if clock == nil {
                guard let found = try self.clock(skipping(index, "at"), allowsBareHour: true) else { return nil }
                (clock, index) = (found.clock, found.next)
            }
        } else if let day = try boundDay(index) {
            point.day = day.day
            index = day.next
            // "every day until Friday evening" includes Friday.
            let isLate = isEnd && isWord(index, "evening night") && !repeatsWithinDay
            if clock != nil || isLate, let found = partOfDay(index) { (part, index) = (found, index + 1) }
            if clock == nil, isWord(index, "at") || isClockToken(index) || clockWord(index) != nil,
                let found = try self.clock(skipping(index, "at"), allowsBareHour: true)
            {
                clock = isEnd ? found.clock : nil
                if isEnd { index = found.next }
            }
        }
        guard point.day != nil || clock != nil else { return nil }
        if let part, let written = clock { clock = try ClockReading.applying(part, to: written) }
        (point.clock, point.part) = (clock, part)
        return (point, index)
    }

    /// "until 2027" names a year. In "every hour until 2030", 2059 or a number that ends in 0 or 5 names a time.
    private func isBoundYear(_ index: Int) -> Bool {
        let isDaily = isWord(index - 1, "until through") && !repeatsWithinDay && !mentions("hour")
        return isYear(index) && (isDaily || number(index).map { $0 % 5 != 0 && $0 != 2059 } == true)
    }

    func isClockToken(_ index: Int) -> Bool { tokens.indices.contains(index) && tokens[index].isClock }

    /// Parses the day of a start or an end. Here a bare weekday, month or year also counts as a day.
    func boundDay(_ start: Int) throws(Refusal) -> MomentFound? {
        if let found = try knownDay(start, isBound: true) { return found }
        let index = skipping(start, "the")
        if word(index) == "next", let unit = unit(index + 1), unit >= .week {
            return (.startOf(unit, ahead: 1), index + 2)
        }
        if let month = month(index) {
            let year = self.year(index + 1)
            return (.inNamedMonth(.day(1), month: month, year: year?.value), year?.next ?? index + 1)
        }
        return year(index).map { (.inNamedMonth(.day(1), month: 1, year: $0.value), $0.next) }
    }

    // MARK: Start

    private func startBound(_ start: Int) throws(Refusal) -> KindsFound? {
        let index = skipping(start, "and but")
        var next: Int
        if isWord(index, "starting beginning commencing effective starts begins start begin commence") {
            next = skipping(skipping(index + 1, "from on at in as with"), "of")
            let isAmount = word(index + 1) == "in" && amount(index + 2) != nil
            if isWord(index + 1, "at on") || isAmount { next = index + 1 }
            // "at the beginning of April" alone is a day.
            if word(index + 1) == "of", !(0..<count).contains(where: saysRecurring) { return nil }
            // "the match starts tomorrow" is not the start of a schedule.
            if isWord(index, "starts begins"), isVerbOfThing(index) { return nil }
        } else if word(index) == "after", dayBehind(index + 1) {
            next = index + 1
        } else if let found = after(index, "as of|as from|from") {
            next = found
        } else if isMark(index - 1, ","), word(index) == "next" || ordinal(index) == 1 {
            // "every three months, next on 1 April", "Saturdays at 8:30, first one 28 March"
            next = skipping(number(index + 1) == 1 ? index + 2 : skipping(index + 1, "time"), "in")
            guard next > index + 1 || word(next) == "on", try boundDay(skipping(next, "on")) != nil else { return nil }
        } else {
            return nil
        }
        // "starting at minute 5", "starting at 5 past"
        if let found = minutesOfHour(next, isListed: true), found.minutes.count == 1 {
            return ([.minutes(found.minutes)], found.next)
        }
        guard var found = try boundPoint(next, isEnd: false) else { return nil }
        found.point.isInclusive = word(index) != "after"
        return ([.start(found.point)], after(found.next, "onwards|onward|on out") ?? found.next)
    }

    private func saysRecurring(_ index: Int) -> Bool {
        isWord(index, "every each nightly twice times for") || frequency(index) != nil
            || dayNames(index)?.names.repetition ?? .single != .single
    }

    /// Whether the verb has a subject of its own: "*the trial* ends on the 23rd".
    private func isVerbOfThing(_ index: Int) -> Bool {
        index > 0 && isWord(index - 1) && !endsPhrase(index - 1) && unit(index - 1) == nil
    }

    /// Whether a date starts at `index`, as in "after March 1", rather than an event.
    private func dayBehind(_ index: Int) -> Bool {
        let place = skipping(index, "the")
        return word(place) == "tomorrow" || holiday(place) == nil && (try? dateItem(place)) != nil
    }

    // MARK: End

    private func endBound(_ start: Int) throws(Refusal) -> KindsFound? {
        // "last one on May 21"
        if word(start) == "last", number(start + 1) == 1 || word(start + 1) == "time", word(start + 2) == "on",
            let day = try boundDay(start + 3)
        {
            return ([.end(BoundPoint(day: day.day))], day.next)
        }
        let index = skipping(skipping(skipping(start, "but"), "only"), "and up right all")
        let isBeforeDay = word(index) == "before" ? try boundDay(index + 1) != nil : false
        guard
            isWord(index, "until through ending ends stopping stop end finishing")
                || (word(index) == "to"
                    && (word(start) == "up" && !isWord(index + 2, "at")
                        || isBehindClock(index) && self.dayBehind(index + 1)))
                || isBeforeDay
        else { return nil }
        if isWord(index, "end stop"), !isWord(index + 1, "on at after") { return nil }
        if isWord(index, "ends"), isVerbOfThing(index) { return nil }
        let place = skipping(skipping(skipping(index + 1, "on after"), "and"), "including")
        // "until March" does not say whether March is included.
        let named = skipping(place, "the")
        let isMonth =
            month(named) != nil && ordinal(named + 1) == nil && (number(named + 1) == nil || year(named + 1) != nil)
        if isMonth && word(index) != "through" || isBoundYear(named) && word(index) == "until" {
            throw .clarify(
                "ambiguous_end",
                "Does it run in that month or year, or end before it? Say 'through', or give the last day.")
        }
        var point = try boundPoint(place, isEnd: true)
        // "until the exam on the 27th", "until we move out on 30 April"
        if point == nil, word(index) == "until" {
            for on in (place + 1..<place + 7).prefix(while: { isWord($0) }) where word(on) == "on" {
                if let day = try boundDay(on + 1) { point = (BoundPoint(day: day.day), day.next) }
            }
        }
        guard var found = point else { return nil }
        found.point.isInclusive = word(index) != "before"
        if case .inNamedMonth(.day(1), let month, let year)? = found.point.day,
            self.month(found.next - 1) != nil || year != nil, word(index) == "through"
        {
            found.point.day = .inNamedMonth(.fromEnd(0), month: isYear(place) ? 12 : month, year: year)
        }
        return ([.end(found.point)], found.next)
    }

    /// Whether `index` directly follows a time, as "to" does in "at 9am to Feb 1".
    func isBehindClock(_ index: Int) -> Bool {
        isClockToken(index - 1) || meridiem(index - 1) != nil || clockWord(index - 1) != nil
    }

    // MARK: Durations and counts

    /// "for 4 weeks", "for the next 10 days", "over the next month"
    private func duration(_ start: Int) throws(Refusal) -> KindsFound? {
        guard isWord(start, "for over during within"), !isWord(start - 1, "alarm timer") else { return nil }
        let amountStart = skippingLimit(start + 1)
        let index = skipping(amountStart, "a the about")
        let isNext = isWord(index, "next coming following")
        if !isWord(start, "for during"), !isNext { return nil }
        let place = isNext ? index + 1 : skipping(amountStart, "the")
        if let rest = after(place, "rest of|remainder of") {
            let next = skipping(rest, "the this")
            // The rest of a week ends on Sunday; "the end of the week" is Friday.
            let last: DayReference? =
                unit(next).map { $0 == .week ? .inWeek(weekday: 0, ahead: 0) : .endOf($0, ahead: 0) }
                ?? month(next).map { .inNamedMonth(.fromEnd(0), month: $0, year: nil) }
            if let last { return ([.end(BoundPoint(day: last))], next + 1) }
        }
        if isNext, let amount = singleUnit(place) { return ([.lasting(amount)], place + 1) }
        // "for the next five nights"
        if let nights = number(place), isWord(place + 1, "nights mornings evenings afternoons") {
            return ([.lasting(Amount(count: nights, unit: .day))], place + 2)
        }
        guard let found = amount(place), found.amounts.count == 1 || found.amounts.allSatisfy({ $0.unit < .day }) else {
            return nil
        }
        // "check for 30-day overdue invoices"
        if isMark(found.next - 2, "-"), !endsPhrase(found.next) { return nil }
        // "a call for three days from now" is on that day.
        if after(found.next, "from now|from today") != nil { return nil }
        return ([.lasting(found.amounts.count == 1 ? found.amounts[0] : try total(found.amounts))], found.next)
    }

    /// "for up to 7 times", "for a total of 3 weeks"
    private func skippingLimit(_ index: Int) -> Int {
        after(index, "up to|at most|a total of|only|exactly|maximum|max") ?? index
    }

    /// "5 times", "up to 7x", "10 occurrences", "the next 3 Mondays"
    private func repetitions(_ start: Int) throws(Refusal) -> KindsFound? {
        if word(start) == "once", isWord(start + 1, "on at only") || start + 1 == count {
            return ([.runs(1)], start + 1)
        }
        let introduced = skippingLimit(skipping(start, "for on over"))
        let article = skipping(introduced, "the")
        let index = skipping(article, "next coming following")
        // "three Tuesdays in a row"
        if let count = number(index), let days = dayNames(index + 1), let next = after(days.next, "in a row") {
            return ([.runs(count), .days(DayNames(days: days.names.days, repetition: .always))], next)
        }
        if index > article, let count = number(index), let found = dayNames(index + 1),
            introduced > start || found.names.repetition == .always || found.names.isGroup
        {
            // "the next two weekends", "the next three Mondays and Fridays"
            var days = found.names
            days.repetition = .always
            let each = days.days == Self.weekdayNumbers ? 1 : days.days.count
            return ([.runs(count * each), .days(days)], found.next)
        }
        var count = multiplier(index)
        var next = index + 1
        if count == nil, isWord(next, "times x occurrences repetitions runs iterations") {
            (count, next) = (number(index), next + 1)
        }
        guard let count, !isWord(next, "a an per each every daily weekly monthly") else { return nil }
        if introduced == start, isWord(start - 1, "day daily everyday") {
            if word(next) == "at" { return ([.perUnit(count: count, unit: .day)], next) }
            throw .clarify(
                "times_not_said",
                "\(count) times each day, or on \(count) days? Name the times, or say 'for \(count) days'.")
        }
        return ([.runs(count)], skipping(skipping(next, "in"), "total only"))
    }
}
