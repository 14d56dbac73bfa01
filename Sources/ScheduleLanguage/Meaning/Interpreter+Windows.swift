internal import CivilTime

/// Applies time windows and exceptions to the minutes of a day.
extension Interpreter {
    /// Keeps the minutes that are inside the windows.
    ///
    /// Documented: schedule-language 3. A window's end is exclusive for intervals under an hour, and inclusive for
    /// hourly ones.
    func within(_ minutes: MinutesOfDay) throws(Refusal) -> MinutesOfDay {
        guard !frame.windows.isEmpty else { return minutes }
        let allowed = try frame.windows.map(range)
        let result = MinutesOfDay(minutes.minutes.filter { minute in allowed.contains { $0.contains(minute) } })
        guard !result.isEmpty else { throw .clarify("empty_window", "No run falls into that time of day.") }
        return result
    }

    /// Makes a window of a start and an end without days, or of either if it applies to each of the schedule's days.
    /// "every 10 minutes until noon on weekdays" ends every day; "every 10 minutes until noon" ends today.
    mutating func makeWindowOfBounds() throws(Refusal) {
        guard let step = frame.timeStep, frame.windows.isEmpty, frame.start?.day == nil else { return }
        let window = Window(from: frame.start?.clock, to: frame.end?.day == nil ? frame.end?.clock : nil)
        let hasDays = frame.hasDay || frame.period != nil || frame.exceptions.contains(where: \.isOfDays)
        switch (window.from, window.to) {
        case (_?, _?): break
        case (nil, let end?) where hasDays:
            // "on weekdays until 2am" can be the end of each evening.
            if frame.moments.isEmpty, !end.isAmbiguous, (1..<Self.endOfNight).contains(end.minuteOfDay) {
                notes.append("a day's runs are assumed to begin at midnight")
            }
        case (_?, nil) where goesThroughNight(step): return
        case (_?, nil) where hasDays || !frame.minutes.isEmpty:
            notes.append("a day's runs are assumed to end at midnight")
        default: return
        }
        (frame.windows, frame.start) = ([window], nil)
        if window.to != nil { frame.end = nil }
    }

    /// "every 8 hours starting at 2pm" does so with "daily", and within a period such as "this week" or "in March".
    private func goesThroughNight(_ step: Amount) -> Bool {
        let isLong = step.seconds >= 4 * 3600
        if frame.dayStep == .day { return isLong }
        var rest = frame
        rest.months = nil
        guard !rest.hasDay, !frame.exceptions.contains(where: \.isOfDays) else { return false }
        // "drink water every 2 hours starting at 9am" can begin anew each morning.
        let isDaytime = utterance.isOfPeople && (6..<14).contains(frame.start?.clock?.hour ?? 0)
        guard frame.period != nil, !isDaytime else { return isLong && (frame.period != nil || frame.months != nil) }
        return step.seconds > 3600
    }

    /// Resolves am and pm in each window.
    mutating func settleWindows() throws(Refusal) {
        // "every hour from Friday 9pm until 2am" can also be one night.
        if !frame.windows.isEmpty, frame.start?.day != nil, frame.end == nil, !frame.hasDay {
            notes.append("those hours are assumed to repeat every day")
        }
        for (index, var window) in frame.windows.enumerated() {
            if let from = window.from, from.isAmbiguous, window.to?.isAmbiguous == true,
                utterance.says("overnight from|overnight between")
            {
                guard from.hour < 6 else { throw .ambiguousHour(from.hour) }
                window.from = from.am
            }
            frame.windows[index] = try settled(window, part: frame.dayParts.first)
        }
        if let from = frame.windows.first?.from, let to = frame.windows.first?.to {
            halfOfDay.isDaytime = from.hour > 6 && to.hour > max(12, from.hour)
        }
        for index in frame.exceptions.indices {
            guard let window = frame.exceptions[index].window else { continue }
            frame.exceptions[index].window = try settled(window, part: nil)
        }
    }

    /// Treats a short window as the length of an event, and runs at its start: "Yoga on Mondays from 6 to 7pm".
    mutating func startEvent() {
        guard utterance.verb == .none && utterance.hasObject || utterance.isBooking, frame.times.isEmpty,
            frame.timeStep == nil, frame.minutes.isEmpty, frame.perUnit == nil, frame.windows.count == 1,
            !frame.windows[0].isBetween, let from = frame.windows[0].from, let to = frame.windows[0].to,
            (to.minuteOfDay - from.minuteOfDay + 1440) % 1440 <= 240
        else { return }
        (frame.times, frame.windows) = ([from], [])
    }

    private mutating func settled(_ window: Window, part: DayPart?) throws(Refusal) -> Window {
        var result = window
        if let part, frame.times.isEmpty, let from = window.from {
            result.from = try ClockReading.applying(part, to: from)
            result.from?.hasMeridiem = true
        }
        let day: HalfOfDay.Day = frame.moments.isEmpty ? .recurring : frame.moments == [.today] ? .today : .later
        (result.from, result.to) = try halfOfDay.window(from: result.from, to: window.to, on: day)
        return result
    }

    private func range(_ window: Window) throws(Refusal) -> MinutesOfDay {
        let from = window.from?.minuteOfDay ?? 0
        guard let to = window.to, window.from != nil || to.minuteOfDay > 0 else { return MinutesOfDay(from..<1440) }
        var end = to.minuteOfDay
        guard from != end else { throw .clarify("empty_window", "A window needs two different ends.") }
        let isHourly = (frame.timeStep?.seconds ?? 0) % 3600 == 0
        // An end such as 17:45 or 16:59 names the last run, not a closing time.
        if end % 30 != 0 || isHourly || window.includesEnd { end = (end + 1) % 1440 }
        if end == 0, from == 0 { return MinutesOfDay(0..<1440) }
        return .range(from: from, to: end)
    }

    /// Takes away hours: "except at noon", "except between 12 and 1".
    mutating func remove(_ exception: Exception, from minutes: inout MinutesOfDay) throws(Refusal) {
        if let window = exception.window, let from = window.from, let to = window.to {
            minutes = minutes.subtracting(.range(from: from.minuteOfDay, to: to.minuteOfDay))
        }
        for part in exception.parts {
            for minute in minutes.minutes { _ = try ClockReading.applying(part, to: WrittenClock(hour: minute / 60)) }
        }
        for settled in try halfOfDay.times(exception.times, on: .recurring) {
            let length = frame.timeStep != nil && settled.minute == 0 ? 60 : 1
            minutes = minutes.subtracting(.range(from: settled.minuteOfDay, to: (settled.minuteOfDay + length) % 1440))
        }
    }
}
