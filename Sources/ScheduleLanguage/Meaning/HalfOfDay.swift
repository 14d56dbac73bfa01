/// Decides in which half of the day an hour lies, if neither am or pm nor a part of the day says so. Times, windows,
/// starts, ends and exceptions all follow these rules.
///
/// Documented: schedule-language 3.
struct HalfOfDay {
    /// The day on which the time falls.
    enum Day {
        case today
        /// The prompt names none, so it is today or tomorrow.
        case unnamed
        case later
        case recurring
    }

    let utterance: Utterance
    /// The present minute of the day.
    let now: Int
    /// The zone that the prompt names.
    let zone: String?
    let guess: SecondGuess?
    /// Whether the times lie within a window in the daytime, as in "from 9am to 5pm UTC except at 1:00".
    var isDaytime = false
    /// What has been assumed, for the job's metadata.
    private(set) var notes: [String] = []

    /// Without a day, an evening hour is meant if it comes within so many minutes.
    private static let soon = 3 * 60

    /// - Parameter length: The minutes of the window that begins at this time.
    mutating func time(_ clock: WrittenClock, on day: Day, length: Int = 0) throws(Refusal) -> WrittenClock {
        guard clock.isAmbiguous else { return clock }
        let (morning, evening) = (clock.am.minuteOfDay + length, clock.pm.minuteOfDay + length)
        if clock.hour == 12 { return day == .unnamed && now >= evening ? assuming(clock.pm) : clock.pm }
        if day == .today, evening <= 24 * 60, (morning..<evening).contains(now) {
            return length > 0 ? assuming(clock.pm) : clock.pm
        }
        if isInUTC(clock) { return clock.am }
        let hour = clock.eventHour ?? clock.hour
        if utterance.reader.isAlarm, clock.hour > 3 {
            // "set an alarm to fetch the children" wakes nobody.
            return utterance.says("remind|alarm to") ? assuming(clock.am) : clock.am
        }
        let isSoon = day == .unnamed && (evening - Self.soon..<evening).contains(now)
        if isSoon, hour >= 6, utterance.verb != .job, !utterance.mentionsMorning { return assuming(clock.pm) }
        if hour < 11, utterance.verb != .job, utterance.isAtEveningMeal { return assuming(clock.pm) }
        if clock.hour > 6 { return day == .recurring && !utterance.mentionsEvening ? clock.am : assuming(clock.am) }
        let isTechnical = utterance.verb == .job || mayBeLiteral(clock) && utterance.isUpkeep
        let isPersonal = !isTechnical && (utterance.verb == .reminder || utterance.isOfPeople)
        if isPersonal, hour < 6 { return assuming(clock.pm) }
        // Only the 24-hour clock is left to decide. It always has minutes.
        guard clock.reading == .asWritten else { throw .ambiguousHour(clock.hour) }
        if hour > (isTechnical ? 4 : 3), utterance.isOfEvening { return assuming(clock.pm) }
        let isClear = utterance.verb == .job || utterance.verb == .reminder && utterance.mentionsMorning
        return isClear && !utterance.mentionsEvening ? clock.am : assuming(clock.am)
    }

    private func mayBeLiteral(_ clock: WrittenClock) -> Bool {
        clock.reading == .asWritten && clock.hour < 12 && guess != .spokenClock && !isDaytime
    }

    /// Such a time is on the 24-hour clock. GMT is also the everyday time of Britain.
    private func isInUTC(_ clock: WrittenClock) -> Bool {
        zone == "UTC" && mayBeLiteral(clock) && !utterance.reader.mentions("gmt greenwich")
    }

    /// A list that has reached the afternoon stays there: "at 4 and 8".
    mutating func times(_ clocks: [WrittenClock], on day: Day) throws(Refusal) -> [WrittenClock] {
        var result: [WrittenClock] = []
        for clock in clocks {
            let goesOn = result.last.map { $0.hasMeridiem && $0.hour > 12 && $0.minuteOfDay < clock.pm.minuteOfDay }
            let next = clock.isAmbiguous && goesOn == true ? assuming(clock.pm) : try time(clock, on: day)
            // "at 9:00 and 8:00"
            let goesBack = clocks.allSatisfy(\.isAmbiguous) && next.minuteOfDay < result.last?.minuteOfDay ?? 0
            result.append(goesBack ? assuming(next) : next)
        }
        return result
    }

    /// A window is as short as its two times allow: "9 to 5" ends at 17:00, and "10 to 2am" begins at 22:00.
    mutating func window(from: WrittenClock?, to: WrittenClock?, on day: Day) throws(Refusal) -> (
        from: WrittenClock?, to: WrittenClock?
    ) {
        guard let from else { return (nil, to.map { end($0, on: day) }) }
        guard let to else { return (try time(from, on: day), nil) }
        guard to.isAmbiguous else {
            guard from.isAmbiguous, to.hasMeridiem else { return (from, to) }
            let isMorning = from.am.minutes(until: to) < from.pm.minutes(until: to)
            return (isMorning ? from.am : from.pm, to)
        }
        let first = try time(from, on: day, length: from.minutes(until: to.next(after: from)))
        let last = to.next(after: first)
        guard !from.isAmbiguous, !from.hasMeridiem, last.hour != to.hour else { return (first, last) }
        // "09:00 to 5:00" may be on the 24-hour clock, and "18:00 to 8:00" is.
        guard from.hour > 12, to.reading == .asWritten else { return (first, assuming(last)) }
        return (first, assuming(WrittenClock(hour: to.hour, minute: to.minute)))
    }

    /// An end without a start closes a window that opens now, or in the morning of its day.
    private mutating func end(_ clock: WrittenClock, on day: Day) -> WrittenClock {
        guard clock.isAmbiguous else { return clock }
        if isInUTC(clock) { return clock.am }
        // "until 6:00 tomorrow" can be the end of the night.
        if day == .later, clock.reading == .asWritten, (utterance.verb == .job ? 1...6 : 6...6).contains(clock.hour) {
            return assuming(clock.am)
        }
        let opening = [.today, .unnamed].contains(day) ? now : 7 * 60 - 1
        let next = clock.next(after: WrittenClock(hour: opening / 60, minute: opening % 60))
        return assuming(guess == .otherEnd && opening < next.minuteOfDay ? clock.pm : next)
    }

    private mutating func assuming(_ clock: WrittenClock) -> WrittenClock {
        let part = clock.hour < 12 ? "in the morning" : clock.hour < 18 ? "in the afternoon" : "in the evening"
        let meaning = [0: "midnight", 12: "noon"][clock.hour] ?? part
        let note = "\((clock.hour + 11) % 12 + 1) is assumed to be \(meaning)"
        if !notes.contains(note) { notes.append(note) }
        return clock
    }
}

extension WrittenClock {
    /// The minutes until the clock next shows `other`, from 1 to 1440.
    fileprivate func minutes(until other: WrittenClock) -> Int { (other.minuteOfDay - minuteOfDay + 2879) % 1440 + 1 }

    fileprivate func next(after start: WrittenClock) -> WrittenClock {
        start.minutes(until: am) < start.minutes(until: pm) ? am : pm
    }
}
