internal import CivilTime

/// Arithmetic on days that prompts need: ends of months, nth weekdays, business days.
enum CivilCalendar {
    /// The date of a day of a month, or nil when that month has no such day.
    static func date(of day: MonthDay, month: Int, year: Int) -> CivilDate? {
        let last = CivilDate.daysInMonth(month, year: year)
        guard let first = CivilDate(year: year, month: month, day: 1) else { return nil }
        switch day {
        case .day(let number): return number <= last ? first.adding(days: number - 1) : nil
        case .fromEnd(let distance): return distance < last ? first.adding(days: last - 1 - distance) : nil
        case .nthWeekday(let rank, let weekday):
            return nth(rank, of: Array(stride(from: (weekday - first.weekday + 7) % 7, to: last, by: 7))).map(
                first.adding(days:))
        case .businessDay(let rank):
            return nth(rank, of: (0..<last).filter { (1...5).contains((first.weekday + $0) % 7) }).map(
                first.adding(days:))
        case .nearestWeekday(let number): return nearestWeekday(min(number, last), first: first, last: last)
        }
    }

    /// 1 is the first of the days, -1 the last.
    private static func nth(_ rank: Int, of days: [Int]) -> Int? {
        let index = rank > 0 ? rank - 1 : days.count + rank
        return days.indices.contains(index) ? days[index] : nil
    }

    private static func nearestWeekday(_ number: Int, first: CivilDate, last: Int) -> CivilDate {
        let date = first.adding(days: number - 1)
        switch date.weekday {
        case 6: return number == 1 ? date.adding(days: 2) : date.adding(days: -1)
        case 0: return number == last ? date.adding(days: -2) : date.adding(days: 1)
        default: return date
        }
    }
}
