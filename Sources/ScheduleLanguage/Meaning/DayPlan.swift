internal import CivilTime

/// Converts a `DayPattern` to cron day fields, or to individual dates where cron cannot express it.
enum DayPlan {
    /// Cron day fields that together give the days exactly, and the rule for dates that have to be listed.
    struct Plan {
        var cronDays: [CronDays] = []
        /// Days to be listed date by date: nth weekdays, business days, floating holidays, Friday the 13th.
        var listed: DayPattern?
    }

    static func plan(_ days: DayPattern, from year: Int) throws(Refusal) -> Plan {
        if !days.dates.isEmpty { return datesPlan(days) }
        if days.monthDays.isEmpty { return Plan(cronDays: try exceptDays(days)) }
        if days.weekdays != nil { return Plan(listed: days) }
        guard days.exceptDates.isEmpty, days.exceptMonthDays.isEmpty else { throw .inexact("those days except these") }
        return try monthDaysPlan(days, from: year)
    }

    // MARK: Dates of the year

    private static func datesPlan(_ days: DayPattern) -> Plan {
        if days.weekdays != nil || days.dates.contains(where: { $0.holiday != nil }) { return Plan(listed: days) }
        let months = Dictionary(grouping: days.dates, by: \.month)
        return Plan(cronDays: grouped(months.keys.sorted().map { ($0, Set(months[$0, default: []].map(\.day))) }))
    }

    /// Groups months with the same days into one cron expression. A nil `days` means every day.
    private static func grouped(_ months: [(month: Int, days: Set<Int>?)]) -> [CronDays] {
        Dictionary(grouping: months, by: \.days).values.sorted { $0[0].month < $1[0].month }
            .map { CronDays(monthDays: $0[0].days, months: Set($0.map(\.month))) }
    }

    /// Builds the fields for a daily or weekly pattern. Cron can exclude dates only if the pattern names no weekdays.
    private static func exceptDays(_ days: DayPattern) throws(Refusal) -> [CronDays] {
        if days.exceptDates.isEmpty, days.exceptMonthDays.isEmpty {
            return [CronDays(months: days.months, weekdays: days.weekdays)]
        }
        guard days.weekdays == nil, !days.exceptDates.contains(where: { $0.holiday != nil || $0.year != nil }) else {
            throw .inexact("days of the week without certain dates")
        }
        let left = days.exceptMonthDays.compactMap(\.number)
        guard left.count == days.exceptMonthDays.count else {
            throw .inexact("every day except the last or a certain weekday of the month")
        }
        return grouped(
            (days.months ?? Set(1...12)).sorted().map { month in
                let without = Set(left + days.exceptDates.filter { $0.month == month }.map(\.day))
                return (month, without.isEmpty ? nil : Set(1...31).subtracting(without))
            })
    }

    // MARK: Days of the month

    private static func monthDaysPlan(_ days: DayPattern, from year: Int) throws(Refusal) -> Plan {
        var plan = Plan()
        let months = days.months ?? Set(1...12)
        let numbers = Set(days.monthDays.compactMap(\.number))
        let ends = Set(days.monthDays.compactMap { if case .fromEnd(let distance) = $0 { distance } else { nil } })
        let listed = days.monthDays.filter { if case .fromEnd = $0 { false } else { $0.number == nil } }
        if !ends.isEmpty { addEnds(ends, months, from: year, to: &plan.cronDays) }
        if !numbers.isEmpty {
            let longest = months.map { CivilDate.daysInMonth($0, year: 2024) }.max() ?? 0
            guard numbers.contains(where: { $0 <= longest }) else {
                throw .impossibleDate(
                    "day \(numbers.sorted().map(String.init).joined(separator: ", ")) in those months")
            }
            plan.cronDays.append(CronDays(monthDays: numbers, months: days.months))
        }
        if !listed.isEmpty {
            plan.listed = days
            plan.listed?.monthDays = listed
        }
        return plan
    }

    /// The number of years covered for days counted from the end of February, if the schedule has other months too. The
    /// response has a note about this limit.
    static let februaryYears = 12

    /// Adds days counted from the end of the month. Each month length needs its own cron expression, and February needs
    /// separate ones for leap years and the years between them.
    private static func addEnds(_ distances: Set<Int>, _ months: Set<Int>, from year: Int, to result: inout [CronDays])
    {
        func add(_ last: Int, _ months: Set<Int>, _ years: ClosedRange<Int>? = nil) {
            let days = Set(distances.map { last - $0 }.filter { $0 >= 1 })
            guard !days.isEmpty, !months.isEmpty else { return }
            result.append(CronDays(monthDays: days, months: months, years: years))
        }
        let short: Set<Int> = [4, 6, 9, 11]
        add(31, months.subtracting(short).subtracting([2]))
        add(30, months.intersection(short))
        guard months.contains(2) else { return }
        // Only leap years have a 29 February, so that expression needs no year range if only the last day is wanted.
        let isLastOnly = distances == [0]
        if isLastOnly { add(29, [2]) }
        var start = year
        let end = year + (months.count == 1 ? 52 : februaryYears)
        for candidate in year..<end where CivilDate.isLeapYear(candidate) {
            if start < candidate { add(28, [2], start...(candidate - 1)) }
            if !isLastOnly { add(29, [2], candidate...candidate) }
            start = candidate + 1
        }
        if start < end { add(28, [2], start...(end - 1)) }
    }
}
