internal import CivilTime

/// The days of a repeating schedule.
extension Interpreter {
    mutating func recurrence() throws(Refusal) -> Recurrence {
        moveBoundClock()
        let minutes = try minutesOfDay()
        try applyDeadline()
        includeLastPeriod()
        try dateBounds()
        try joinBegunRange(lastMinute: minutes.minutes.max())
        var days = try dayPattern()
        try removeExceptions(from: &days)
        var recurrence = Recurrence(minutes: minutes, days: days)
        recurrence.unit = frame.timeStep?.unit ?? frame.dayStep?.unit
        // "once at the top of every hour"
        recurrence.runs = frame.runs == 1 ? nil : frame.runs
        try addBounds(to: &recurrence)
        try carryPastMidnight(&recurrence)
        return recurrence
    }

    /// Uses the time of a start or an end as the time of every run, if there is no other: "every day starting tomorrow
    /// at 9am", "daily from 9am", "every day until Friday at 8".
    private mutating func moveBoundClock() {
        guard frame.times.isEmpty, frame.timeStep == nil, frame.minutes.isEmpty else { return }
        if let clock = frame.start?.clock {
            frame.times = [clock]
            frame.start?.clock = nil
        } else if frame.end?.day != nil, let clock = frame.end?.clock {
            frame.times = [clock]
        }
    }

    // MARK: Which days

    private mutating func dayPattern() throws(Refusal) -> DayPattern {
        var days = DayPattern()
        days.weekdays = frame.days?.days
        days.months = frame.months?.months
        if frame.windows.contains(where: \.isBusinessHours), days.weekdays == nil, frame.monthDays == nil {
            days.weekdays = Reader.weekdayNumbers
        }
        // "on 1 May and then every 6 months"
        if let step = frame.dayStep, [.month, .quarter].contains(step.unit), frame.dates.count == 1 {
            (frame.start, frame.dates) = (BoundPoint(day: .date(frame.dates[0])), [])
        }
        if !frame.dates.isEmpty {
            guard frame.dates.allSatisfy({ $0.year == nil }) else {
                throw .clarify("year_given", "A date that repeats cannot have a year.")
            }
            if let step = frame.dayStep, step.unit == .year, step.count > 1 {
                throw .inexact("every \(step.count) years")
            }
            days.dates = frame.dates
            return days
        }
        if let monthDays = frame.monthDays { try add(monthDays, to: &days) }
        if let step = frame.dayStep { try add(step, to: &days) }
        if frame.months?.isEvery == true, frame.dayStep == nil, frame.timeStep == nil { try addDefaultDay(to: &days) }
        if let perUnit = frame.perUnit, perUnit.unit > .day { try checkPerUnit(perUnit.count, perUnit.unit, days) }
        return days
    }

    private func add(_ monthDays: MonthDays, to days: inout DayPattern) throws(Refusal) {
        days.monthDays = monthDays.days
        let isAtEnd = monthDays.days.contains(where: \.isFromEnd)
        switch monthDays.scope {
        case .unspecified, .theMonth, .everyMonth, .ahead: break
        case .everyMonths(let count): days.months = try months(every: count, among: days.months)
        case .months(let months): days.months = months
        case .quarter:
            guard !isAtEnd || monthDays.days.allSatisfy(\.isFromEnd) else {
                throw .inexact("both the start and the end of a quarter")
            }
            days.months = isAtEnd ? [3, 6, 9, 12] : [1, 4, 7, 10]
        case .span(let months):
            days.months = Set(monthDays.days.map { $0.month(in: months) })
            guard days.months?.count == 1 else { throw .inexact("both the start and the end of that period") }
        }
    }

    /// Returns every `count`th month. One named month sets where to start, and several also limit the result: "every 2
    /// months from March to July".
    private func months(every count: Int, among named: Set<Int>?) throws(Refusal) -> Set<Int> {
        guard (1...12).contains(count), 12 % count == 0 else { throw .inexact("every \(count) months") }
        let starts = named?.filter { named?.contains(($0 + 10) % 12 + 1) == false } ?? []
        let first = try startDate()?.month ?? 1
        let steps = Set((0..<(12 / count)).map { ((starts.min() ?? first) - 1 + $0 * count) % 12 + 1 })
        guard steps.isSuperset(of: starts) else { throw .twoDays }
        return named?.count == 1 && count > 1 ? steps : steps.intersection(named ?? steps)
    }

    /// Combines an interval ("every 3 days", "weekly", "every 2 months") with the days already in the pattern.
    private mutating func add(_ step: Amount, to days: inout DayPattern) throws(Refusal) {
        if step.unit == .year ? days.months == nil : step.unit >= .month { try checkWhichWeek(days) }
        switch step.unit {
        case .day: try addDays(step.count, to: &days)
        case .week:
            guard step.count == 1 else { throw .inexact("every \(step.count) weeks") }
            guard days.monthDays.isEmpty else { throw .intervalAndDays }
            guard days.weekdays == nil else { break }
            let start = try startDate()
            if start == nil { assumeDay("Monday") }
            days.weekdays = [start?.weekday ?? 1]
        case .month where step.count > 1: days.months = try months(every: step.count, among: days.months)
        case .quarter:
            guard step.count <= 2 else { throw .inexact("every \(step.count) quarters") }
            let isAtEnd = step.count == 1 && days.monthDays.contains(where: \.isFromEnd)
            days.months = try months(every: 3 * step.count, among: days.months ?? (isAtEnd ? [3] : nil))
        case .year:
            guard step.count == 1 else { throw .inexact("every \(step.count) years") }
            if days.months == nil { days.months = [try startDate()?.month ?? 1] }
        default: break
        }
        if step.unit >= .month { try addDefaultDay(to: &days) }
    }

    /// Asks for clarification of "monthly on Mondays", which may mean the first, the last or all of them. "every Monday
    /// of every month" means all.
    private func checkWhichWeek(_ days: DayPattern) throws(Refusal) {
        guard days.weekdays != nil, days.monthDays.isEmpty, frame.days?.isEvery == false else { return }
        throw .clarify(
            "which_week", "Which of those days of the month? Say for example 'the first Monday of every month'.")
    }

    private mutating func assumeDay(_ name: String) {
        isDayAssumed = true
        notes.append("no day was said: \(name) is assumed")
    }

    private mutating func addDefaultDay(to days: inout DayPattern) throws(Refusal) {
        guard days.monthDays.isEmpty, days.weekdays == nil else { return }
        let start = try startDate()
        if start == nil { assumeDay("the first") }
        days.monthDays =
            if case .endOf(.month, _)? = frame.start?.day { [.fromEnd(0)] } else { [.day(start?.day ?? 1)] }
    }

    /// Returns the day that an interval counts from. A relative start ("starting tomorrow") is used only if the prompt
    /// gives no day of the month.
    private func startDate() throws(Refusal) -> CivilDate? {
        guard let day = frame.start?.day else { return nil }
        switch day {
        case .date, .inNamedMonth: return try asker.date(of: day, minute: nil)
        default: return frame.dayStep != nil && frame.monthDays == nil ? try asker.date(of: day, minute: nil) : nil
        }
    }

    /// Documented: schedule-language 3: every N days is `*/N`, which starts again each month.
    private mutating func addDays(_ count: Int, to days: inout DayPattern) throws(Refusal) {
        guard count > 1 else { return }
        guard count <= 15, count % 7 != 0 else { throw .inexact("every \(count) days") }
        guard days.weekdays == nil, days.monthDays.isEmpty else { throw .intervalAndDays }
        let first = ((try startDate()?.day ?? 1) - 1) % count + 1
        notes.append(
            "approximate: every \(count) days, counted anew from the \(CronSentence.ordinal(first)) of each month")
        days.monthDays = stride(from: first, through: 31, by: count).map(MonthDay.day)
    }

    private func checkPerUnit(_ count: Int, _ unit: TimeUnit, _ days: DayPattern) throws(Refusal) {
        let named =
            unit == .week
            ? days.weekdays?.count
            : days.monthDays.isEmpty ? nil : days.monthDays.count * (unit == .year ? days.months?.count ?? 12 : 1)
        guard named == count else { throw .clarify("days_not_said", "On which \(count) days of the \(unit.word)?") }
    }

    // MARK: Exceptions

    private func removeExceptions(from days: inout DayPattern) throws(Refusal) {
        for exception in frame.exceptions {
            if !exception.days.isEmpty {
                guard days.monthDays.isEmpty else { throw .inexact("days of the month except certain weekdays") }
                let all = days.weekdays ?? Reader.allDays
                // "every weekday, not at weekends" says the same thing twice.
                guard !all.isDisjoint(with: exception.days) || all.union(exception.days) == Reader.allDays else {
                    throw .clarify("empty_exception", "The days that are left out are no days of that schedule.")
                }
                days.weekdays = all.subtracting(exception.days)
            }
            if !exception.months.isEmpty { days.months = (days.months ?? Set(1...12)).subtracting(exception.months) }
            if days.monthDays.isEmpty || exception.monthDays.isEmpty {
                days.exceptMonthDays += exception.monthDays
            } else {
                days.monthDays.removeAll { exception.monthDays.contains($0) }
            }
            days.exceptDates += exception.dates
        }
        if days.weekdays == Reader.allDays { days.weekdays = nil }
        guard days.weekdays?.isEmpty != true, days.months?.isEmpty != true else { throw .emptySchedule }
    }
}
