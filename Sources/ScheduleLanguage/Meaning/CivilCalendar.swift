internal import CivilTime

/// Arithmetic on days that prompts need: ends of months, nth weekdays, business days.
enum CivilCalendar {
    /// The date of a day of a month, or nil when that month has no such day.
    static func date(of day: MonthDay, month: Int, year: Int) -> CivilDate? {
        let last = CivilDate.daysInMonth(month, year: year)
        guard let first = CivilDate(year: year, month: month, day: 1) else { return nil }
        func days(on weekdays: Set<Int>) -> [CivilDate] {
            (0..<last).map(first.adding(days:)).filter { weekdays.contains($0.weekday) }
        }
        switch day {
        case .day(let number): return CivilDate(year: year, month: month, day: number)
        case .fromEnd(let distance): return CivilDate(year: year, month: month, day: last - distance)
        case .nth(let rank, let weekdays):
            return rank > 0 ? days(on: weekdays).dropFirst(rank - 1).first : days(on: weekdays).dropLast(-rank - 1).last
        case .nearestWeekday(let number):
            return days(on: Reader.weekdayNumbers).min { abs($0.day - number) < abs($1.day - number) }
        }
    }
}
