internal import CivilTime

/// Where a day of the month lies in the calendar.
extension MonthDay {
    var number: Int? { if case .day(let number) = self { number } else { nil } }

    var weekday: Int? { if case .nth(_, let weekdays) = self, weekdays.count == 1 { weekdays.first } else { nil } }

    /// The day's position among the matching days of the month. 1 is the first and -1 the last.
    var rank: Int? {
        switch self {
        case .fromEnd(let distance): -distance - 1
        case .nth(let rank, _): rank
        case .day, .nearestWeekday: nil
        }
    }

    var isFromEnd: Bool { rank ?? 0 < 0 }

    /// The month in which this day of a quarter or year lies.
    func month(in months: ClosedRange<Int>) -> Int { isFromEnd ? months.upperBound : months.lowerBound }

    /// Its date, or nil when that month has no such day.
    func date(month: Int, year: Int) -> CivilDate? {
        guard let first = CivilDate(year: year, month: month, day: 1) else { return nil }
        let (start, last) = (first.weekday, CivilDate.daysInMonth(month, year: year))
        func days(on weekdays: Set<Int>) -> [Int] { (1...last).filter { weekdays.contains((start + $0 - 1) % 7) } }
        let day: Int? =
            switch self {
            case .day(let day): day
            case .fromEnd(let distance): last - distance
            case .nth(let rank, let weekdays) where rank > 0: days(on: weekdays).dropFirst(rank - 1).first
            case .nth(let rank, let weekdays): days(on: weekdays).dropLast(-rank - 1).last
            case .nearestWeekday(let day): days(on: Reader.weekdayNumbers).min { abs($0 - day) < abs($1 - day) }
            }
        return day.flatMap { CivilDate(year: year, month: month, day: $0) }
    }
}
