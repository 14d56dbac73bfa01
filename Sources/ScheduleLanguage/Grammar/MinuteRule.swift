/// Minutes that come in every hour: "at 25 past", "on the half hour", "at :15 and :45", "at minute 30".
extension Reader {
    /// Minutes past every hour: "at 25 past every hour", "on the hour", "at minute 30", "at :15 and :45".
    func minutesOfHour(_ start: Int) -> (minutes: [Int], next: Int)? {
        var index = skipping(skipping(start, "at on"), "exactly")
        if index > start, let fixed = fixedMinutes(index) { return fixed }
        // "every 5 minutes with an offset of 2 minutes"
        if let next = after(start, "with an offset of|with offset|offset by"), let offset = number(next),
            (unit(next + 1) ?? .minute) == .minute
        {
            return ([offset], skipping(next + 1, "minutes minute mins min"))
        }
        if let found = list(index, minuteMark) {
            let end = isWord(found.next, "past after") ? pastTheHour(found.next + 1) : nil
            return (found.values, end ?? found.next)
        }
        index = skipping(index, "the")
        if isWord(index, "minute minutes"), number(index + 1) != nil {
            let found = numbers(index + 1)
            let end = pastTheHour(skipping(found.next, "past after")) ?? pastTheHour(found.next)
            return (found.values, end ?? found.next)
        }
        let isMarked = isWord(isMark(index + 1, "-") ? index + 3 : index + 2, "mark marks")
        if ordinal(index) != nil || number(index) != nil && isMarked { return ordinalMinutes(index) }
        let half = after(index, "half").map { (values: [30], next: $0) }
        let quarter = after(index, "quarter|a quarter").map { (values: [15], next: $0) }
        let found = half ?? quarter ?? numbers(index)
        guard !found.values.isEmpty else { return nil }
        let next = skipping(found.next, "minutes minute mins min")
        let isBefore = isWord(next, "to before until")
        let minutes = isBefore ? found.values.map { (60 - $0) % 60 } : found.values
        if isBefore || isWord(next, "past after"), let end = pastTheHour(next + 1) { return (minutes, end) }
        // "at 0 and 30 minutes every hour"
        if next > found.next, isWord(start, "at on"), isWord(next, "every each of"), let end = pastTheHour(next) {
            return (minutes, end)
        }
        // "every hour at 10 and 40 minutes", "hourly at 10 and 40"
        if isWord(isMark(start - 1, ",") ? start - 2 : start - 1, "hour hours hourly"), isWord(start, "at on"),
            !isBefore,
            word(next) != "past", next > found.next || minutes.contains(where: { $0 > 24 && $0 < 60 })
        {
            return (minutes, next)
        }
        let isSpelledOut = next > found.next && (isMark(start - 1, ",") || word(start - 1) == "hourly")
        guard isWord(next, "past to"), isWord(start, "at") || isSpelledOut, endsHourless(next + 1) else { return nil }
        return hourlessList(minutes, next + 1)
    }

    /// "at quarter past and quarter to", "at ten past and at ten to"
    private func hourlessList(_ minutes: [Int], _ start: Int) -> (minutes: [Int], next: Int) {
        let others = listSeparator(start).flatMap { separated in
            list(separated) { index -> (Int, Int)? in
                let place = skipping(skipping(index, "at"), "a")
                let value = word(place) == "half" ? 30 : word(place) == "quarter" ? 15 : number(place)
                let end = skipping(place + 1, "minutes minute")
                guard let value, isWord(end, "past to"), endsHourless(end + 1) else { return nil }
                return (word(end) == "past" ? value : (60 - value) % 60, end + 1)
            }
        }
        return (minutes + (others?.values ?? []), others?.next ?? start)
    }

    /// "hourly at quarter to": nothing follows that could be the hour.
    private func endsHourless(_ index: Int) -> Bool {
        guard index < count else { return mentions("hour hours hourly") }
        if isMark(index, ",.") { return true }
        // "at half past run the job"; "at 9 to lock up" says what for.
        if word(index - 1) == "past", isWord(index, Verbs.all) { return true }
        return isWord(index, "every each on from between during in and hourly")
    }

    func kind(_ index: Int) -> Token.Kind? { index >= 0 && index < count ? tokens[index].kind : nil }

    /// "the hour", "every hour", "each hour", "hourly".
    private func pastTheHour(_ index: Int) -> Int? {
        if word(index) == "hourly" { return index + 1 }
        let article = skipping(index, "of past")
        if isWord(article, "every each"),
            ordinal(article + 1) ?? number(article + 1) != nil || word(article + 1) == "other",
            isWord(article + 2, "hour hours")
        {
            return article
        }
        if let next = after(article + 1, "full hour|whole hour"), isWord(article, "the every each") { return next }
        guard isWord(article, "the every each an"), isWord(article + 1, "hour hours") else {
            return word(index) == "hour" && index > 0 && word(index - 1) == "past" ? index + 1 : nil
        }
        // "every hour" is left for the rule of intervals.
        return word(article) == "the" || word(article) == "an" ? article + 2 : article
    }

    /// "on the hour and half hour", "on the hour and at half past"
    private func fixedMinutes(_ index: Int) -> (minutes: [Int], next: Int)? {
        guard let found = fixedMinute(index) else { return nil }
        let place = listSeparator(found.next).map { skipping($0, "on at") }
        let other = place.flatMap { place in
            fixedMinute(place) ?? after(place, "half hour|the half past|half past").map { ([30], $0) }
        }
        return other.map { (found.minutes + $0.minutes, $0.next) } ?? found
    }

    private func fixedMinute(_ index: Int) -> (minutes: [Int], next: Int)? {
        if let next = after(index, "the hour|the half hour") { return ([word(index + 1) == "half" ? 30 : 0], next) }
        if let next = after(index, "the quarters|the quarter hour"), isWord(index - 2, "hour hourly minutes mins") {
            return ([0, 15, 30, 45], next)
        }
        // "every hour on the half", "hourly on the 15"
        if word(index) == "the", isWord(index - 2, "hour hours hourly"), endsPhrase(index + 2),
            let minute = word(index + 1) == "half" ? 30 : number(index + 1), minute < 60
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
    private func ordinalMinutes(_ start: Int) -> (minutes: [Int], next: Int)? {
        let found = list(start) { place in
            let index = skipping(place, "the")
            return (ordinal(index) ?? number(index)).map { ($0, index + 1) }
        }
        guard let found else { return nil }
        let unit = isMark(found.next, "-") ? found.next + 1 : found.next
        guard isWord(unit, "minute minutes") else { return nil }
        let end = skipping(unit + 1, "mark marks")
        return (found.values, isWord(end, "of past") ? pastTheHour(end + 1) ?? end : end)
    }

    /// A list of plain numbers and ranges of them: "0, 15 and 30", "1 to 5".
    func numbers(_ start: Int) -> (values: [Int], next: Int) {
        let found = list(start) { index -> (ClosedRange<Int>, Int)? in
            guard let first = number(index) else { return nil }
            guard let end = rangeSeparator(index + 1), let last = number(end), last > first, last < 60 else {
                return (first...first, index + 1)
            }
            return (first...last, end + 1)
        }
        return (found?.values.flatMap(\.self) ?? [], found?.next ?? start)
    }
}
