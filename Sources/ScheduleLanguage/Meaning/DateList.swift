internal import CivilTime

/// Days that no cron says, as dates, and the fewest crons with bounds that give exactly them.
enum DateList {
    /// The dates of a pattern from a day on, at most so many; bounded in years.
    static func dates(_ days: DayPattern, from first: CivilDate, through last: CivilDate?, limit: Int) -> [CivilDate] {
        var result: [CivilDate] = []
        for months in 0..<12 * (days.dates.isEmpty ? 60 : 120) where result.count < limit {
            let month = first.adding(days: 1 - first.day).adding(months: months)
            if let last, month > last { break }
            result += inMonth(days, year: month.year, month: month.month).filter { $0 >= first && $0 <= last ?? $0 }
        }
        return Array(result.prefix(limit))
    }

    private static func inMonth(_ days: DayPattern, year: Int, month: Int) -> [CivilDate] {
        if let months = days.months, !months.contains(month) { return [] }
        let found =
            days.monthDays.compactMap { CivilCalendar.date(of: $0, month: month, year: year) }
            + days.dates.compactMap { $0.date(year: year) }
        return Set(found).filter { $0.month == month && days.weekdays?.contains($0.weekday) != false }.sorted()
    }

    /// A cron's day of the month and months, with the dates between which it is exact.
    struct Stretch: Hashable {
        var day: Int
        var months: Set<Int>
        var first: CivilDate
        var last: CivilDate
    }

    /// Puts dates that share a day of the month into one cron as long as that runs on no other date in between.
    static func stretches(_ dates: [CivilDate]) -> [Stretch] {
        let wanted = Set(dates)
        var open: [Int: Stretch] = [:]
        var result: [Stretch] = []
        for date in dates {
            let alone = Stretch(day: date.day, months: [date.month], first: date, last: date)
            let known = open[date.day]
            var stretch = known ?? alone
            stretch.months.insert(date.month)
            stretch.last = date
            if let known, !isExact(stretch, wanted) {
                result.append(known)
                stretch = alone
            }
            open[date.day] = stretch
        }
        return (result + open.values).sorted { ($0.first, $0.day) < ($1.first, $1.day) }
    }

    private static func isExact(_ stretch: Stretch, _ wanted: Set<CivilDate>) -> Bool {
        guard stretch.last.year - stretch.first.year <= 4 else { return false }
        for year in stretch.first.year...stretch.last.year {
            for month in stretch.months {
                guard let date = CivilDate(year: year, month: month, day: stretch.day), date >= stretch.first,
                    date <= stretch.last
                else { continue }
                if !wanted.contains(date) { return false }
            }
        }
        return true
    }
}
