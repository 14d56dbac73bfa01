internal import CivilTime

/// Days of a year: "April 9th", "the 9th of April 2026", "2026-02-20", "3/15/2026", lists of them, holidays.
extension Reader {
    typealias DateItem = (days: [CalendarDay], next: Int)
    typealias DatesFound = (days: [CalendarDay], isYearly: Bool, next: Int)

    func dates(_ start: Int) throws(Refusal) -> DatesFound? {
        var index = skipping(skipping(start, "only"), "on by for of")
        // "at 18 Feb"
        if word(index) == "at", month(skipping(index + 2, "of")) != nil { index += 1 }
        let isEvery = isWord(index, "every each")
        index = skipping(skipping(index, "every each"), "the")
        guard var found = try dateItem(index) else { return nil }
        var days = found.days
        if isEvery, let span = try yearlySpan(found.days, found.next) {
            return (span.days, true, span.next)
        }
        while days.count < 60, let separated = listSeparator(found.next) {
            let place = skipping(skipping(skipping(separated, "on"), "every each"), "the")
            guard let item = try dateItem(place) else { break }
            if word(separated - 1) == "or" { throw .choiceOfDays }
            days += item.days
            found = item
        }
        return (days, isEvery, found.next)
    }

    /// "every June 1 through June 10", "every Dec 20 to Jan 5"
    private func yearlySpan(_ first: [CalendarDay], _ next: Int) throws(Refusal) -> DateItem? {
        guard first.count == 1, first[0].holiday == nil, let joint = rangeSeparator(next),
            let last = try dateItem(skipping(joint, "the")), last.days.count == 1, last.days[0].holiday == nil
        else { return nil }
        var days = first
        while days.count <= 366, let day = days.last, (day.month, day.day) != (last.days[0].month, last.days[0].day) {
            // 2024 is a leap year, so 29 February is included.
            let isLast = day.day == CivilDate.daysInMonth(day.month, year: 2024)
            days.append(
                CalendarDay(month: isLast ? day.month % 12 + 1 : day.month, day: isLast ? 1 : day.day + 1))
        }
        return (days, last.next)
    }

    func dateItem(_ index: Int) throws(Refusal) -> DateItem? {
        switch kind(index) {
        case .date(let year, let month, let day)?:
            return ([try checked(CalendarDay(month: month, day: day, year: year))], index + 1)
        case .slashed(let first, let second, let year)? where amount(index) == nil:
            return try slashedDate(first, second, year).map { ([$0], index + 1) }
        case .word? where ordinal(index) == nil:
            let index = skipping(index, "next this")
            if let holiday = holiday(index) {
                let year = year(holiday.next)
                var day = holiday.day
                day.year = year?.value
                return ([day], year?.next ?? holiday.next)
            }
            return try monthFirst(index)
        case .word?, .ordinal?, .number?: return try dayFirst(index)
        default: return nil
        }
    }

    /// "April 9th", "March 1, 10 and 20", "Oct 12, 2026", "March 1-5".
    private func monthFirst(_ index: Int) throws(Refusal) -> DateItem? {
        guard let month = month(index) else { return nil }
        guard var (numbers, next) = daysOfMonth(isMark(index + 1, "./") ? index + 2 : index + 1) else { return nil }
        // "March 5, 10 and 11 am" lists times after the date.
        while let separated = listSeparator(next), meridiem(self.numbers(separated).next) == nil {
            let place = skipping(separated, "the")
            guard let day = dayOfMonth(place), !isWord(place + 1, "of"), self.month(place + 1) == nil else { break }
            // "starting June 1, 12 times"
            if word(place + 1) == "times" { break }
            numbers.append(day)
            next = place + 1
        }
        return try dated(numbers, [month], next)
    }

    /// "the 9th of April", "9 April 2026", "1st and 15th of March", "1st of January, April and July".
    private func dayFirst(_ index: Int) throws(Refusal) -> DateItem? {
        // "the 11th of the 4th"
        if let day = ordinal(index), let place = after(index + 1, "of the"), let month = ordinal(place),
            endsPhrase(place + 1), unit(place + 1) == nil
        {
            return try dated([day], [month], place + 1)
        }
        guard index < lastMonth, let found = list(index, daysOfMonth) else { return nil }
        let numbers = found.values.flatMap(\.self)
        let behindOf = after(found.next, ordinal(index) == nil ? "of|day of" : "of|day of|day")
        let next = behindOf ?? found.next
        guard let month = month(next) else { return nil }
        // "at 5 May 3rd": the number before the month is a time there.
        if behindOf == nil, dayOfMonth(next + 1) != nil, number(index) != nil, endsPhrase(next + 2) { return nil }
        // "every 1st Jan, Apr, Jul, Oct"
        let isListed = listSeparator(next + 1).map { self.month($0) != nil } ?? false
        if behindOf != nil || isListed, let months = monthList(next) {
            return try dated(numbers, months.months.sorted(), months.next)
        }
        let isAbbreviated = isMark(next + 1, ".") && next + 2 < count && !tokens[next + 2].isCapitalised
        return try dated(numbers, [month], isAbbreviated ? next + 2 : next + 1)
    }

    /// "9th", "the 1st to the 5th"
    private func daysOfMonth(_ start: Int) -> ([Int], Int)? {
        let index = skipping(start, "the")
        guard let first = dayOfMonth(index) else { return nil }
        guard let joint = rangeSeparator(index + 1), let last = dayOfMonth(skipping(joint, "the")), last > first,
            last <= 31
        else { return ([first], index + 1) }
        return (Array(first...last), skipping(joint, "the") + 1)
    }

    /// A day number that is not the start of a time.
    private func dayOfMonth(_ index: Int) -> Int? {
        if let value = ordinal(index) { return value }
        guard let value = number(index), tokens[index].text.utf8.count <= 2 || isSpelled(index),
            !isWord(index + 1, "am pm o'clock past minutes hours")
        else { return nil }
        return value
    }

    private func dated(_ numbers: [Int], _ months: [Int], _ next: Int) throws(Refusal) -> DateItem {
        let year = self.year(next)
        let days = months.flatMap { month in numbers.map { CalendarDay(month: month, day: $0, year: year?.value) } }
        return (try days.map(checked), year?.next ?? next)
    }

    /// A year after a date, perhaps after a comma.
    func year(_ index: Int) -> (value: Int, next: Int)? {
        let place = isMark(index, ",") ? index + 1 : index
        let value = skipping(place, "of in")
        guard let year = number(value), tokens[value].text.utf8.count == 4, (1900...2199).contains(year) else {
            return nil
        }
        if isWord(value + 1, "hours hrs") { return nil }
        return (year, value + 1)
    }

    private func checked(_ day: CalendarDay) throws(Refusal) -> CalendarDay {
        // 2024 is a leap year: without a year the 29th of February exists.
        guard day.date(year: day.year ?? 2024) != nil else { throw .impossibleDate(day.written) }
        return day
    }

    /// Parses a date such as `3/15` in whichever order is valid. If both are, and no other date shows the order, it
    /// asks for clarification.
    private func slashedDate(_ first: Int, _ second: Int, _ year: Int?) throws(Refusal) -> CalendarDay? {
        if first == 24, second == 7 { return nil }
        if year == nil, first == 1, second <= 4, second > 1 { return nil }
        // An unambiguous date elsewhere in the prompt shows the order: "30/09 …, 1/09".
        let isDayFirst = tokens.contains { if case .slashed(13..., 1...12, _) = $0.kind { true } else { false } }
        if first <= 12, second > 12 { return try checked(CalendarDay(month: first, day: second, year: year)) }
        if first > 12 || first == second || isDayFirst {
            return try checked(CalendarDay(month: second, day: first, year: year))
        }
        throw .clarify(
            "ambiguous_date",
            "\(first)/\(second) can be a day of month \(first) or of month \(second); write the month's name.")
    }
}
