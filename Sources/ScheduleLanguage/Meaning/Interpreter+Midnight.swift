internal import CivilTime

/// Decides on which day a time falls. A night, and a window past midnight, belong to the day on which they begin.
extension Interpreter {
    static let endOfNight = 6 * 60

    /// Whether a time lies after the midnight that ends its day: "today at midnight", "Friday night at 1am".
    func fallsOnNextDay(_ minute: Int, of day: DayReference?, _ parts: [DayPart]) -> Bool {
        if minute == 0 { return day == .today || parts.contains(.evening) || parts.contains(.night) }
        // At 00:30, "tonight at 2am" is in the night that has begun.
        if day == .today, calendar.today == asker.today, (1..<minute).contains(calendar.minuteOfDay) { return false }
        return minute < Self.endOfNight && parts.contains(.night)
    }

    /// Whether the time of a start, an end or a window is a "00:00" that begins the day which it names.
    private mutating func beginsDay(_ clock: WrittenClock?, _ parts: [DayPart]) -> Bool {
        guard clock?.beginsDay == true, !fallsOnNextDay(0, of: nil, parts) else { return false }
        if guess == .spokenClock { notes.append("00:00 is assumed to be the end of its day") }
        return guess != .spokenClock
    }

    mutating func opensOnNextDay(_ window: Window, of day: DayReference) -> Bool {
        guard let from = window.from, fallsOnNextDay(from.minuteOfDay, of: day, frame.dayParts) else { return false }
        // "today from midnight to 6pm" is no night.
        let isDaytime = frame.dayParts.isEmpty && window.to?.hour ?? 0 >= 12 && guess != .spokenClock
        return !isDaytime && !beginsDay(from, frame.dayParts)
    }

    func dayAfter(_ day: DayReference) throws(Refusal) -> DayReference {
        .on(try asker.date(of: day, minute: nil).adding(days: 1))
    }

    // MARK: Starts and ends

    /// Gives the times of the start and the end their days.
    mutating func dateBounds() throws(Refusal) {
        if frame.timeStep != nil, var start = frame.start, let clock = start.clock {
            start.day = try day(ofStart: start, at: clock.minuteOfDay)
            frame.start = start
        }
        if var end = frame.end, let clock = end.clock {
            end.day = try day(ofEnd: end, at: clock.minuteOfDay)
            frame.end = end
        }
    }

    private mutating func day(ofStart start: BoundPoint, at minute: Int) throws(Refusal) -> DayReference? {
        if let day = start.day {
            let isLater = fallsOnNextDay(minute, of: day, start.parts) && !beginsDay(start.clock, start.parts)
            return isLater ? try dayAfter(day) : day
        }
        isStartDayAssumed = true
        if let first = firstDayOfPeriod, first > calendar.today { return .on(first) }
        // As in a timer, "every 4 hours from 20:00" is another way to list the hours.
        let isTimer = start.clock?.hasMeridiem == false && frame.timeStep?.seconds ?? 0 > 3600 && frame.end == nil
        if isTimer, !utterance.saysStart, firstDayOfPeriod == nil {
            notes.append("the runs are assumed to begin now; say 'starting at' for a later start")
            return nil
        }
        // In the evening, a morning is tomorrow's. Any other start that has passed only sets the times of the runs.
        let isTomorrow = minute < 12 * 60 && calendar.minuteOfDay >= 18 * 60 && guess != .begunStart
        notes.append("the start is assumed to be \(isTomorrow ? "tomorrow" : "today")")
        return .on(calendar.today.adding(days: isTomorrow ? 1 : 0))
    }

    /// "next week", "in March"
    private var firstDayOfPeriod: CivilDate? {
        if let period = frame.period { return calendar.start(of: period.unit, ahead: period.ahead) }
        guard let months = frame.months?.months, frame.dayStep == nil else { return nil }
        return (0..<12).map { calendar.start(of: .month, ahead: $0) }.first { months.contains($0.month) }
    }

    /// Returns nil for an end that only repeats that of a window.
    private mutating func day(ofEnd end: BoundPoint, at minute: Int) throws(Refusal) -> DayReference? {
        if let day = end.day {
            if beginsDay(end.clock, end.parts) { return day }
            return minute == 0 || fallsOnNextDay(minute, of: day, end.parts) ? try dayAfter(day) : day
        }
        // "starting at 8pm tonight until 11pm"
        if let day = frame.start?.day, let from = frame.start?.clock?.minuteOfDay {
            guard !frame.hasDay, minute > from || Self.isNextMorning(minute, after: from) else { throw .unclearEnd }
            return minute > from ? .on(try asker.date(of: day, minute: nil)) : try dayAfter(day)
        }
        guard frame.windows.isEmpty, frame.start?.clock == nil else { return nil }
        let now = calendar.minuteOfDay
        guard minute > now || Self.isNextMorning(minute, after: now) else { throw .past }
        return .on(calendar.today.adding(days: minute > now ? 0 : 1))
    }

    /// Whether an end that has passed is that of the coming night. At 10:00, "until 2am" is, but "until 9am" is over.
    private static func isNextMorning(_ end: Int, after start: Int) -> Bool {
        end < endOfNight || end <= 12 * 60 && start - end >= 6 * 60
    }

    // MARK: Recurring runs

    /// Moves the runs after midnight to the days on which they fall, or asks if one cron expression cannot do that.
    mutating func carryPastMidnight(_ recurrence: inout Recurrence) throws(Refusal) {
        let minutes = recurrence.minutes.minutes
        let overflow = minutes.filter { minute in frame.windows.contains { $0.reaches(nextDayAt: minute) } }
        if let last = overflow.last, let first = minutes.first(where: { $0 > last }) {
            if frame.start?.clock == nil { recurrence.start = recurrence.start?.date.at(minute: first) }
            if frame.end?.clock == nil { recurrence.end = recurrence.end?.date.adding(days: 1).at(minute: last) }
        }
        let hasDates = !recurrence.days.monthDays.isEmpty || !recurrence.days.dates.isEmpty
        guard hasDates || recurrence.days.weekdays != nil, frame.hasTime else { return }
        let parts = frame.dayParts + (utterance.reader.mentions("weeknight weeknights") ? [.night] : [])
        let late = overflow.isEmpty ? minutes.filter { fallsOnNextDay($0, of: nil, parts) } : overflow
        guard !late.isEmpty else { return }
        if overflow == [0], minutes.count > 1 {
            recurrence.minutes = MinutesOfDay(minutes.dropFirst())
            notes.append("the run at midnight is left out, because it falls on the next day")
        } else if overflow.isEmpty, hasDates || frame.dayStep == .day || isOfJob && utterance.hasObject {
            // "virus scan Saturday nights at 1am" and "nightly at 2 except Sundays" are read as in a crontab.
            notes.append("the night is assumed to be the early hours of the named day")
        } else if late == minutes, !hasDates {
            recurrence.days.weekdays = recurrence.days.weekdays.map { Set($0.map { ($0 + 1) % 7 }) }
            notes.append("the night is assumed to be the one after the named day")
        } else {
            // "on weeknights from 10pm to 2am" names whole nights, which "on weekdays" need not.
            let namesNights = fallsOnNextDay(0, of: nil, parts) && frame.days?.days.count ?? 7 < 7
            let endsThatDay = overflow.isEmpty && frame.windows.allSatisfy { $0.to != nil }
            guard endsThatDay || recurrence.days.isRange && !namesNights else {
                throw .nightOfTwoDays
            }
            notes.append("the hours after midnight are assumed to be those of the named days, as in cron")
        }
    }
}

extension DayPattern {
    /// "on weekdays", "on weekends", "Monday to Thursday"; not "on Fridays and Saturdays"
    fileprivate var isRange: Bool {
        guard let weekdays else { return monthDays.count + dates.count > 2 }
        return weekdays == [0, 6] || weekdays.count { weekdays.contains(($0 + 1) % 7) } > 1
    }
}

extension BoundPoint {
    fileprivate var parts: [DayPart] { part.map { [$0] } ?? [] }
}

extension Window {
    fileprivate func reaches(nextDayAt minute: Int) -> Bool {
        guard let from, let to else { return false }
        return minute <= to.minuteOfDay && to.minuteOfDay < from.minuteOfDay
    }
}

extension CivilDate {
    fileprivate func at(minute: Int) -> CivilDateTime? {
        CivilDateTime(date: self, hour: minute / 60, minute: minute % 60)
    }
}

extension Refusal {
    fileprivate static let unclearEnd = clarify(
        "ambiguous_end",
        "When does it end? Say for example 'from 10pm tonight until 2am tomorrow', or 'between 9am and 5pm' for every day."
    )
    fileprivate static let nightOfTwoDays = clarify(
        "ambiguous_end",
        "That night ends on the next day. Give each day its hours, for example 'every hour on Fridays from 10pm "
            + "to 11:59pm and every hour on Saturdays from 12am to 2am'.")
}
