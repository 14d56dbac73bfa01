internal import CivilTime

/// Lists the dates of a pattern that cron cannot express, and covers exactly those dates with a few cron expressions
/// that each have a start and an end.
enum DateList {
    /// Returns up to `limit` dates of the pattern, starting at `first`. The search ends after 60 years, or 120 for
    /// yearly dates.
    static func dates(_ days: DayPattern, from first: CivilDate, through last: CivilDate?, limit: Int) -> [CivilDate] {
        var result: [CivilDate] = []
        let lastYear = min(last?.year ?? .max, first.year + (days.dates.isEmpty ? 60 : 120))
        for year in stride(from: first.year, through: lastYear, by: 1) where result.count < limit {
            result += dates(days, in: year).filter { $0 >= first && $0 <= last ?? $0 }
        }
        return Array(result.prefix(limit))
    }

    private static func dates(_ days: DayPattern, in year: Int) -> [CivilDate] {
        let months = days.months ?? Set(1...12)
        let found =
            days.monthDays.flatMap { day in months.compactMap { day.date(month: $0, year: year) } }
            + days.dates.compactMap { $0.date(year: year) }
        return Set(found).filter { months.contains($0.month) && days.weekdays?.contains($0.weekday) != false }.sorted()
    }

    /// The day and month fields of a cron expression, and the date range in which it matches only wanted dates.
    struct Stretch: Hashable {
        var day: Int
        var months: Set<Int>
        var first: CivilDate
        var last: CivilDate
    }

    /// Groups dates with the same day of the month into one cron expression, as long as it matches no unwanted date
    /// between them.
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
        let runs = (stretch.first.year...stretch.last.year).flatMap { year in
            stretch.months.compactMap { CivilDate(year: year, month: $0, day: stretch.day) }
        }
        return runs.filter((stretch.first...stretch.last).contains).allSatisfy(wanted.contains)
    }
}
