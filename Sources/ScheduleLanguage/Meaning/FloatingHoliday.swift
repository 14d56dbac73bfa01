internal import CivilTime

/// Holidays that fall on another date each year.
enum FloatingHoliday: Hashable, Sendable {
    /// The given number of days after Easter Sunday.
    case easter(Int)
    /// The given number of days after the nth `weekday` of a month. An `nth` of -1 means the last.
    case behind(Int, nth: Int, weekday: Int, month: Int)

    func date(year: Int) -> CivilDate? {
        switch self {
        case .easter(let days): Self.fullMoonSunday(year)?.adding(days: days)
        case .behind(let days, let rank, let weekday, let month):
            MonthDay.nth(rank, weekdays: [weekday]).date(month: month, year: year)?.adding(days: days)
        }
    }

    /// Computes Easter Sunday with the usual integer algorithm for the Gregorian calendar.
    private static func fullMoonSunday(_ year: Int) -> CivilDate? {
        let golden = year % 19
        let century = year / 100
        let correction = (century - century / 4 - (8 * century + 13) / 25 + 19 * golden + 15) % 30
        let moon = correction - correction / 28 * (1 - correction / 28 * (29 / (correction + 1)) * ((21 - golden) / 11))
        let weekday = (year + year / 4 + moon + 2 - century + century / 4) % 7
        let offset = moon - weekday
        let month = 3 + (offset + 40) / 44
        return CivilDate(year: year, month: month, day: offset + 28 - 31 * (month / 4))
    }
}

extension CalendarDay {
    /// Returns the date in `year`, or nil if it does not exist, like 29 February in a common year.
    func date(year: Int) -> CivilDate? {
        holiday?.date(year: year) ?? CivilDate(year: year, month: month, day: day)
    }

    /// The date as it appears in error messages.
    var written: String { year.map { "\($0)-\(month)-\(day)" } ?? "day \(day) of month \(month)" }
}
