internal import WireJSON

/// Both ends of a schedule at once: "from March 1 to March 31", "this week", "in 2026".
///
/// Documented: schedule-language 5, point 9.
extension Reader {
    /// "this week", "all next month", "during this quarter"
    func wholePeriod(_ start: Int) -> KindsFound? {
        let index = skipping(skipping(start, "during in for throughout within"), "all the")
        if isWord(start, "for over"), word(index - 1) == "the" { return nil }
        if let next = after(index, "week after next") { return ([.period(.week, ahead: 2)], next) }
        guard isWord(index, "this next current following coming") else { return nil }
        guard let unit = unit(index + 1), unit >= .week,
            !isWord(word(start - 1) == "the" ? start - 2 : start - 1, "of from starting until")
                || isBehindClock(start - 1)
        else { return nil }
        let ahead = isWord(index, "next following coming") ? 1 : 0
        if word(index + 2) == "after" && unit != .week || word(index + 2) == "end" { return nil }
        return ([.period(unit, ahead: ahead)], index + 2)
    }

    /// "from March 1 to March 31", "between June 1 and June 10"
    func dateRange(_ start: Int) throws(Refusal) -> KindsFound? {
        if CallStack.isLow { return try CallStack.extended { () throws(Refusal) in try dateRange(start) } }
        if let found = try plainRange(start) ?? wholeMonthOrYear(start) { return found }
        if isWord(start, "during for in over throughout"), let place = behindEvent(start + 1),
            let found = try plainRange(place).or(try datesOfMonth(place)).or(try dateRange(place))
        {
            return found
        }
        guard isWord(start, "from between") else { return nil }
        if let found = try datesOfMonth(start + 1) { return found }
        // "from Monday to Friday" are days of every week.
        guard let first = try boundDay(start + 1), first.next > start + 2 || weekday(start + 1) == nil else {
            return nil
        }
        guard let place = rangeSeparator(first.next, itemAt: start + 1), var last = try boundDay(skipping(place, "on"))
        else { return nil }
        // "from 1 December until the 23rd"
        if case .date(let from) = first.day, case .inMonth(.day(let day)) = last.day {
            let isLater = day > from.day
            last.day = .date(
                CalendarDay(
                    month: isLater ? from.month : from.month % 12 + 1, day: day,
                    year: from.year.map { isLater || from.month < 12 ? $0 : $0 + 1 }))
        }
        if month(start + 1) != nil, first.next == start + 2, month(place) != nil, last.next == place + 1 { return nil }
        return bounds(first.day, last.day, last.next)
    }

    /// Returns the position after an event whose dates follow: "the code freeze, *16 to 27 March*", "the fair, which
    /// runs *from* …", "the exam on *the 27th*".
    func behindEvent(_ start: Int) -> Int? {
        guard isWord(start, "the my our his her their your") else { return nil }
        var index = start + 1
        while index < min(start + 5, count),
            isWord(index) && !endsPhrase(index) && unit(index) == nil
                || isMark(index, "-") && !tokens[index].isSpaced
        {
            index += 1
        }
        guard index > start + 1, index < count else { return nil }
        if isMark(index, ",(") { index += 1 }
        if isWord(index, "which that"), isWord(index + 1, "runs is goes lasts") { index += 2 }
        return skipping(index, "on")
    }

    /// Parses a date range that names its month only once: "from Feb 1 to 10", "between the 1st and 10th of February".
    private func datesOfMonth(_ start: Int) throws(Refusal) -> KindsFound? {
        guard let found = try dateItem(skipping(start, "the")), let first = found.days.first,
            let last = found.days.last, found.days.count > 1, first.month == last.month, first.day < last.day,
            found.days.allSatisfy({ $0.month == first.month }), first.holiday == nil
        else { return nil }
        return bounds(.date(first), .date(last), found.next)
    }

    /// "January 20 - January 25", "5 April to 10 May", without a word before it.
    private func plainRange(_ start: Int) throws(Refusal) -> KindsFound? {
        guard month(start) ?? month(start + 1) != nil, let first = try dateItem(start), first.days.count == 1,
            let joint = rangeSeparator(first.next), month(joint) ?? month(joint + 1) != nil,
            let last = try dateItem(joint), last.days.count == 1
        else { return nil }
        return bounds(.date(first.days[0]), .date(last.days[0]), last.next)
    }

    /// "in March 2027", "throughout 2027"
    private func wholeMonthOrYear(_ start: Int) -> KindsFound? {
        let month = month(start + 1)
        guard isWord(start, "in during throughout for"), let year = year(month == nil ? start + 1 : start + 2),
            month != nil || endsPhrase(year.next)
        else { return nil }
        return bounds(
            .inNamedMonth(.day(1), month: month ?? 1, year: year.value),
            .inNamedMonth(.fromEnd(0), month: month ?? 12, year: year.value), year.next)
    }

    private func bounds(_ first: DayReference, _ last: DayReference, _ next: Int) -> KindsFound {
        ([.start(BoundPoint(day: first)), .end(BoundPoint(day: last))], next)
    }
}
