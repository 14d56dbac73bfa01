internal import CivilTime

/// A calendar date together with its day number, from which the search derives its weekday and its start.
struct CronDay {
    let daysSinceEpoch: Int
    let year: Int
    let month: Int
    let day: Int

    /// The start of the day in local time, as seconds since 1970-01-01T00:00:00.
    var clock: Int64 { Int64(daysSinceEpoch) * 86_400 }

    var weekday: Int { CivilDate.weekday(daysSinceEpoch: daysSinceEpoch) }

    var monthLength: Int { CivilDate.daysInMonth(month, year: year) }

    /// Creates the day that contains a local time, which is given as seconds since 1970-01-01T00:00:00.
    init(clock: Int64) {
        let days = Int(clock.flooredQuotient(by: 86_400))
        let date = CivilDate(daysSinceEpoch: days)
        self.init(daysSinceEpoch: days, year: date.year, month: date.month, day: date.day)
    }

    private init(daysSinceEpoch: Int, year: Int, month: Int, day: Int) {
        self.daysSinceEpoch = daysSinceEpoch
        self.year = year
        self.month = month
        self.day = day
    }

    static func firstOfMonth(_ month: Int, year: Int) -> CronDay {
        let days = CivilDate.daysSinceEpoch(year: year, month: month, day: 1)
        return CronDay(daysSinceEpoch: days, year: year, month: month, day: 1)
    }

    /// Returns another day of the same month.
    func sameMonth(day other: Int) -> CronDay {
        CronDay(daysSinceEpoch: daysSinceEpoch + other - day, year: year, month: month, day: other)
    }
}
