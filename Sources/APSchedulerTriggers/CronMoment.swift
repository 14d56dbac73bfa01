import CivilTime

/// A candidate time in the search for a cron trigger's next run.
struct CronMoment {
    let time: ZonedTime
    private let local: CivilDateTime

    init(_ time: ZonedTime) {
        self.time = time
        local = CivilDateTime(clockSeconds: time.localMicroseconds.flooredQuotient(by: 1_000_000))
    }

    var year: Int { local.date.year }

    var daysInMonth: Int { CivilDate.daysInMonth(local.date.month, year: year) }

    /// The weekday of the first day of the month. Monday is 0.
    var weekdayOfFirst: Int { (weekday - local.date.day + 36) % 7 }

    private var weekday: Int { (local.date.weekday + 6) % 7 }

    func value(of field: CronTrigger.Field) -> Int {
        switch field {
        case .year: year
        case .month: local.date.month
        case .day: local.date.day
        case .week: week
        case .dayOfWeek: weekday
        case .hour: local.hour
        case .minute: local.minute
        case .second: local.second
        }
    }

    /// The ISO week number. A week belongs to the year that contains its Thursday.
    private var week: Int {
        let thursday = local.date.adding(days: 3 - weekday)
        let firstDay = CivilDate.daysSinceEpoch(year: thursday.year, month: 1, day: 1)
        return (thursday.daysSinceEpoch - firstDay) / 7 + 1
    }

    /// Sets a field of the local time, and resets the less significant fields. A week or a weekday cannot be set
    /// directly, so for those this advances by one day.
    func setting(_ field: CronTrigger.Field, to number: Int) -> CronMoment? {
        let (date, hour, minute) = (local.date, local.hour, local.minute)
        let set =
            switch field {
            case .year: CivilDateTime(year: number, month: 1, day: 1)
            case .month: CivilDateTime(year: year, month: number, day: 1)
            case .day: CivilDateTime(year: year, month: date.month, day: number)
            case .week, .dayOfWeek: nil as CivilDateTime?
            case .hour: CivilDateTime(date: date, hour: number)
            case .minute: CivilDateTime(date: date, hour: hour, minute: number)
            case .second: CivilDateTime(date: date, hour: hour, minute: minute, second: number)
            }
        guard let set else { return beginningOfNext(unitAround: field) }
        return ZonedTime(local: set.clockSeconds * 1_000_000, isSecondPass: time.isSecondPass, clock: time.clock)
            .map(CronMoment.init)
    }

    /// Advances to the start of the next unit that contains `field`, such as the next hour for the minute field. It
    /// adds elapsed time instead of setting the local time. Returns nil after the year 9999.
    func beginningOfNext(unitAround field: CronTrigger.Field) -> CronMoment? {
        let date = local.date
        let midnight = CivilDateTime(date: date)?.clockSeconds ?? 0
        let next: Int64
        switch field {
        case .year: return nil
        case .month: next = Int64(CivilDate.daysSinceEpoch(year: year + 1, month: 1, day: 1)) * 86_400
        case .day: next = midnight + Int64(daysInMonth - date.day + 1) * 86_400
        case .week, .dayOfWeek, .hour: next = midnight + 86_400
        case .minute: next = midnight + Int64(local.hour + 1) * 3600
        case .second: next = midnight + Int64(local.hour * 60 + local.minute + 1) * 60
        }
        let wait = next * 1_000_000 - time.localMicroseconds
        return ZonedTime(sinceEpoch: time.microsecondsSinceEpoch + wait, clock: time.clock).map(CronMoment.init)
    }
}
