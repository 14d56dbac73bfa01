internal import CivilTime

/// The instants of a schedule that does not repeat.
extension Interpreter {
    mutating func instants() throws(Refusal) -> [Instant] {
        guard !frame.exceptions.contains(where: \.isOfDays) else { throw .onceOrRepeating }
        let found = try allInstants()
        guard !found.isEmpty else { throw .noTime }
        for instant in found where instant <= calendar.now { throw .past }
        for instant in found where instant > calendar.now + .days(366 * 20) { throw .tooFar }
        return Array(Set(found)).sorted()
    }

    private mutating func allInstants() throws(Refusal) -> [Instant] {
        if let runs = frame.runs, runs > 1, frame.times.count != runs {
            throw .clarify("times_not_said", "At which \(runs) times?")
        }
        if frame.end != nil || frame.lasting.map({ $0.unit >= .day }) == true {
            throw .clarify(
                "once_with_end", "An end was given for something that happens once; say how often it should happen.")
        }
        if !frame.stamps.isEmpty || !frame.elapsed.isEmpty {
            // An exact instant cannot be combined with other parts of a schedule, as in "every 15 minutes in an hour".
            var rest = frame
            (rest.stamps, rest.elapsed, rest.runs) = ([], [], nil)
            let date = frame.stamps.first.flatMap { $0.date.year.flatMap($0.date.date) }
            if let date, date.weekday == frame.days?.single { rest.days = nil }
            guard rest.isEmpty, rest.start == nil, rest.period == nil else { throw .twoTimes }
            let whole = Instant(milliseconds: calendar.now.milliseconds - calendar.now.milliseconds % 1000)
            return try frame.stamps.map(instant)
                + frame.elapsed.map { seconds, day throws(Refusal) in
                    guard let day else { return whole + .seconds(Int64(seconds)) }
                    return try asker.instant(asker.date(of: day, minute: nil), minute: asker.minuteOfDay)
                        + .seconds(Int64(seconds))
                }
        }
        let references = try self.references()
        // The job runs at the start time: "wait in for the parcel tomorrow from 1 pm".
        if frame.times.isEmpty, let clock = frame.start?.clock { frame.times = [clock] }
        if !frame.windows.isEmpty, frame.times.isEmpty {
            throw .clarify("time_not_said", "At what time within that stretch?")
        }
        return try combined(references)
    }

    /// Returns the days to run on. The list is empty for a bare time, which `combined` places today or tomorrow.
    private mutating func references() throws(Refusal) -> [DayReference] {
        if !frame.moments.isEmpty {
            // "on Saturday and Sunday this weekend"
            guard frame.days?.repetition != .single || frame.days?.single != nil else { throw .ambiguousDays }
            return try checkedWeekday(frame.moments)
        }
        // "next year on March 1"
        let years = frame.period.flatMap { $0.unit == .year ? $0.ahead : nil }
        let dates = frame.dates.map { day in years.map { DayReference.inYear(day, ahead: $0) } ?? .date(day) }
        if !dates.isEmpty { return try checkedWeekday(restOfRange(dates)) }
        if let monthDays = frame.monthDays { return try monthReferences(monthDays) }
        guard let days = frame.days else { return [] }
        return frame.start?.day.map { [$0] } ?? days.days.sorted().map { .coming(weekday: $0) }
    }

    /// Drops the days of "daily, December 28-31" that are over, if the last is still to come.
    private mutating func restOfRange(_ days: [DayReference]) throws(Refusal) -> [DayReference] {
        let isRange = zip(frame.dates, frame.dates.dropFirst()).allSatisfy {
            $0.month == $1.month && $0.day + 1 == $1.day
        }
        guard days.count > 1, isRange else { return days }
        var reader = self
        let minute = try reader.clockMinutes().max()
        let dates = try days.map { day throws(Refusal) in try asker.date(of: day, minute: minute) }
        let rest = zip(days, dates).filter { $1 <= dates[dates.count - 1] }.map(\.0)
        if rest.count < days.count { notes.append("the range is assumed to have begun in \(asker.today.year)") }
        return rest
    }

    /// "Friday, March 6" must be a Friday.
    private func checkedWeekday(_ references: [DayReference]) throws(Refusal) -> [DayReference] {
        guard let weekday = frame.days?.days.first, frame.days?.days.count == 1 else { return references }
        for reference in references where try asker.date(of: reference, minute: nil).weekday != weekday {
            throw .otherWeekday
        }
        return references
    }

    private func monthReferences(_ monthDays: MonthDays) throws(Refusal) -> [DayReference] {
        var result: [DayReference] = []
        let year = frame.period.flatMap { $0.unit == .year ? asker.today.year + $0.ahead : nil }
        for day in monthDays.days {
            switch (monthDays.scope, frame.period) {
            case (.months(let months), _):
                for month in months.sorted() { result.append(.inNamedMonth(day, month: month, year: year)) }
            // "next month on the 5th"
            case (.ahead(let unit, let ahead), _),
                (_, (let unit, let ahead)?) where unit == .month || unit > .month && ahead > 0:
                result.append(.inPeriod(day, unit, ahead: ahead))
            default:
                // "Friday the 13th" is the next 13th that is a Friday.
                guard let weekdays = frame.days?.days, day.number != nil else {
                    result.append(.inMonth(day))
                    continue
                }
                var pattern = DayPattern()
                (pattern.monthDays, pattern.weekdays) = ([day], weekdays)
                // The search covers two months. If "Wednesday the 12th" is five months away, one of the two is probably
                // a mistake.
                let dates = DateList.dates(
                    pattern, from: calendar.today, through: calendar.today.adding(months: 2), limit: 1)
                guard let date = dates.first else { throw .otherWeekday }
                result.append(.on(date))
            }
        }
        return result
    }

    /// Returns an instant for each combination of a day and a time.
    private mutating func combined(_ references: [DayReference]) throws(Refusal) -> [Instant] {
        // "The end of the week" defaults to 17:00, when work ends. The end of a month gets the usual default time.
        let isEndOfDay = references.contains { if case .endOf(.week, _) = $0 { true } else { false } }
        let day: HalfOfDay.Day = references.isEmpty ? .unnamed : references == [.today] ? .today : .later
        let minutes = try clockMinutes(on: day, defaultMinute: isEndOfDay ? 17 * 60 : Self.defaultMinute)
        var result: [Instant] = []
        for minute in minutes {
            if references.isEmpty {
                let date = minute > calendar.minuteOfDay ? calendar.today : calendar.today.adding(days: 1)
                result.append(try calendar.instant(date, minute: minute))
            }
            for reference in references {
                func isAfter(_ date: CivilDate) -> Bool {
                    let isNewYearsEve = date.month == 12 && date.day == 31
                    return minute == 0 && isNewYearsEve || fallsOnNextDay(minute, of: reference, frame.dayParts)
                }
                let canBeOver = calendar.zone == asker.zone && !isAfter(asker.today)
                let date = try asker.date(of: reference, minute: canBeOver ? minute : nil)
                if minute == 0, !isAfter(date) { notes.append("midnight is assumed to be the start of \(date)") }
                result.append(try calendar.instant(isAfter(date) ? date.adding(days: 1) : date, minute: minute))
            }
        }
        return result
    }
}
