/// Minutes that come in every hour: "at 25 past", "on the half hour", "at :15 and :45", "at minute 30".
extension Reader {
    typealias MinutesFound = (minutes: [Int], next: Int)

    /// `isListed` is true if the phrase continues a list of minutes, in which case it needs no "at".
    func minutesOfHour(_ start: Int, isListed: Bool = false) -> MinutesFound? {
        let isIntroduced = isListed || isWord(start, "at on")
        var index = skipping(skipping(start, "at on"), "exactly")
        if isListed, let next = after(index, "half hour|the half past") { return ([30], next) }
        if isIntroduced, let named = namedMinutes(index) { return named }
        // "every 5 minutes with an offset of 2 minutes"
        if let next = after(start, "with an offset of|with offset|offset by"), let offset = number(next),
            (unit(next + 1) ?? .minute) == .minute
        {
            return ([offset], skipping(next + 1, "minutes minute mins min"))
        }
        if let found = list(index, minuteMark) { return (found.values, skippingHour(found.next, "past after")) }
        index = skipping(index, "the")
        if isWord(index, "minute minutes") || after(index - 2, "hour at min") != nil, number(index + 1) != nil {
            let found = numbers(index + 1)
            return (found.values, pastTheHour(found.next) ?? skippingHour(found.next, "past after"))
        }
        let isMarked = isWord(isMark(index + 1, "-") ? index + 3 : index + 2, "mark marks")
        if ordinal(index) != nil || number(index) != nil && isMarked { return ordinalMinutes(index) }
        let part = after(index, "half|quarter|a quarter").map { (values: [word(index) == "half" ? 30 : 15], next: $0) }
        let found = part ?? numbers(index)
        guard !found.values.isEmpty else { return nil }
        let next = skipping(found.next, "minutes minute mins min")
        let (hasUnit, isBefore) = (next > found.next, isWord(next, "to before until"))
        let minutes = isBefore ? found.values.map { (60 - $0) % 60 } : found.values
        if isBefore || isWord(next, "past after"), let end = pastTheHour(next + 1) { return (minutes, end) }
        // "at 0 and 30 minutes every hour"
        if hasUnit, isIntroduced, isWord(next, "every each of"), let end = pastTheHour(next) { return (minutes, end) }
        // "every hour at 10 and 40 minutes", "hourly at 10 and 40", but not "every hour on 25 May"
        if isWord(isMark(start - 1, ",") ? start - 2 : start - 1, "hour hours hourly"), isWord(start, "at on"),
            !isBefore, word(next) != "past", word(start) == "at" || !endsDate(next),
            hasUnit || minutes.contains(where: { $0 > 24 && $0 < 60 })
        {
            return (minutes, next)
        }
        // "at quarter past and quarter to"
        let isExpected =
            isListed || word(start) == "at" || hasUnit && (isMark(start - 1, ",") || word(start - 1) == "hourly")
        return isExpected && isWord(next, "past to") && endsHourless(next + 1) ? (minutes, next + 1) : nil
    }

    /// Whether the number before `index` is a day, as in "on 25 May" but not in "on 25 May through June".
    private func endsDate(_ index: Int) -> Bool {
        let place = skipping(index, "of")
        guard (1...31).contains(number(index - 1) ?? 0) else { return false }
        // "on the 25 of every month"
        guard month(place) != nil else { return place > index && (place...place + 2).contains { unit($0) == .month } }
        let hasMoreMonths = (rangeSeparator(place + 1) ?? listSeparator(place + 1)).flatMap(month) != nil
        return place > index || !hasMoreMonths
    }

    /// Whether nothing follows that could be the hour, as in "hourly at quarter to".
    private func endsHourless(_ index: Int) -> Bool {
        guard index < count else { return repeatsWithinDay || mentions("hour hours") || isWord(index - 4, "past to") }
        // A verb may follow "past" ("at half past run the job"), but in "at 9 to lock up" the "to" starts the task.
        return isMark(index, ",.") || word(index - 1) == "past" && isWord(index, Verbs.all)
            || isWord(index, "every each on from between during in and hourly")
    }

    /// Skips one of `words` followed by "the hour". Returns `index` if they are not there.
    private func skippingHour(_ index: Int, _ words: StaticString) -> Int {
        isWord(index, words) ? pastTheHour(index + 1) ?? index : index
    }

    /// Returns the position after "the hour" or "hourly". "Every hour" and "every 2 hours" are left for the rule of
    /// intervals.
    private func pastTheHour(_ index: Int) -> Int? {
        let article = skipping(index, "of past")
        if let next = after(index, "hourly")
            ?? after(
                article,
                "the hour|the hours|an hour|the full hour|the whole hour|every full hour|every whole hour|each full hour|each whole hour"
            )
        {
            return next
        }
        if after(index - 1, "past hour") != nil, number(index + 1) == nil { return index + 1 }
        let isCounted = ordinal(article + 1) ?? number(article + 1) != nil || word(article + 1) == "other"
        return isWord(article, "every each") && isWord(article + (isCounted ? 2 : 1), "hour hours") ? article : nil
    }

    /// "the hour", "the half hour", "the top of the hour"
    private func namedMinutes(_ index: Int) -> MinutesFound? {
        if let next = after(index, "the hour|the half hour") { return ([word(index + 1) == "half" ? 30 : 0], next) }
        if let next = after(index, "the quarters|the quarter hour"), isWord(index - 2, "hour hourly minutes mins") {
            return ([0, 15, 30, 45], next)
        }
        // "every hour on the half", "hourly on the 15"
        if word(index) == "the", isWord(index - 2, "hour hours hourly"), endsPhrase(index + 2),
            let minute = word(index + 1) == "half" ? 30 : number(index + 1), minute < 60, !endsDate(index + 2)
        {
            return ([minute], index + 2)
        }
        let place = skipping(index, "the")
        guard isWord(place, "top start begin beginning bottom"), word(place + 1) == "of" else { return nil }
        return pastTheHour(place + 2).map { ([word(place) == "bottom" ? 30 : 0], $0) }
    }

    /// ":15", "at :45", "xx:15"
    private func minuteMark(_ start: Int) -> (Int, Int)? {
        let index = skipping(start, "at")
        if isWord(index, "x xx hh"), isMark(index + 1, ":") { return number(index + 2).map { ($0, index + 3) } }
        return if case .minuteMark(let minute)? = kind(index) { (minute, index + 1) } else { nil }
    }

    /// "the 15th minute of every hour", "on the 0 and 30th minute"
    private func ordinalMinutes(_ start: Int) -> MinutesFound? {
        let found = list(start) { place in
            let index = skipping(place, "the")
            return (ordinal(index) ?? number(index)).map { ($0, index + 1) }
        }
        guard let found, case let place = isMark(found.next, "-") ? found.next + 1 : found.next,
            isWord(place, "minute minutes"), word(place + 1) != "of" || month(place + 2) == nil
        else { return nil }
        return (found.values, skippingHour(skipping(place + 1, "mark marks"), "of past"))
    }
}
