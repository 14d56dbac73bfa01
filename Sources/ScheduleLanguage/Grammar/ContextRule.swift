/// Rules that depend on the words around a phrase: time words that describe a noun, fillers, and parts of the day.
///
/// Documented: schedule-language 5, point 11 (numbers and names that only look like times stay in the task).
extension Reader {
    // MARK: Attributes

    /// Whether a phrase describes a thing ("the Monday meeting", "my 9am standup", "a weekly digest") instead of
    /// saying when.
    func isAttributive(_ kind: Fragment.Kind, _ range: Range<Int>) -> Bool {
        let before = range.lowerBound - 1
        // "the failed 04:00 import"
        let isDetermined =
            isWord(before, Self.determiners) || word(before).hasSuffix("ed") && isWord(before - 1, Self.determiners)
            // "join Tom's 9am call"
            || word(before).hasSuffix("'s") && ownTime(before) == nil
        let precedesNoun =
            isWord(range.upperBound) && !connects(range.upperBound) && unit(range.upperBound) == nil
        switch kind {
        case .step:
            guard range.count == 1, frequency(range.lowerBound) != nil || word(range.lowerBound) == "nightly" else {
                return false
            }
            // "the *annual* plan", "email *annual and* monthly subscribers", "clients billed *monthly* every Friday"
            let last =
                list(range.lowerBound) { index in frequency(index).map { ($0, index + 1) } }?.next ?? range.upperBound
            let isListed = last > range.upperBound && (isWord(before, Verbs.all) || frequency(before - 1) != nil)
            if isListed && isWord(last) && !connects(last) { return true }
            if isWord(before, "the my our a an") || isRateOfObject(range.lowerBound) { return true }
            // "daily ring the bell"
            let isOrder =
                isWord(range.upperBound, Verbs.all) && isWord(range.upperBound + 1, Sentence.determiners)
                && word(range.upperBound + 1) != "each"
            return precedesNoun && !isOrder
        case .monthDays(let days) where days.isNamed: return precedesNoun
        // "the 24/7 vet"
        case .filler, .dayPart: return isDetermined && precedesNoun
        // "my 9am", "the 9 o'clock evening news"
        case .times where isWord(before, "the my our his her their your") && !isWord(range.lowerBound, "at"):
            return true
        // "send the invoice for March"
        case .months: return word(range.lowerBound) == "for" && before > 0 && WordRole.of(before, in: self) == .task
        case .days(let names) where names.repetition == .single && isName(range): return true
        case .days(let names):
            return isDetermined && names.repetition == .single && precedesNoun
                && !isWord(range.lowerBound, "on every each")
        // "roses for Valentine's Day, every year on 7 February"
        case .dates where word(range.lowerBound) == "for" && holiday(range.lowerBound + 1) != nil && lastMonth >= 0:
            return true
        // "Christmas party", "turn on the Christmas lights"
        case .dates where precedesNoun:
            let name = skipping(range.lowerBound, isWord(before, "turn switch put") ? "for of on" : "for of")
            return holiday(skipping(name, "the")) != nil
                || isDetermined && !isWord(range.lowerBound, "at on in every each")
        // "the end of day report"
        case .times where isWord(range.lowerBound, "end eod") && precedesNoun: return true
        case .times, .dates, .moments:
            return isDetermined && precedesNoun && !isWord(range.lowerBound, "at on in every each")
        default: return false
        }
    }

    /// Whether a frequency of a week or more describes the task's object, while another phrase gives the schedule:
    /// "members who pay *annually*, every Friday".
    private func isRateOfObject(_ index: Int) -> Bool {
        let next = isMark(index + 1) ? index + 2 : index + 1
        let others = next == count ? 0..<index : next..<next + 6
        return (isParticiple(index - 1) || isClause(index - 2) || isWord(index - 1, "is are"))
            && frequency(index).map { $0.unit > .day && $0.count == 1 } == true && !mentions("and then")
            && mentions("every each daily hourly", in: others)
    }

    /// Whether the weekday is part of a proper name, such as "Tuesday Smith".
    private func isName(_ range: Range<Int>) -> Bool {
        isWord(range.upperBound) && range.allSatisfy { tokens[$0].isCapitalised }
            && tokens[range.upperBound].isCapitalised
            && !connects(range.upperBound) && !isAllCapitalText && range.lowerBound > 0
            && !Verbs.all.contains(word(range.upperBound))
    }

    private var isAllCapitalText: Bool { tokens.allSatisfy { $0.kind != .word || $0.isCapitalised } }

    private static let determiners = WordSet("the my our your his her their its a an this that these those about for")

    // MARK: Fillers

    /// Returns the position after a phrase that does not change the schedule.
    func filler(_ index: Int) -> Int? {
        if let next = Self.fillers.end(in: self, at: index) { return next }
        if case .slashed(24, 7, nil)? = kind(index) { return index + 1 }
        // "the club meets on Tuesday, remind me on the day at 5pm", "…, 6:30 pm both times", "…, both on Saturday"
        let days = after(index, "on the day|both times|both days|each time")
        if let next = days ?? (isMark(index - 1, ",") ? after(index, "both") : nil),
            next == count || isMark(next) || isWord(next, "at on today tomorrow tonight") || isClockToken(next)
        {
            return next
        }
        // "tomorrow at 8:00, not earlier"
        if isMark(index - 1, ","), word(index) == "not", isWord(index + 1, "earlier before later") { return index + 2 }
        // "…? Many thanks, Claire"
        if index > 1, isMark(index - 1), let next = Self.signatures.end(in: self, at: index), count - next < 4 {
            return count
        }
        // "at the start of every business day, 8:15"
        if let next = after(skipping(skipping(index, "at"), "the"), "start of|begin of|beginning of"),
            isWord(next, "every each"),
            dayNames(next + 1) != nil || isWord(next + 1, "day week")
        {
            return next
        }
        // "every 5 minutes all day", "every hour of the day"
        if let next = after(index, "all day|of the day")
            ?? (number(index) == 24 ? after(index + 1, "hours a day") : nil), repeatsWithinDay
        {
            return next
        }
        // "during the day, 7am to 7pm"
        if let next = after(index, "during the day"), isMark(next, ",("), isClockToken(next + 1) { return next }
        if ordinal(index) == 1, word(index + 1) == "thing" { return index + 2 }
        if word(index) == "but", word(index + 1) == "only" || replaces(index + 1) { return index + 1 }
        if word(index) == "instead", word(index + 1) != "of", index > 0 { return index + 1 }
        // "on the fifth Thursday if there is one"
        if let next = after(index, "if there is"), number(next) == 1 { return next + 1 }
        return nil
    }

    /// Whether days with their own time start here and override an earlier time: "at 9, but 9:45 on Fridays", "at 9 but
    /// on Fridays at 9:45".
    func replaces(_ start: Int) -> Bool {
        guard (0..<start).contains(where: { (try? times($0)) != nil }) else { return false }
        let clock = try? times(start)
        guard let days = namedDays(clock?.next ?? start) else { return false }
        return clock != nil || (try? times(days.next)) != nil
    }

    private static let signatures = PhraseTable(
        "thanks|many thanks|thank you|thanks a lot|cheers|regards|best regards|kind regards|ta|best wishes")

    private static let fillers = PhraseTable(
        """
        all day long|around the clock|day and night|night and day|until further notice|indefinitely|forever
        all year round/long|year round|without fail/exception|weather permitting|no matter what|from now on
        going forward|no exceptions/exception/excuses|local time|on those/these days|on that day|each of those days
        on each of those days|that day|during/in that time|on the same day|the same day|same day
        """)

    // MARK: Days by name with what introduces them

    /// "every Monday", "on weekdays", "only on Monday and Friday", "Monday mornings", "each Friday night".
    func namedDays(_ start: Int) -> KindsFound? {
        var index = skipping(start, "only always")
        let isOnly = index > start
        if word(index) == "during", let found = dayNames(index) { return ([.days(found.names)], found.next) }
        index = skipping(index, "on at over during of")
        let isEvery = isWord(index, "every each all ev")
        if isEvery { index += 1 }
        if let next = after(index, "and every"), isEvery { index = next }
        if index > start { index = skipping(index, "single the") }
        if word(index) == "from" || word(index) == "between" {
            guard let found = dayNames(index + 1), found.names.repetition == .range else { return nil }
            return withDayPart(DayNames(days: found.names.days, repetition: .range, isGroup: true), found.next)
        }
        guard let found = dayNames(index) else { return nil }
        var names = found.names
        if isEvery || isOnly { names.repetition = .always }
        names.isEvery = isEvery
        return withDayPart(names, found.next)
    }

    private func withDayPart(_ names: DayNames, _ next: Int) -> KindsFound {
        if isWord(next - 1, "weeknight weeknights") { return ([.days(names), .dayPart(.night)], next) }
        guard let part = partOfDay(next) else { return ([.days(names)], next) }
        var repeated = names
        if word(next).hasSuffix("s") { repeated.repetition = .always }
        return ([.days(repeated), .dayPart(part)], next + 1)
    }

    // MARK: Parts of the day

    /// "in the morning", "mornings", "tonight", "this evening", "tomorrow morning" (after a day), "at night".
    func dayPart(_ start: Int, followsDay: Bool) throws(Refusal) -> KindsFound? {
        if let (part, next) = partOfToday(start) { return ([.moments([.today]), .dayPart(part)], next) }
        if word(start) == "this", clockWord(start + 1) != nil { return ([.moments([.today])], start + 1) }
        // "The trip is on 22 May, remind me at 8 that morning"
        if word(start) == "that", start > 1, let part = partOfDay(start + 1) {
            return ([.dayPart(part)], start + 2)
        }
        if let found = dayPartSuffix(start) { return ([.dayPart(found.part)], found.next) }
        // "on the morning of April 2nd"
        let named = after(start, "on the|the") ?? start
        if let part = partOfDay(named), word(named + 1) == "of" {
            let next = try dates(named + 1)?.next ?? ordinal(skipping(named + 2, "the"))
            let isDay = try next.or(try knownDay(named + 2)?.next) != nil
            if isDay, word(named) != "eve" { return ([.dayPart(part)], named + 2) }
            // "on the morning of the trip", "on the eve of the launch"
            if named > start { throw .eventRelative }
        }
        // Documented: schedule-language 2: deadlines are at 17:00.
        let edge = after(start, "at the|by the|at|by") ?? start
        let end = after(edge, "end of the day|end of day|close of business|end of business|eod|cob")
        if let next = end ?? after(edge, "end of each day|end of every day").map({ $0 - 2 }) {
            return ([.times([WrittenClock(hour: 17, hasMeridiem: true)])], next)
        }
        // The part of the day only decides am or pm: "at 7 in the early evening", "late afternoon at 5", "Morning at
        // 8".
        let name = after(start, "in the early|in the late|early|late") ?? start
        if let part = partOfDay(name), word(name).last != "s", name > start || start == 0,
            word(name + 1) == "at"
                ? try times(name + 1) != nil
                : (isClockToken(start - 1) || word(start - 2) == "at") && endsPhrase(name + 1)
        {
            return ([.dayPart(part)], name + 1)
        }
        guard let part = partOfDay(start), !isWord(start - 1, "good happy lovely") else { return nil }
        if isWord(start, "mornings afternoons evenings nights"), number(start - 1) == nil {
            return ([.step(.day), .dayPart(part)], start + 1)
        }
        // "tomorrow morning", "Monday night": a part of the day directly after a day.
        let isNamed = followsDay || isHour(start + 1, of: part) || isMark(start - 1, ",") && start > 1
        // "empty the dehumidifier morning and night", "tomorrow morning and evening"
        guard word(start + 1) == "and", let other = partOfDay(start + 2), endsPhrase(start + 3) else {
            return isNamed ? ([.dayPart(part)], start + 1) : nil
        }
        return ((isNamed ? [] : [.step(.day)]) + [.dayPart(part), .dayPart(other)], start + 3)
    }

    /// "tonight", "this evening"
    func partOfToday(_ index: Int) -> (part: DayPart, next: Int)? {
        guard let next = after(index, "tonight|this") else { return nil }
        return word(index) == "tonight" ? (.night, next) : partOfDay(next).map { ($0, next + 1) }
    }
}
