/// Times of day with their "at", alone and in lists.
extension Reader {
    typealias TimesFound = (clocks: [WrittenClock], next: Int)

    func times(_ start: Int) throws(Refusal) -> TimesFound? {
        var index = after(start, "on the dot of") ?? start
        var isIntroduced = index > start
        // "every Friday by 12", "set an alarm for 7"
        if word(index) == "by" && number(index + 1) != nil && (index + 2 == count || isMark(index + 2, ","))
            || after(index - 1, "alarm for|reminder for") != nil && unit(index + 2) == nil && !isWord(index + 2, "to")
        {
            (isIntroduced, index) = (true, index + 1)
        } else if isWord(index, "at around about approximately roughly circa exactly") {
            let isAt = word(index) == "at"
            let isVagueWord = isWord(index, "about around circa")
            index += 1
            if isAt { index = skipping(index, "around about exactly precisely approximately roughly like the") }
            isIntroduced = isAt || isVagueWord && word(start - 1) == "at"
        }
        let isAround = index > start && !isIntroduced && number(index) != nil && endsPhrase(index + 1)
        let isExpected =
            isIntroduced || isAround || correctsHour(index) || isOnlyTime(index)
            || followsDay(index) || precedesDayPart(index)
            || startsList(index)
        guard let first = try listItem(index, allowsBareHour: isExpected) else { return nil }
        var clocks = [first.clock]
        var next = first.next
        while clocks.count < 24, let (clock, after) = try listedClock(next) {
            clocks.append(clock)
            next = after
        }
        return (try ClockReading.distributed(clocks), next)
    }

    /// One time. Beside a time around noon, "lunchtime" is not a second one: "lunchtime at 12:30", "1:15 lunchtime".
    private func listItem(_ index: Int, allowsBareHour: Bool) throws(Refusal) -> ClockFound? {
        guard let found = try clock(index, allowsBareHour: allowsBareHour) else { return nil }
        let isApposed = word(index) == "lunchtime" && isMark(found.next, ",") && !isWord(found.next + 1, "and")
        let following = skipping(isApposed ? found.next + 1 : found.next, "at around")
        if word(following) == "lunchtime", let time = aroundNoon(found.clock) { return (time, following + 1) }
        guard word(index) == "lunchtime", let exact = try clock(following, allowsBareHour: following > found.next),
            number(following) == nil || unit(exact.next) == nil, let time = aroundNoon(exact.clock)
        else { return found }
        return (time, exact.next)
    }

    /// Returns the time if it can be read as one from 11:00 to 14:59.
    private func aroundNoon(_ clock: WrittenClock) -> WrittenClock? {
        let time = clock.reading == .exact ? clock : ClockReading.applying(isAfternoon: clock.hour != 11, to: clock)
        return (11...14).contains(time.hour) ? time : nil
    }

    /// "at 9, no, 10"; not "in two hours, no, three"
    private func correctsHour(_ index: Int) -> Bool {
        !isWord(index)
            && correction(before: index, behind: -1).map { words in
                (0..<words.lowerBound).contains { isClockToken($0) || isWord($0, "at am pm") }
            } == true
    }

    /// "tomorrow 9", "Mondays 8, Fridays 10": a bare hour directly after a day.
    private func followsDay(_ index: Int) -> Bool {
        // "Friday ten thirty"
        if weekday(index - 1) != nil, number(index) != nil, let minutes = number(index + 1),
            (10...59).contains(minutes), endsPhrase(index + 2)
        {
            return true
        }
        guard let hour = number(index), endsPhrase(index + 1), unit(index + 1) == nil else { return false }
        let isBehindWeekday =
            weekday(index - 1) != nil || dayGroup(index - 1) != nil || unit(index - 1) == .month
            || month(index - 1) != nil
        // "backup 0100 and 1300", "Mondays 1500", "1500 daily"
        if isHourOfDay(index), month(index - 1) == nil || year(index) == nil {
            let opens = index == 0 || isJoint(index - 1) || isMark(index - 1, ":") || word(index - 1) == "job"
            let precedesStamp = if case .timestamp? = kind(skipping(index + 1, "at on")) { true } else { false }
            if tokens[index].text.utf8.first == UInt8(ascii: "0") && !precedesStamp || isBehindWeekday
                || opens && isWord(index + 1, "daily every each on weekdays")
            {
                return true
            }
        }
        guard hour <= 24, index > 0 else { return false }
        // "every Monday morning, 8, post the agenda"
        let before = isMark(index - 1, ",(:") ? index - 2 : index - 1
        if before < index - 1, partOfDay(before) != nil { return true }
        if isHour(index, of: partOfDay(index - 1)) { return true }
        // "two times a day, 9 and 21"
        if before < index - 1 || isMark(before - 1, "/"), word(before) == "day",
            listSeparator(index + 1).flatMap({ number($0) }) != nil
        {
            return true
        }
        return isBehindWeekday || isWord(index - 1, "today tomorrow tonight daily everyday")
    }

    /// Whether the number is an hour in that part of the day, as in Indian English: "tomorrow morning 7", "daily
    /// evening 6". In "morning 2, evening 1" the numbers are doses.
    func isHour(_ index: Int, of part: DayPart?) -> Bool {
        part != nil && endsPhrase(index + 1)
            && number(index).map { (part == .afternoon ? 1...6 : 5...12).contains($0) } ?? false
    }

    /// Whether a decimal should be read as a time, because the prompt has no other: "Fridays 16.30", "alarm 6.40 every
    /// day".
    private func isOnlyTime(_ index: Int) -> Bool {
        guard case .decimal? = kind(index), bareHourMayEnd(index + 1), !isMark(index - 1, "$") else { return false }
        return !isWord(index - 1, Self.measured)
            && !(0..<count).contains {
                isClockToken($0) || meridiem($0) != nil || clockWord($0) != nil
            }
    }

    private static let measured = WordSet(
        "release version build chapter section python node ios than over under to above below from")

    /// "6 every morning"
    private func precedesDayPart(_ index: Int) -> Bool {
        // "8 on Saturday and 9 on Sunday"
        if index == 0 || isJoint(index - 1), isWord(index + 1, "on at"), dayNames(index + 2) != nil {
            return number(index).map { (0...24).contains($0) } ?? false
        }
        // "feed the cat 6 tomorrow morning", not "clean room 6 tomorrow"
        if index > 0, let hour = number(index), (1...12).contains(hour), isWord(index + 1, "today tomorrow tonight"),
            isWord(index - 1), !isWord(index - 1, Self.numbered),
            !isWord(index - 1, "level step version for of to and the in"), !isClockToken(index + 2),
            !isWord(index + 2, "at")
        {
            return true
        }
        let opens = index == 0 || isMark(index - 1, ",") || isWord(index - 1, "job me everyday daily")
        guard opens, let hour = number(index), (1...12).contains(hour) else { return false }
        // "8 tonight", "ten thirty tomorrow"
        let day = number(index + 1) == nil ? index + 1 : index + 2
        if isWord(day, "today tomorrow") || partOfToday(day) != nil { return true }
        return dayPartSuffix(index + 1) != nil || isWord(index + 1, "every each") && partOfDay(index + 2) != nil
    }

    /// Nouns that are often followed by a number, as in "room 6".
    static let numbered = WordSet(
        """
        room rooms bed gate flat apartment page chapter unit floor table dock line bus track building number warehouse house \
        lot zone platform hall studio court pitch bay desk seat lane counter
        """)

    /// "10 and 11 pm daily": a bare hour that begins a list with am or pm.
    private func startsList(_ start: Int) -> Bool {
        guard number(start) != nil,
            start == 0 || endsPhrase(start - 1) || isWord(start - 1, "job backup me report task"),
            !isWord(start - 1, "every each in the my of on")
        else { return false }
        let (hours, next) = numbers(start)
        guard hours.allSatisfy({ $0 <= 24 }), rangeSeparator(start + 1) == nil else { return false }
        if case .clock(let clock)? = listSeparator(next).flatMap(kind) { return clock.hasMeridiem }
        return hours.count > 1 && isWord(next, "am pm o'clock")
    }

    /// The next time of a list: ", 10", "and 6pm", "and at 8".
    private func listedClock(_ index: Int) throws(Refusal) -> ClockFound? {
        guard let separated = listSeparator(index) ?? (isHourOfDay(index - 1) && isHourOfDay(index) ? index : nil)
        else {
            return nil
        }
        let isOr = word(separated - 1) == "or"
        let place = skipping(skipping(separated, "again also once"), "at")
        // "every night at 1, 16 to 27 March"
        if number(place) != nil, place < lastMonth, try dateItem(place) != nil { return nil }
        let isSpelledAt = place > separated
        guard let found = try listItem(place, allowsBareHour: true),
            number(place) == nil || unit(found.next) == nil
        else {
            return nil
        }
        // "every day at 2am and also at 2pm on Mondays"
        if word(separated) == "also", word(found.next) == "on", dayNames(found.next + 1) != nil { return nil }
        // A bare number continues the list only if it ends the phrase and is not an offset. That rules out "at 9am and
        // 2 pills" and "9am +2".
        let isBare = found.clock.reading == .face && found.next == place + 1
        let isOffset = isMark(place - 1, "+") && !tokens[place].isSpaced && isBehindClock(index)
        if isBare, !isSpelledAt, !endsPhrase(found.next) || isOffset { return nil }
        // "… and one for Friday"
        if isBare, isWord(found.next, "for at"), tokens[place].text == "one" { return nil }
        if isOr { throw .clarify("choice_of_times", "The prompt offers a choice of times; say which one is meant.") }
        return found
    }

    /// Whether the token is a four-digit military time, such as `0700`.
    func isHourOfDay(_ index: Int) -> Bool {
        number(index).map { tokens[index].text.utf8.count == 4 && $0 < 2400 && $0 % 100 < 60 } ?? false
    }
}
