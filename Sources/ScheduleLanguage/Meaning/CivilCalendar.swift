internal import CivilTime

/// Arithmetic on days that prompts need: ends of months, nth weekdays, business days.
enum CivilCalendar {
    /// The date of a day of a month, or nil when that month has no such day.
    static func date(of day: MonthDay, month: Int, year: Int) -> CivilDate? {
        let last = CivilDate.daysInMonth(month, year: year)
        guard let first = CivilDate(year: year, month: month, day: 1) else { return nil }
        func days(on weekdays: Set<Int>) -> [Int] {
            (1...last).filter { [start = first.weekday] in weekdays.contains((start + $0 - 1) % 7) }
        }
        let number: Int? =
            switch day {
            case .day(let number): number
            case .fromEnd(let distance): last - distance
            case .nth(let rank, let weekdays) where rank > 0: days(on: weekdays).dropFirst(rank - 1).first
            case .nth(let rank, let weekdays): days(on: weekdays).dropLast(-rank - 1).last
            case .nearestWeekday(let number):
                days(on: Reader.weekdayNumbers).min { abs($0 - number) < abs($1 - number) }
            }
        return number.flatMap { CivilDate(year: year, month: month, day: $0) }
    }
}
