internal import CivilTime

/// When a repeating schedule begins and ends.
extension Interpreter {
    /// "every hour starting tomorrow *at 9am*"
    mutating func moveTimeToStart() throws(Refusal) {
        guard frame.timeStep != nil, frame.times.count == 1, frame.dayParts.count <= 1, var start = frame.start,
            start.clock == nil
        else { return }
        (start.clock, start.part) = (frame.times[0], frame.dayParts.first)
        if let part = start.part { start.clock = try ClockReading.applying(part, to: frame.times[0]) }
        (frame.start, frame.times, frame.dayParts) = (start, [], [])
    }

    /// Resolves am and pm in the start and the end. Without an interval, the start's time becomes that of the runs.
    mutating func settleBounds() throws(Refusal) {
        func day(_ point: BoundPoint) -> HalfOfDay.Day {
            point.day == nil ? .unnamed : point.day == .today ? .today : .later
        }
        if frame.timeStep != nil, let start = frame.start, start.clock != nil {
            let to = [nil, start.day].contains(frame.end?.day) ? frame.end?.clock : nil
            let window = try halfOfDay.window(from: start.clock, to: to, on: day(start))
            frame.start?.clock = window.from
            if to != nil { frame.end?.clock = window.to }
        }
        guard var end = frame.end else { return }
        end.clock = try halfOfDay.window(from: nil, to: end.clock, on: day(end)).to
        frame.end = end
    }

    func addBounds(to recurrence: inout Recurrence) throws(Refusal) {
        if let start = frame.start, let point = try startPoint(start) { recurrence.start = point }
        if let end = frame.end { recurrence.end = try endPoint(end, from: recurrence.start) }
        // "every day this week", "every Monday next month"
        if let period = frame.period {
            guard recurrence.start == nil || isStartDayAssumed, recurrence.end == nil else { throw .twoBounds }
            let first = calendar.start(of: period.unit, ahead: period.ahead)
            let last = calendar.start(of: period.unit, ahead: period.ahead + 1).adding(days: -1)
            if period.ahead > 0, recurrence.start == nil { recurrence.start = CivilDateTime(date: first) }
            recurrence.end = CivilDateTime(date: last, hour: 23, minute: 59)
        }
        if let start = recurrence.start, let end = recurrence.end, end < start {
            throw .clarify("end_before_start", "The end lies before the start.")
        }
        guard let lasting = frame.lasting else { return }
        if lasting.unit < .day {
            // "every day at 9 for an hour", "stretch for 10 minutes every 2 hours": how long each run takes says
            // nothing about when it runs.
            let isDaily = frame.days == nil && frame.monthDays == nil && frame.dayStep ?? .day == .day
            guard frame.timeStep.map({ lasting.seconds >= $0.seconds }) ?? (isDaily && lasting.seconds > 86_400) else {
                return
            }
            guard frame.windows.isEmpty, frame.start == nil else {
                throw .clarify("ambiguous_end", "Does that stretch come once or every day? Say from when to when.")
            }
        }
        recurrence.lasting = lasting
    }

    /// Turns a single day into the start and end of a schedule that repeats within it: "every 15 minutes from 2pm to
    /// 4pm today".
    mutating func boundByMoment() throws(Refusal) {
        guard frame.timeStep != nil || !frame.minutes.isEmpty else { return }
        if !frame.isYearly, frame.dayStep == nil, frame.days == nil, frame.dates.count == 1 {
            (frame.moments, frame.dates) = ([.date(frame.dates[0])], [])
        }
        guard !frame.moments.isEmpty else { return }
        guard frame.moments.count == 1, frame.start?.day == nil, frame.end?.day == nil else {
            throw .clarify("two_bounds", "An interval within a day and several days were said; say from when to when.")
        }
        var day = frame.moments.removeFirst()
        if let window = frame.windows.first, opensOnNextDay(window, of: day) { day = try dayAfter(day) }
        frame.start = BoundPoint(day: day)
        frame.end = BoundPoint(day: day)
    }

    private func startPoint(_ point: BoundPoint) throws(Refusal) -> CivilDateTime? {
        guard let day = point.day else { return nil }
        let named = try asker.date(of: day, minute: nil)
        let date = point.isInclusive ? named : named.adding(days: 1)
        // A past start is allowed if there is an end, as with "in 2026" during that year.
        guard date >= calendar.today || frame.end != nil else { throw .past }
        let clock = frame.timeStep == nil ? nil : point.clock
        return CivilDateTime(date: date, hour: clock?.hour ?? 0, minute: clock?.minute ?? 0)
    }

    /// The last local time at which it may run.
    private func endPoint(_ point: BoundPoint, from start: CivilDateTime?) throws(Refusal) -> CivilDateTime? {
        guard let day = point.day else { return nil }
        var date = try asker.date(of: day, minute: nil)
        // "from December 20 to January 5": the end is in the next year.
        if let start, date < start.date, case .date(let written) = day, written.year == nil {
            date = date.adding(months: 12)
        }
        guard date >= min(calendar.today, asker.today) else { throw .past }
        if let clock = point.clock { return CivilDateTime(date: date, hour: clock.hour, minute: clock.minute) }
        // "until next month" and "until 2027" exclude the period that they name.
        let isExclusive =
            switch point.day {
            case .startOf?, .inNamedMonth(.day(1), 1, _?)?: true
            default: !point.isInclusive
            }
        return CivilDateTime(date: isExclusive ? date.adding(days: -1) : date, hour: 23, minute: 59)
    }

    func instant(of stamp: WrittenTimestamp) throws(Refusal) -> Instant {
        let clock = stamp.clock
        guard let date = stamp.date.year.flatMap(stamp.date.date),
            let local = CivilDateTime(date: date, hour: clock.hour, minute: clock.minute, second: clock.second)
        else { throw .impossibleDate("\(stamp.date.written) \(clock.hour):\(clock.minute)") }
        if let offset = stamp.offsetSeconds { return Instant(seconds: local.clockSeconds - Int64(offset)) }
        return try calendar.instant(date, minute: clock.minuteOfDay) + .seconds(Int64(clock.second))
    }
}
