internal import CivilTime

/// Holidays that fall on another date each year.
enum FloatingHoliday: Hashable, Sendable {
    /// So many days behind Easter Sunday.
    case easter(Int)
    /// So many days behind the nth such weekday of a month; the last one is -1.
    case behind(Int, nth: Int, weekday: Int, month: Int)

    func date(year: Int) -> CivilDate? {
        switch self {
        case .easter(let days): Self.fullMoonSunday(year)?.adding(days: days)
        case .behind(let days, let rank, let weekday, let month):
            MonthDay.nth(rank, weekdays: [weekday]).date(month: month, year: year)?.adding(days: days)
        }
    }

    /// The Gregorian rule for Easter, in its usual whole-number form.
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
    /// Its date in a year, or nil when that has none: the 29th of February.
    func date(year: Int) -> CivilDate? {
        holiday?.date(year: year) ?? CivilDate(year: year, month: month, day: day)
    }

    /// For messages.
    var written: String { year.map { "\($0)-\(month)-\(day)" } ?? "day \(day) of month \(month)" }
}
