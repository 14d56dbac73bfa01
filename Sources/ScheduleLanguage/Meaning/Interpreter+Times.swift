internal import CivilTime

/// The times of day of a schedule.
extension Interpreter {
    /// The default time of day, in minutes since midnight.
    ///
    /// Documented: schedule-language 3. A day without a time means 09:00.
    static let defaultMinute = 9 * 60

    /// Returns the schedule's times as minutes since midnight, with am and pm resolved.
    mutating func clockMinutes(
        on day: HalfOfDay.Day = .recurring, defaultMinute: Int = Interpreter.defaultMinute
    ) throws(Refusal) -> [Int] {
        if frame.times.isEmpty { return try dayPartMinutes(defaultMinute: defaultMinute) }
        if frame.times.contains(where: { $0.second != 0 }) { notes.append("approximate: the seconds are left out") }
        if let part = frame.dayParts.first {
            // Each part of the day is paired with one time: "morning and evening at 8 and 9".
            let isShared = frame.times.count == 1 && frame.times[0].reading != .exact
            let clocks = isShared ? frame.dayParts.map { _ in frame.times[0] } : frame.times
            let parts = frame.dayParts.count == 1 ? clocks.map { _ in part } : frame.dayParts
            guard clocks.count == parts.count else { throw .contradictoryTimes }
            return try zip(clocks, parts).map { clock, part throws(Refusal) in
                try ClockReading.applying(part, to: clock).minuteOfDay
            }
        }
        return try halfOfDay.times(frame.times, on: day).map(\.minuteOfDay)
    }

    private mutating func dayPartMinutes(defaultMinute: Int) throws(Refusal) -> [Int] {
        guard !frame.dayParts.isEmpty else {
            notes.append("no time was said: \(CronSentence.clock(defaultMinute / 60, defaultMinute % 60)) is assumed")
            return [defaultMinute]
        }
        notes.append("no hour was said for that part of the day")
        return frame.dayParts.map { part in
            // For an automated job, "at night" means midnight. People are reminded before they go to bed.
            let isAnyNight = frame.days.map(\.isGroup) ?? (frame.monthDays == nil && frame.dates.isEmpty)
            if part == .night, frame.moments.isEmpty, isAnyNight, isOfJob {
                return 0
            }
            if part == .night, frame.moments == [.today] { return 20 * 60 }
            return part.rawValue * 60
        }
    }

    // MARK: Repeating within a day

    /// The minutes of every day on which the schedule runs.
    mutating func minutesOfDay() throws(Refusal) -> MinutesOfDay {
        var minutes = try steppedMinutes()
        if let (count, unit) = frame.perUnit, unit == .day,
            minutes.count != count || !frame.hasTime && frame.dayParts.isEmpty
        {
            throw .clarify("times_not_said", "At which \(count) times of the day?")
        }
        for exception in frame.exceptions { try remove(exception, from: &minutes) }
        guard !minutes.isEmpty else { throw .emptySchedule }
        return minutes
    }

    private mutating func steppedMinutes() throws(Refusal) -> MinutesOfDay {
        if let step = frame.timeStep { return try frame.times.isEmpty ? within(stepped(step)) : phased(step) }
        if !frame.minutes.isEmpty {
            // "every odd hour at minute 30"
            guard frame.times.count == 12 else { throw .twoTimes }
            return try within(MinutesOfDay(frame.times.flatMap { hour in frame.minutes.map { hour.hour * 60 + $0 } }))
        }
        let clocks = try clockMinutes()
        // "every day between 9 and 5" does not say when or how often to run in the window.
        if frame.times.isEmpty, !frame.windows.isEmpty {
            throw .clarify("interval_not_said", "How often in that time? Say for example 'every 30 minutes'.")
        }
        return try within(MinutesOfDay(clocks))
    }

    /// Aligns an interval to the given times: "every 12 hours at 6am and 6pm", "every 8 hours at 7am".
    private mutating func phased(_ step: Amount) throws(Refusal) -> MinutesOfDay {
        let clocks = try clockMinutes()
        let length = step.seconds / 60
        guard length >= 120, 1440 % length == 0, let first = clocks.first,
            clocks.allSatisfy({ $0 % length == first % length })
        else { throw .intervalAndTimes }
        return try within(MinutesOfDay(stride(from: first % length, to: 1440, by: length)))
    }

    /// Returns every Nth minute, aligned to the clock. An interval that divides the day but not the hour is still
    /// exact, and becomes several cron expressions.
    private mutating func stepped(_ step: Amount) throws(Refusal) -> MinutesOfDay {
        let minutes = step.seconds / 60
        if minutes % 60 == 0 { return try hourly(minutes / 60) }
        guard 1440 % minutes == 0 else { throw .inexact("every \(minutes) minutes") }
        // "every 20 minutes from 9:10": the first run is at the time said.
        let isWindowed = minutes < 60 && frame.windows.first?.from != nil
        let first = (isWindowed ? nil : frame.minutes.first) ?? windowStart?.minuteOfDay ?? 0
        // "every 3 minutes, minutes 0 through 20", "every minute starting at 5 past"
        if let from = frame.minutes.first, frame.minutes.count >= minutes,
            frame.minutes.elementsEqual(from..<from + frame.minutes.count)
        {
            let past = stride(from: from, to: frame.minutes.count > 1 ? from + frame.minutes.count : 60, by: minutes)
            return MinutesOfDay((0..<24).flatMap { hour in past.map { hour * 60 + $0 } })
        }
        guard frame.minutes.allSatisfy({ ($0 - frame.minutes[0]) % minutes == 0 }) else { throw .twoTimes }
        return MinutesOfDay(stride(from: first % minutes, to: 1440, by: minutes))
    }

    /// Returns every Nth hour, counted from the start time or from midnight. By default the runs are on the hour.
    private mutating func hourly(_ hours: Int) throws(Refusal) -> MinutesOfDay {
        guard hours > 0, hours <= 24, 24 % hours == 0 || (hours < 24 && windowStart != nil) else {
            throw .inexact("every \(hours) hours")
        }
        let start = windowStart ?? WrittenClock(hour: 0)
        let minutes = frame.minutes.isEmpty ? [start.minute] : frame.minutes
        let first = hours == 1 ? 0 : start.hour
        // Without an end, an interval that divides 24 hours wraps around the clock. Any other stops at midnight.
        let hasPeriod = frame.lasting?.unit ?? .hour >= .day || frame.period != nil || frame.months != nil
        let isBounded = frame.windows.isEmpty && (frame.end != nil || frame.runs != nil || hasPeriod)
        let startsLate = frame.start?.day != nil && windowLength == nil && first + hours >= 24
        let length = hours == 1 || isBounded || startsLate ? 24 : windowLength ?? (24 % hours == 0 ? 24 : 24 - first)
        // "every 5 hours from 20:00": midnight comes before the second run.
        guard 24 % hours == 0 || windowLength != nil || hours < length else { throw .inexact("every \(hours) hours") }
        if 24 % hours != 0, frame.windows.isEmpty {
            notes.append("approximate: every \(hours) hours, counted anew each day")
        }
        return MinutesOfDay(
            stride(from: first, to: first + length, by: hours).flatMap { hour in minutes.map { hour % 24 * 60 + $0 } })
    }

    private var windowStart: WrittenClock? { frame.windows.first?.from ?? frame.start?.clock }

    /// The number of hourly steps that fit in the first window, counting both ends.
    private var windowLength: Int? {
        guard let window = frame.windows.first, let from = window.from, let to = window.to else { return nil }
        return min(24, (to.minuteOfDay - from.minuteOfDay + 1440) % 1440 / 60 + 1)
    }
}
