/// Resolves written times to 24-hour times, using am and pm, parts of the day, and the other times of a list.
/// `HalfOfDay` decides those that remain.
enum ClockReading {
    /// Applies am or pm. An impossible time, such as 13pm, gets an hour of 100 or more, so that `checked` rejects it.
    static func applying(isAfternoon: Bool, to clock: WrittenClock) -> WrittenClock {
        var result = clock
        result.reading = .exact
        result.hasMeridiem = true
        switch clock.hour {
        case 12: result.hour = isAfternoon ? 12 : 0
        case 1...11: result.hour = clock.hour + (isAfternoon ? 12 : 0)
        // "15:00 pm" is redundant but clear. "13pm" and "0am" are mistakes whose meaning cannot be guessed.
        case 13...23 where isAfternoon && clock.reading != .face: break
        case 0 where !isAfternoon && clock.reading != .face: break
        default: result.hour = 100 + clock.hour
        }
        return result
    }

    /// Checks that there is such a time; 24:00 is midnight.
    static func checked(_ clock: WrittenClock, written: String) throws(Refusal) -> WrittenClock {
        var result = clock
        if clock.hour == 24, clock.minute == 0, clock.second == 0 {
            result.hour = 0
            result.endsDay = true
            result.reading = .exact
        }
        guard (0...23).contains(result.hour), (0...59).contains(result.minute), (0...59).contains(result.second) else {
            throw .impossibleTime(written)
        }
        if result.reading == .face, result.hour == 0 || result.hour > 12 { result.reading = .exact }
        return result
    }

    /// Chooses am or pm from the part of the day. Throws if the time does not fall in that part.
    static func applying(_ part: DayPart, to clock: WrittenClock) throws(Refusal) -> WrittenClock {
        let isAfternoon =
            part == .night ? (5...11).contains(clock.hour) : part == .evening ? clock.hour != 12 : part == .afternoon
        let clock = clock.reading == .exact ? clock : applying(isAfternoon: isAfternoon, to: clock)
        let fits =
            switch part {
            case .morning: clock.hour < 12
            case .afternoon: (12...18).contains(clock.hour)
            case .evening: clock.hour >= 15 || clock.hour == 0
            case .night: clock.hour >= 17 || clock.hour < 6
            }
        guard fits else { throw .contradictoryTimes }
        return clock
    }

    /// Shares am and pm over a list: "6, 7 and 8 am", "1 and 4 pm", "9, 12 and 3pm", "8am and 5".
    static func distributed(_ clocks: [WrittenClock]) throws(Refusal) -> [WrittenClock] {
        guard clocks.contains(where: \.hasMeridiem) else {
            if let clocks = overNoon(clocks) { return clocks }
            return try ascending(wholeDay(clocks))
        }
        var result = clocks
        for index in result.indices.dropLast().reversed()
        where result[index].reading != .exact && result[index + 1].reading == .exact {
            result[index] = before(result[index + 1], result[index])
        }
        for index in result.indices.dropFirst()
        where result[index].reading != .exact && result[index - 1].hasMeridiem {
            result[index] = try behind(result[index - 1], result[index])
        }
        return result
    }

    /// Resolves a list of bare hours that starts in the morning and continues past noon: "8, 12, 4 and 8 again", "at 9
    /// and 3". A time with minutes could also be on the 24-hour clock, so it is left as it is.
    private static func overNoon(_ clocks: [WrittenClock]) -> [WrittenClock]? {
        guard clocks.allSatisfy(\.isAmbiguous), let first = clocks.first, first.hour > 6 else { return nil }
        var result: [WrittenClock] = []
        for clock in clocks {
            let morning = applying(isAfternoon: clock.hour == 12, to: clock)
            let last = result.last?.minuteOfDay ?? -1
            guard let next = [morning, clock.pm].first(where: { $0.minuteOfDay > last }) else { return nil }
            if next.hour > 12, clock.reading == .asWritten { return nil }
            result.append(next)
        }
        return result.contains { $0.hour > 12 } ? result : nil
    }

    /// Reads an ascending list as 24-hour times if any hour is above 12: "6, 12 and 18".
    private static func wholeDay(_ clocks: [WrittenClock]) -> [WrittenClock] {
        guard clocks.contains(where: { $0.hour > 12 }),
            zip(clocks, clocks.dropFirst()).allSatisfy({ $0.minuteOfDay < $1.minuteOfDay })
        else { return clocks }
        return clocks.map { WrittenClock(hour: $0.hour, minute: $0.minute, second: $0.second) }
    }

    /// Asks for clarification if a time repeats or goes backwards, because it may mean the afternoon: "5:30 and 2:30".
    private static func ascending(_ clocks: [WrittenClock]) throws(Refusal) -> [WrittenClock] {
        for (before, clock) in zip(clocks, clocks.dropFirst())
        where before.minuteOfDay == clock.minuteOfDay && clock.reading != .exact
            || before.reading == .asWritten && clock.reading == .asWritten && (1...6).contains(clock.hour)
                && clock.minuteOfDay < before.minuteOfDay
        {
            throw .ambiguousHour(clock.hour)
        }
        return clocks
    }

    /// Chooses am or pm so that `clock` comes before `known`, preferring the same half of the day.
    private static func before(_ known: WrittenClock, _ clock: WrittenClock) -> WrittenClock {
        // "12:00 and midnight"
        if clock.hour == 12, known.minuteOfDay == 0 { return clock.pm }
        let same = applying(isAfternoon: known.hour >= 12, to: clock)
        let other = applying(isAfternoon: known.hour < 12, to: clock)
        return same.minuteOfDay < known.minuteOfDay || other.minuteOfDay > known.minuteOfDay ? same : other
    }

    /// Chooses am or pm so that `clock` comes after `known`. Throws if either could be meant.
    private static func behind(_ known: WrittenClock, _ clock: WrittenClock) throws(Refusal) -> WrittenClock {
        let (morning, afternoon) = (clock.am, clock.pm)
        if known.hour < 12 { return morning.minuteOfDay > known.minuteOfDay ? morning : afternoon }
        guard clock.hour < 7 || clock.hour == 12, afternoon.minuteOfDay > known.minuteOfDay else {
            throw .ambiguousHour(clock.hour)
        }
        return afternoon
    }
}

extension WrittenClock {
    var am: WrittenClock { ClockReading.applying(isAfternoon: false, to: self) }
    var pm: WrittenClock { ClockReading.applying(isAfternoon: true, to: self) }
}
